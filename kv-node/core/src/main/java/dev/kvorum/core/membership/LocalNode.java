package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.Names;
import dev.kvorum.core.membership.packet.Profile;
import dev.kvorum.core.membership.packet.Vitals;
import dev.kvorum.core.ring.NodeId;

/**
 * The identity with which this node enters the membership protocol when its process starts.
 *
 * @param clusterId at most 63 visible ASCII characters; packets of any other cluster are dropped
 * @param incarnation at least 1. A restarted node may begin at 1 again: the other members tell it the incarnation that
 *     they remember, and it continues with a higher one
 */
public record LocalNode(String clusterId, NodeId id, Profile profile, long incarnation) {

    public LocalNode {
        Names.require("cluster id", clusterId, Names.MAX_CLUSTER_ID_CHARACTERS);
        if (incarnation < 1 || incarnation >= Vitals.MAX_INCARNATION) {
            throw new IllegalArgumentException("a start incarnation lies between 1 and 2^62, not " + incarnation);
        }
    }

    public LocalNode(String clusterId, NodeId id, Profile profile) {
        this(clusterId, id, profile, 1);
    }
}
