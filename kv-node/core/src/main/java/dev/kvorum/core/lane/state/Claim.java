package dev.kvorum.core.lane.state;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of this node to be a shard's home. The claim begins when the node asks the other replicas to back it. It
 * ends when another node takes the role, or when this node has to ask again, for example after a pause.
 */
public final class Claim {

    /** Each split begins a claim, and a slow write can outlast several. */
    private static final int MAX_FORMER = 4;

    enum State {
        /** The node waits until a majority of the shard's replicas backs it. */
        ASKING,
        /** The node is the home. */
        HOME,
        /** The node has stopped being the home. Replicas may still acknowledge writes that it sent earlier. */
        ENDED
    }

    final long id;
    final int shard;
    public final long sinceMs;

    /**
     * This node's previous claim to the shard. Kept because acknowledgements of writes from that period may still
     * arrive.
     */
    @Nullable
    Claim former;

    State state = State.ASKING;

    /** Whether this node has told the other replicas that it has resigned. */
    public boolean hasStopped;

    /** Whether this node became the home although it could not reach a majority of the replicas. */
    public boolean isAlone;

    /**
     * The time until which this new home delays dependent writes. Before then, its predecessor may still be writing:
     * see {@link Backing#formerStoppedMs}.
     */
    public long dependentFromMs;

    /** Whether a replica that can be reached does not back this node yet. */
    public boolean awaitsBackers;

    /** The replicas that have rejected this claim, each with the home that it has named instead. */
    final TreeMap<NodeId, NodeId> namedHomes = new TreeMap<>();

    private long stageEpoch;

    /** Each backer, with the shard's count of take-overs from which on its acknowledgements count. */
    private final TreeMap<NodeId, Long> backers = new TreeMap<>();

    private final TreeMap<NodeId, Long> askedMs = new TreeMap<>();

    Claim(long id, int shard, long sinceMs, @Nullable Claim former) {
        this.id = id;
        this.shard = shard;
        this.sinceMs = sinceMs;
        this.former = former;
        Claim oldest = this;
        for (int kept = 0; kept < MAX_FORMER && oldest.former != null; kept++) {
            oldest = oldest.former;
        }
        if (oldest.former != null) {
            // No withdrawal reaches a forgotten claim, so its backers must not count any more.
            oldest.former.backers.clear();
            oldest.former = null;
        }
    }

    /** Whether the given replica backs this node. */
    public boolean isBackedBy(NodeId replica) {
        return backers.containsKey(replica);
    }

    /** Whether the replica backs this node, and has done so without a break since this count of take-overs. */
    public boolean isBackedSince(NodeId replica, long takeOver) {
        return backers.getOrDefault(replica, Long.MAX_VALUE) <= takeOver;
    }

    /**
     * A live replica that has named a home which this node cannot reach; null if there is none. Complete replicas come
     * first, because other nodes forward requests only to those.
     */
    public @Nullable NodeId relay(Row row, LiveView view) {
        NodeId relay = null;
        for (NodeId replica : row.replicas()) {
            NodeId home = namedHomes.get(replica);
            if (home != null
                    && !view.isLive(home)
                    && view.isLive(replica)
                    && (relay == null || !row.isComplete(relay))) {
                relay = replica;
            }
        }
        return relay;
    }

    void add(NodeId backer, long takeOver) {
        backers.putIfAbsent(backer, takeOver);
        namedHomes.remove(backer);
    }

    /** Called when the given replica no longer backs this node. */
    void lose(NodeId backer) {
        backers.remove(backer);
        if (former != null) {
            former.lose(backer);
        }
    }

    /** Called when a replica withdraws the backing that it gave to one of the earlier claims. */
    void loseFormer(long claimId, NodeId backer) {
        for (Claim earlier = former; earlier != null; earlier = earlier.former) {
            if (earlier.id == claimId) {
                earlier.lose(backer);
            }
        }
    }

    /**
     * Called when the connection to a replica has closed or reopened. The replica may have restarted and forgotten that
     * it backed this node, so it must be asked again.
     */
    void forget(NodeId node) {
        lose(node);
        askedMs.remove(node);
        namedHomes.remove(node);
    }

    /**
     * Whether to ask the replica now to back this node. True the first time, and when the last request is
     * {@code againMs} old; the time of the new request is then recorded.
     */
    boolean asks(NodeId replica, long nowMs, int againMs) {
        Long last = askedMs.get(replica);
        if (last != null && nowMs - last < againMs) {
            return false;
        }
        askedMs.put(replica, nowMs);
        return true;
    }

    /**
     * Adapts to the shard's current replica set. Nodes that have left are forgotten: if they return, they will not
     * remember that they backed this node. If a replica is moving and the shard's epoch has risen, unanswered requests
     * are repeated at once, because replicas ignore those of an older epoch.
     */
    void follow(Row row) {
        backers.keySet().retainAll(row.replicas());
        askedMs.keySet().retainAll(row.replicas());
        if (row.move() != null && row.epoch() > stageEpoch) {
            stageEpoch = row.epoch();
            askedMs.replaceAll((replica, former) -> Long.MIN_VALUE / 2);
        }
    }

    /** The replicas that were asked to back this node. */
    List<NodeId> asked() {
        return List.copyOf(askedMs.keySet());
    }
}
