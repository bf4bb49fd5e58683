package dev.kvorum.core.ring;

import java.util.ArrayList;
import java.util.List;

/** Builds nodes for placement tests. A node's id is derived from its number, and all nodes use the same ports. */
public final class Fleet {

    public static final Ports PORTS = new Ports(8080, 6379, 7600, 7601, 9600);

    private Fleet() {}

    static NodeId id(int number) {
        return new NodeId(0x9E37_79B9_7F4A_7C15L * (number + 1), 0, number);
    }

    static RingNode node(int number, String zone, int weight) {
        return new RingNode(id(number), "node-" + number, zone, weight, "node-" + number + ".local", PORTS);
    }

    /** Builds {@code nodes} nodes of weight 1, assigned round-robin to {@code zones} zones. */
    static List<RingNode> even(int nodes, int zones) {
        List<RingNode> fleet = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            fleet.add(node(i, "zone-" + i % zones, 1));
        }
        return fleet;
    }

    static Bootstrap document(int shards, int factor, List<RingNode> nodes) {
        return document(
                "cluster-1", shards, factor, nodes, List.of(nodes.getFirst().id()));
    }

    public static Bootstrap document(String id, int shards, int factor, List<RingNode> nodes, List<NodeId> voters) {
        var buckets = List.of(BucketSettings.named("default"));
        return new Bootstrap(
                id, 1, shards, factor, Level.QUORUM, Level.QUORUM, Durability.FSYNC, nodes, voters, buckets);
    }
}
