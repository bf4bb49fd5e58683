package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.ring.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The other nodes that this node currently considers reachable. Used to choose coordinators, never to decide which
 * nodes own a shard.
 *
 * @param live nodes that can take writes and coordinate. Membership does not suspect them, their connection is open,
 *     they answer probes within 500 ms, and they report that they can serve
 * @param paces what each live node last said of its pace, by which homes and the replicas for reads are chosen
 * @param voting live nodes whose answers count towards a read quorum
 * @param open connected nodes that can serve, including those that leave probes unanswered. They are asked when the
 *     live ones do not suffice, because a node that is merely slow usually still answers before the deadline
 * @param openVoting nodes in {@code open} whose answers count towards a read quorum
 */
public record LiveView(
        SortedSet<NodeId> live,
        SortedMap<NodeId, Pace> paces,
        SortedSet<NodeId> voting,
        SortedSet<NodeId> open,
        SortedSet<NodeId> openVoting) {

    /** No other node is reachable. */
    public static final LiveView ALONE =
            new LiveView(new TreeSet<>(), new TreeMap<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    public LiveView {
        live = Collections.unmodifiableSortedSet(new TreeSet<>(live));
        paces = Collections.unmodifiableSortedMap(new TreeMap<>(paces));
        voting = Collections.unmodifiableSortedSet(new TreeSet<>(voting));
        open = Collections.unmodifiableSortedSet(new TreeSet<>(open));
        openVoting = Collections.unmodifiableSortedSet(new TreeSet<>(openVoting));
    }

    public boolean isLive(NodeId node) {
        return live.contains(node);
    }

    /** The node's pace. One that is not live counts as warming up. */
    public Pace pace(NodeId node) {
        return paces.getOrDefault(node, Pace.WARMING_UP);
    }

    /**
     * Whether the given node is connected and last reported that it can serve. Unlike {@link #isLive}, this includes a
     * node that is late in answering health probes. Such a node is often merely slow, so requests still use it when the
     * others do not suffice.
     */
    public boolean isOpen(NodeId node) {
        return open.contains(node);
    }

    /**
     * Whether the given node is connected and may answer reads, which it may not while it recovers lost writes or shuts
     * down. Unlike {@link #isVoting}, this includes a node that is late in answering health probes.
     */
    public boolean isOpenVoting(NodeId node) {
        return openVoting.contains(node);
    }

    public boolean isVoting(NodeId node) {
        return voting.contains(node);
    }
}
