package dev.kvorum.core.shard;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Row;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of this node to be the home (write coordinator) of a shard. It begins when the node asks the replicas to
 * back it, and ends when another node is the home, or when this one has to ask anew.
 */
public final class Claim {

    enum State {
        /** The node waits until a majority of the replicas accepts it as the home. */
        ASKING,
        /** The node acts as the home. */
        HOME,
        /** The node accepts no writes under this claim any more. Replicas may still acknowledge earlier ones. */
        ENDED
    }

    final long id;
    final int shard;
    final long sinceMs;

    /** This node's previous claim to the shard. Acknowledgements of writes made under it may still arrive. */
    @Nullable
    Claim former;

    State state = State.ASKING;

    /** Whether the backers were told that this node is not the home any more. */
    boolean hasStopped;

    /** Whether the node became the home although it could not reach a majority of the replicas. */
    public boolean isAlone;

    /**
     * When this home may begin with writes that depend on the value they replace: see {@link Backing#formerStoppedMs}.
     */
    public long dependentFromMs;

    /** The last answer of a replica that named another node as the home; null if none did. */
    public @Nullable Guide guide;

    /** A replica that considers another node the home, and can pass writes on to it. */
    public record Guide(NodeId node, NodeId home) {}

    private long stageEpoch;
    private final TreeSet<NodeId> backers = new TreeSet<>();
    private final TreeMap<NodeId, Long> askedMs = new TreeMap<>();

    Claim(long id, int shard, long sinceMs, @Nullable Claim former) {
        this.id = id;
        this.shard = shard;
        this.sinceMs = sinceMs;
        this.former = former;
        if (former != null && former.former != null) {
            // Claims this old are no longer told when a replica turns to another home, so none may count for them.
            former.former.backers.clear();
            former.former = null;
        }
    }

    /** Whether this replica accepts writes from no other home. */
    public boolean isBackedBy(NodeId replica) {
        return backers.contains(replica);
    }

    void add(NodeId backer) {
        backers.add(backer);
        guide = guide != null && guide.node.equals(backer) ? null : guide;
    }

    /** Called when this replica backs another home. */
    void lose(NodeId backer) {
        backers.remove(backer);
        if (former != null) {
            former.backers.remove(backer);
        }
    }

    /**
     * Called when the connection to this node is a new one. It may be a new process, which does not know whom it
     * backed.
     */
    void forget(NodeId node) {
        lose(node);
        askedMs.remove(node);
        guide = guide != null && guide.node.equals(node) ? null : guide;
    }

    /** Whether it is time to ask this replica for the first time, or again after the given number of milliseconds. */
    boolean asks(NodeId replica, long nowMs, int againMs) {
        Long last = askedMs.get(replica);
        if (last != null && nowMs - last < againMs) {
            return false;
        }
        askedMs.put(replica, nowMs);
        return true;
    }

    /**
     * Forgets nodes that have left the replica set: if they return, they do not know whom they backed. At a new stage
     * of a move the others are asked again at once, because they do not answer requests of an earlier epoch.
     */
    void follow(Row row) {
        backers.retainAll(row.replicas());
        askedMs.keySet().retainAll(row.replicas());
        if (row.move() != null && row.epoch() > stageEpoch) {
            stageEpoch = row.epoch();
            askedMs.replaceAll((replica, former) -> Long.MIN_VALUE / 2);
        }
    }

    /** The replicas that were asked to accept this node as the home. */
    List<NodeId> asked() {
        return List.copyOf(askedMs.keySet());
    }
}
