package dev.kvorum.server.snapshot;

import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the client's node asks a node that holds shards of a snapshot. Each question may be repeated, and has an {@link
 * Answer}. On the link it follows the snapshot's id. A failure that begins with {@link #LOST} is final.
 */
public sealed interface SnapshotQuestion {

    String LOST = "ERR snapshot_lost ";

    /**
     * Brings the cuts through a stage, counted from 0. The answer is 1 once all have passed it, or later 0.
     */
    record Pass(int stage, List<CutOrder> orders) implements SnapshotQuestion {}

    /**
     * Asks for a page of a shard's keys. The answer has the encoded key at which the next begins, or nil, and then the
     * entries, or only their digest.
     */
    record Page(
            int shard, long nowMs, Selection keys, @Nullable Key from, boolean isDigest) implements SnapshotQuestion {}

    /** Runs a command that reads this key. */
    record Read(int shard, long nowMs, Key key, Words words) implements SnapshotQuestion {}

    record Renew() implements SnapshotQuestion {}

    record Release() implements SnapshotQuestion {}

    default void write(WireWriter out) {
        switch (this) {
            case Pass(int stage, List<CutOrder> orders) ->
                out.putByte(1).putByte(stage).putList(orders, order -> write(order, out));
            case Page(int shard, long nowMs, Selection keys, Key from, boolean isDigest) -> {
                keys.write(out.putByte(2).putInt(shard).putLong(nowMs));
                out.putByte(from == null ? 0 : 1);
                if (from != null) {
                    from.write(out);
                }
                out.putByte(isDigest ? 1 : 0);
            }
            case Read(int shard, long nowMs, Key key, Words words) -> {
                key.write(out.putByte(3).putInt(shard).putLong(nowMs));
                words.write(out);
            }
            case Renew() -> out.putByte(4);
            case Release() -> out.putByte(5);
        }
    }

    static SnapshotQuestion read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 1 -> new Pass(in.getByte(), in.getList(Long.BYTES, SnapshotQuestion::readOrder));
            case 2 ->
                new Page(
                        in.getInt(),
                        in.getLong(),
                        Selection.read(in),
                        in.getByte() == 0 ? null : Key.read(in),
                        in.getByte() != 0);
            case 3 -> new Read(in.getInt(), in.getLong(), Key.read(in), Words.read(in));
            case 4 -> new Renew();
            case 5 -> new Release();
            default -> throw new MalformedException("unknown kind of question about a snapshot " + kind);
        };
    }

    private static void write(CutOrder order, WireWriter out) {
        order.slots().write(out.putVar(order.shard()));
        out.putLong(order.epoch())
                .putVar(order.weakestWrite())
                .putVar(order.closedMs())
                .putVar(order.exported());
    }

    private static CutOrder readOrder(WireReader in) {
        return new CutOrder(
                (int) in.getVar(),
                SlotRange.read(in),
                in.getLong(),
                (int) in.getVar(),
                CutOrder.Extent.WHOLE,
                (int) in.getVar(),
                false,
                (int) in.getVar());
    }
}
