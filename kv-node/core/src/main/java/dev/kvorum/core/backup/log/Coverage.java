package dev.kvorum.core.backup.log;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Which nodes have recorded without a break since the last point, and which have held shards together (rule P6).
 *
 * @param sessions the present recording of each node that has one
 * @param broken the nodes whose present recording lacks what they had as a replica before it
 * @param former the replica sets that shards have had since the last point, and have no longer
 */
public record Coverage(SortedMap<NodeId, Long> sessions, SortedSet<NodeId> broken, List<FormerSet> former) {

    static final Coverage NONE = new Coverage(new TreeMap<>(), new TreeSet<>(), List.of());

    /** A replica set that was given up while this interval was open. */
    public record FormerSet(SortedSet<NodeId> replicas, long interval) {}

    public Coverage {
        sessions = Collections.unmodifiableSortedMap(new TreeMap<>(sessions));
        broken = Collections.unmodifiableSortedSet(new TreeSet<>(broken));
        former = List.copyOf(former);
    }

    public boolean has(NodeId node, long session) {
        return sessionOf(node) == session;
    }

    /** It is 0 for a node that does not record. */
    public long sessionOf(NodeId node) {
        return sessions.getOrDefault(node, 0L);
    }

    /** Whether the node has all that it has recorded since the last point, as far as the authority knows. */
    public boolean isUnbroken(NodeId node) {
        return sessions.containsKey(node) && !broken.contains(node);
    }

    /** The former and the present replica sets. */
    Stream<? extends Collection<NodeId>> setsWith(List<Row> rows) {
        return Stream.concat(rows.stream().map(Row::replicas), former.stream().map(FormerSet::replicas));
    }

    Coverage joined(NodeId node, long session, List<Row> rows) {
        var next = new TreeMap<>(sessions);
        next.put(node, session);
        SortedSet<NodeId> lacking = new TreeSet<>(broken);
        if (setsWith(rows).anyMatch(replicas -> replicas.contains(node))) {
            lacking.add(node);
        }
        return new Coverage(next, lacking, former);
    }

    /** The node's process has ended. */
    Coverage without(NodeId node) {
        var next = new TreeMap<>(sessions);
        next.remove(node);
        SortedSet<NodeId> lacking = new TreeSet<>(broken);
        lacking.remove(node);
        return new Coverage(next, lacking, former);
    }

    Coverage withFormer(List<NodeId> replicas, long interval) {
        var set = new FormerSet(Collections.unmodifiableSortedSet(new TreeSet<>(replicas)), interval);
        List<FormerSet> next = new ArrayList<>(former);
        next.removeIf(earlier -> earlier.replicas.equals(set.replicas));
        next.add(set);
        return new Coverage(sessions, broken, next);
    }

    /** The log has all up to the end of this closing's interval. */
    Coverage after(Closing done) {
        SortedSet<NodeId> lacking = new TreeSet<>(broken);
        lacking.removeAll(done.closed());
        return new Coverage(
                sessions,
                lacking,
                former.stream().filter(set -> set.interval > done.interval()).toList());
    }

    /** After a gap, the past does not count. */
    Coverage anew() {
        return new Coverage(sessions, new TreeSet<>(), List.of());
    }

    static Coverage read(WireReader in) {
        var sessions = new TreeMap<NodeId, Long>();
        for (int left = in.getCount(NodeId.BYTES); left > 0; left--) {
            sessions.put(NodeId.read(in), in.getLong());
        }
        return new Coverage(sessions, readNodes(in), in.getList(2, _ -> new FormerSet(readNodes(in), in.getVar())));
    }

    void write(WireWriter out) {
        out.putList(sessions.entrySet(), each -> {
            each.getKey().write(out);
            out.putLong(each.getValue());
        });
        write(broken, out);
        out.putList(former, set -> {
            write(set.replicas, out);
            out.putVar(set.interval);
        });
    }

    static SortedSet<NodeId> readNodes(WireReader in) {
        return new TreeSet<>(in.getList(NodeId.BYTES, NodeId::read));
    }

    static void write(SortedSet<NodeId> nodes, WireWriter out) {
        out.putList(nodes, node -> node.write(out));
    }
}
