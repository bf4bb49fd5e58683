package dev.kvorum.core.authority.state;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The authority's record of one shard: its row, and the barrier of its last change.
 *
 * @param awaited the replicas that have yet to report that they have settled in the shard's epoch. Copying the shard,
 *     or the next stage of moving it, waits until there are none
 * @param isOfMove whether the barrier serves only the present stage of a move, and so ends with that stage. Any other
 *     barrier goes on awaiting its replicas under the shard's next epoch
 */
public record ShardState(Row row, SortedSet<NodeId> awaited, boolean isOfMove) {

    /**
     * A flag in the byte that encodes the shard's {@link Loss}: when it is set, an encoded {@link Move} follows. Shards
     * that are not moving thus keep the encoding that older builds can read.
     */
    private static final int MOVING = 64;

    /** The flag for {@link #isOfMove} in the same byte. */
    private static final int OF_MOVE = 32;

    private static final List<Loss> LOSSES = List.of(Loss.values());

    public ShardState(Row row, SortedSet<NodeId> awaited) {
        this(row, awaited, false);
    }

    public ShardState {
        awaited = Collections.unmodifiableSortedSet(new TreeSet<>(awaited));
        if (!row.replicas().containsAll(awaited)) {
            throw new IllegalArgumentException(
                    "shard " + row.shard() + ": only replicas can be awaited; they are " + row.replicas());
        }
    }

    public static ShardState founded(ShardEntry entry) {
        return new ShardState(Row.whole(entry), new TreeSet<>());
    }

    public ShardEntry entry() {
        return row.entry();
    }

    public int shard() {
        return row.shard();
    }

    public long epoch() {
        return row.epoch();
    }

    public SortedSet<NodeId> incomplete() {
        return row.incomplete();
    }

    /** Whether this node is one of the replicas that should serve the shard's reads, but has lost the shard's data. */
    public boolean isLackedBy(NodeId node) {
        return !row.isComplete(node) && row.readSet().contains(node);
    }

    /**
     * The replicas of a shard that have lost their data. A node to which the shard is just being moved also lacks data,
     * but has lost nothing and is left out.
     */
    public List<NodeId> lacking() {
        return incomplete().stream().filter(node -> !row.isArrivingAt(node)).toList();
    }

    public Loss loss() {
        return row.loss();
    }

    /** Whether the barrier of the shard's epoch awaits no replica any more. */
    public boolean isSettled() {
        return awaited.isEmpty();
    }

    public ShardState with(Row next) {
        return new ShardState(next, awaited, isOfMove);
    }

    public ShardState awaiting(SortedSet<NodeId> members) {
        return new ShardState(row, members);
    }

    static ShardState read(int shard, WireReader in) {
        long epoch = in.getVar();
        List<NodeId> replicas = in.getList(NodeId.BYTES, NodeId::read);
        List<NodeId> incomplete = in.getList(NodeId.BYTES, NodeId::read);
        TreeSet<NodeId> awaited = new TreeSet<>(in.getList(NodeId.BYTES, NodeId::read));
        if (!replicas.containsAll(incomplete)) {
            throw new IllegalArgumentException(
                    "shard " + shard + ": only replicas can be incomplete; they are " + replicas);
        }
        List<NodeId> complete =
                replicas.stream().filter(node -> !incomplete.contains(node)).toList();
        ShardEntry entry = new ShardEntry(shard, epoch, replicas);
        int flags = in.getByte();
        int loss = flags & ~(MOVING | OF_MOVE);
        if (loss >= LOSSES.size()) {
            throw new MalformedException("shard " + shard + " with loss " + loss);
        }
        Move move = (flags & MOVING) == 0 ? null : Move.read(in);
        return new ShardState(new Row(entry, complete, LOSSES.get(loss), move), awaited, (flags & OF_MOVE) != 0);
    }

    void write(WireWriter out) {
        out.putVar(row.epoch());
        write(row.replicas(), out);
        write(row.isWhole() ? List.of() : row.incomplete(), out);
        write(awaited, out);
        Move move = row.move();
        out.putByte(LOSSES.indexOf(row.loss()) + (move == null ? 0 : MOVING) + (isOfMove ? OF_MOVE : 0));
        if (move != null) {
            move.write(out);
        }
    }

    private static void write(Collection<NodeId> nodes, WireWriter out) {
        out.putList(nodes, node -> node.write(out));
    }
}
