package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.MemberState;
import dev.kvorum.core.membership.packet.Profile;
import dev.kvorum.core.membership.packet.Vitals;
import dev.kvorum.core.ring.NodeId;

/**
 * A member of the cluster as the local node sees it.
 *
 * @param sinceMs when the local node recorded the member's current {@code state}, on the local monotonic clock
 */
public record Member(NodeId id, Profile profile, MemberState state, Vitals vitals, long sinceMs) {

    public long incarnation() {
        return vitals.incarnation();
    }

    public long heartbeat() {
        return vitals.heartbeat();
    }

    /** The health score that the member reports for itself: 0 to 100, where 100 is healthy. */
    public int score() {
        return vitals.score();
    }
}
