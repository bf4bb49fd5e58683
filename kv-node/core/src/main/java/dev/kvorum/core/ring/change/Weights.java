package dev.kvorum.core.ring.change;

import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** A set of nodes that hold shards, each with its share relative to the others. */
public record Weights(SortedMap<NodeId, Integer> byNode) {

    public Weights {
        byNode = Collections.unmodifiableSortedMap(new TreeMap<>(byNode));
        byNode.forEach((node, weight) -> Checks.requireRange("weight of node " + node, weight, 1, 1_000));
    }

    public static Weights of(Collection<RingNode> nodes) {
        TreeMap<NodeId, Integer> byNode = new TreeMap<>();
        nodes.forEach(node -> byNode.put(node.id(), node.weight()));
        return new Weights(byNode);
    }

    public boolean has(NodeId node) {
        return byNode.containsKey(node);
    }

    public static Weights read(WireReader in) {
        TreeMap<NodeId, Integer> byNode = new TreeMap<>();
        for (int left = in.getCount(NodeId.BYTES); left > 0; left--) {
            byNode.put(NodeId.read(in), in.getShort());
        }
        return new Weights(byNode);
    }

    public void write(WireWriter out) {
        out.putVar(byNode.size());
        byNode.forEach((node, weight) -> {
            node.write(out);
            out.putShort(weight);
        });
    }
}
