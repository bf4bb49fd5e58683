package dev.kvorum.core.shard;

import dev.kvorum.core.ring.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The other nodes that this node currently considers reachable. A node is not live if membership suspects it, if its
 * link is closed, if it has been silent for 500 ms, or if it says that it cannot serve. Used to choose coordinators,
 * never to decide which nodes own a shard. A link is the connection between two nodes.
 *
 * @param live nodes that can take writes and coordinate
 * @param steady live nodes that have warmed up; they are preferred as homes (write coordinators)
 * @param voting live nodes whose answers count as read votes
 * @param open nodes behind an open link, including silent ones. They are asked when the live ones do not suffice,
 *     because a node that is merely slow usually still answers before the deadline
 * @param openVoting nodes in {@code open} whose answers count as read votes
 */
public record LiveView(
        SortedSet<NodeId> live,
        SortedSet<NodeId> steady,
        SortedSet<NodeId> voting,
        SortedSet<NodeId> open,
        SortedSet<NodeId> openVoting) {

    /** No other node is reachable. */
    public static final LiveView ALONE =
            new LiveView(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    public LiveView {
        live = Collections.unmodifiableSortedSet(new TreeSet<>(live));
        steady = Collections.unmodifiableSortedSet(new TreeSet<>(steady));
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

    /** Whether the given node may still answer a message, even if it has been silent. */
    public boolean isOpen(NodeId node) {
        return open.contains(node);
    }

    /** Whether the given node may still cast a read vote, even if it has been silent. */
    public boolean isOpenVoting(NodeId node) {
        return openVoting.contains(node);
    }

    public boolean isVoting(NodeId node) {
        return voting.contains(node);
    }
}
