package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.membership.packet.Profile;
import dev.kvorum.core.membership.packet.Rumour;
import dev.kvorum.core.membership.packet.Vitals;
import dev.kvorum.core.ring.NodeId;

/**
 * This node's own membership state, which goes into the header of every packet that it sends. Only this class raises
 * the node's incarnation.
 */
final class Own {

    final String clusterId;
    final NodeId id;

    private Profile profile;
    private Vitals vitals;
    private MemberState state = MemberState.ALIVE;
    private long sinceMs;

    Own(LocalNode node) {
        clusterId = node.clusterId();
        id = node.id();
        profile = node.profile();
        vitals = new Vitals(node.incarnation(), 0, Vitals.HEALTHY);
    }

    Vitals vitals() {
        return vitals;
    }

    boolean hasLeft() {
        return state == MemberState.LEFT;
    }

    Rumour rumour() {
        return new Rumour(id, profile, state, vitals, id);
    }

    Member member() {
        return new Member(id, profile, state, vitals, sinceMs);
    }

    /**
     * Whether this rumour about the local node would make other members ignore the node's own announcements as
     * outdated. That happens after a restart, when the node begins again at incarnation 1. Others may then remember a
     * higher incarnation or heartbeat counter, or another name or address under the same incarnation.
     */
    boolean isHiddenBy(Rumour rumour) {
        return rumour.vitals().newerThan(vitals)
                || (rumour.incarnation() == vitals.incarnation()
                        && !rumour.profile().equals(profile));
    }

    void beat() {
        vitals = vitals.beat();
    }

    void raiseAbove(long incarnation) {
        long above = Math.min(incarnation, Vitals.MAX_INCARNATION - 1) + 1;
        vitals = vitals.withIncarnation(Math.max(vitals.incarnation(), above));
    }

    void score(int score) {
        vitals = vitals.withScore(score).beat(); // others accept a new score only with a higher heartbeat
    }

    void profile(Profile changed) {
        profile = changed;
        raiseAbove(vitals.incarnation());
    }

    void leave(long nowMs) {
        state = MemberState.LEFT;
        sinceMs = nowMs;
    }

    String zone() {
        return profile.zone();
    }
}
