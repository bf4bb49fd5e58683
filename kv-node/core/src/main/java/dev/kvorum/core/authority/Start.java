package dev.kvorum.core.authority;

import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * What a starting node says of itself when it registers.
 *
 * @param clusterId of the cluster that it belongs to, according to its volume or its configuration
 * @param generation of that cluster, as far as the node knows; {@link #NO_GENERATION} while it has no state of the
 *     authority (the cluster's Raft group)
 * @param node who it is and where it is reached
 * @param volume which start of which volume this is
 * @param featureLevel the highest level that its build knows
 */
public record Start(String clusterId, long generation, RingNode node, VolumeStart volume, int featureLevel) {

    /** A start of this build, which knows all features that there are. */
    public static Start ofThisBuild(String clusterId, long generation, RingNode node, VolumeStart volume) {
        return new Start(clusterId, generation, node, volume, FeatureLevels.KNOWN);
    }

    /**
     * Sent by a node that has no state of the authority. It cannot know the generation, and it has nothing that a
     * recovery by force could have made invalid.
     */
    public static final long NO_GENERATION = 0;

    static Start read(WireReader in) {
        return new Start(
                Texts.read(in, Texts.MOST_NAME_BYTES),
                in.getVar(),
                RingNode.read(in),
                VolumeStart.read(in),
                Texts.smallNumber(in));
    }

    void write(WireWriter out) {
        out.putText(clusterId).putVar(generation);
        node.write(out);
        volume.write(out);
        out.putVar(featureLevel);
    }
}
