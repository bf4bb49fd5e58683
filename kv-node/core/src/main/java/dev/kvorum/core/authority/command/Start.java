package dev.kvorum.core.authority.command;

import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * What a starting process says about itself when it registers with the cluster.
 *
 * @param clusterId the cluster that it belongs to, according to its disk or its configuration
 * @param generation the authority's generation that it knows; {@link #NO_GENERATION} while it has none of the
 *     authority's state
 * @param node its id, name, zone and address
 * @param volume its volume id, and how often the volume was started
 * @param featureLevel the highest level that its build supports
 */
public record Start(String clusterId, long generation, RingNode node, VolumeStart volume, int featureLevel) {

    /**
     * The registration data of a process that runs this build, with the highest feature level that the build supports.
     */
    public static Start ofThisBuild(String clusterId, long generation, RingNode node, VolumeStart volume) {
        return new Start(clusterId, generation, node, volume, Feature.KNOWN_LEVEL);
    }

    /**
     * The generation that a node registers with until its copy of the replicated state lists it. A node without that
     * state cannot know the present generation, and holds nothing that a recovery by force could have invalidated.
     */
    public static final long NO_GENERATION = 0;

    static Start read(WireReader in) {
        return new Start(
                Texts.read(in, Texts.MAX_NAME_BYTES),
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
