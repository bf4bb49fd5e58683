package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.membership.packet.Profile;
import dev.kvorum.core.membership.packet.Rumour;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.membership.packet.Vitals;
import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/** What this node knows about one other member. Only {@link Roster} changes it. */
final class Peer {

    final NodeId id;

    Profile profile;
    MemberState state;
    Vitals vitals;
    NodeId accuser;
    long sinceMs;

    /** The timer after which this member is declared dead; null unless its state is {@link MemberState#SUSPECT}. */
    @Nullable
    Suspicion suspicion;

    /**
     * Whether the member's last packet had a lower incarnation or heartbeat counter than this node remembers. The
     * member has then restarted, and must be told its former incarnation.
     */
    boolean knowsLessOfItself;

    Peer(Rumour first, long nowMs) {
        id = first.subject();
        profile = first.profile();
        state = first.state();
        vitals = first.vitals();
        accuser = first.accuser();
        sinceMs = nowMs;
    }

    Rumour rumour() {
        return new Rumour(id, profile, state, vitals, accuser);
    }

    Member member() {
        return new Member(id, profile, state, vitals, sinceMs);
    }

    /** The member's id, with the address that it advertises. */
    Seed seed() {
        return new Seed(id, profile.contact());
    }

    /**
     * Whether packets to this member must include the state that this node has recorded for it. The member needs that
     * to refute being suspect, dead or departed, or to learn its incarnation after a restart.
     */
    boolean mustBeTold() {
        return state != MemberState.ALIVE || knowsLessOfItself;
    }
}
