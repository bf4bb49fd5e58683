package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Comparator;

/**
 * A node as the ring knows it: its id and name, its zone, its share of the data and its address.
 *
 * @param name what people and Kubernetes call it, unique in the cluster
 * @param zone a part of the infrastructure that may fail as a whole, such as a data centre
 * @param weight its share of the replicas relative to other nodes, 1 to 1,000
 * @param host a name that is resolved for each new connection, because addresses change and names stay
 */
public record RingNode(NodeId id, String name, String zone, int weight, String host, Ports ports) {

    /**
     * Sorts nodes by zone, then by name with {@code node-10} after {@code node-9}. Every list of nodes has this order.
     */
    static final Comparator<RingNode> ORDER = Comparator.comparing(RingNode::zone)
            .thenComparingInt(node -> node.name().length())
            .thenComparing(RingNode::name)
            .thenComparing(RingNode::id);

    public RingNode {
        Checks.requireLabel("name of node " + id.shortName(), name);
        Checks.requireLabel("zone of node " + name, zone);
        Checks.requireRange("weight of node " + name, weight, 1, 1_000);
        Checks.requireName("host of node " + name, host);
    }

    public static RingNode read(WireReader in) {
        return new RingNode(
                NodeId.read(in), in.getText(), in.getText(), (int) in.getVar(), in.getText(), Ports.read(in));
    }

    public void write(WireWriter out) {
        id.write(out);
        out.putText(name).putText(zone).putVar(weight).putText(host);
        ports.write(out);
    }

    public RingNode withWeight(int next) {
        return new RingNode(id, name, zone, next, host, ports);
    }
}
