package dev.kvorum.core.membership.packet;

/**
 * The state of a member as other members see it. If two reports about the same incarnation of a member disagree, the
 * state that is declared later in this enum wins.
 */
public enum MemberState {
    /** The member answers probes, or no probe of it has failed yet. */
    ALIVE,
    /**
     * A node probed the member and got no answer, neither directly nor through other members. The member can still
     * refute the suspicion by announcing that it is alive.
     */
    SUSPECT,
    /**
     * The member was suspected and did not prove in time that it is alive. It is still pinged from time to time, and is
     * alive again as soon as it answers.
     */
    DEAD,
    /** The member announced that it leaves, as a node does before an orderly stop. */
    LEFT;

    /** Whether the member still takes part in probing and gossip: it is alive, or only suspected. */
    public boolean takesPart() {
        return this == ALIVE || this == SUSPECT;
    }
}
