package dev.kvorum.core.shard;

import dev.kvorum.core.ring.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The other nodes that this node currently considers reachable. Used to choose coordinators, never to decide which
 * nodes own a shard.
 *
 * @param live nodes that can take writes and coordinate. Membership does not suspect them, their connection is open,
 *     they answer probes within 500 ms, and they report that they can serve
 * @param steady live nodes that have not recently started, paused or had a full disk; they are preferred as homes
 * @param exhausted live nodes whose disks cannot even store a deletion; they are the last choice as homes
 * @param voting live nodes whose answers count towards a read quorum
 * @param open connected nodes that can serve, including those that leave probes unanswered. They are asked when the
 *     live ones do not suffice, because a node that is merely slow usually still answers before the deadline
 * @param openVoting nodes in {@code open} whose answers count towards a read quorum
 */
public record LiveView(
        SortedSet<NodeId> live,
        SortedSet<NodeId> steady,
        SortedSet<NodeId> exhausted,
        SortedSet<NodeId> voting,
        SortedSet<NodeId> open,
        SortedSet<NodeId> openVoting) {

    /** No other node is reachable. */
    public static final LiveView ALONE = new LiveView(
            new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    public LiveView {
        live = Collections.unmodifiableSortedSet(new TreeSet<>(live));
        steady = Collections.unmodifiableSortedSet(new TreeSet<>(steady));
        exhausted = Collections.unmodifiableSortedSet(new TreeSet<>(exhausted));
        voting = Collections.unmodifiableSortedSet(new TreeSet<>(voting));
        open = Collections.unmodifiableSortedSet(new TreeSet<>(open));
        openVoting = Collections.unmodifiableSortedSet(new TreeSet<>(openVoting));
    }

    public boolean isLive(NodeId node) {
        return live.contains(node);
    }

    public boolean isSteady(NodeId node) {
        return steady.contains(node);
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
