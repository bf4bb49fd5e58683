package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.Agreeing;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.PatchedWrite;
import dev.kvorum.core.lane.ReplicationMessage.RangeHash;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** The part of {@link ReplicationCodec} for the messages by which replicas agree on the hash of a slot. */
final class AgreementCodec {

    private static final int HASHED_WRITE = 26;
    private static final int HASHED_READ = 27;
    private static final int SAME = 28;
    private static final int PATCHED_WRITE = 35;

    private AgreementCodec() {}

    static void write(Agreeing message, WireWriter out) {
        switch (message) {
            case HashedWrite hashed -> {
                ReplicationCodec.writeReplica(
                        hashed.write(), out.putByte(HASHED_WRITE).putLong(hashed.id()));
                out.putLong(hashed.slotHash()).putLong(hashed.hashChange()).putVar(hashed.deletedBytes());
            }
            case HashedRead hashed -> {
                ReplicationCodec.writeRead(
                        hashed.read(), out.putByte(HASHED_READ).putLong(hashed.id()));
                writeRange(hashed.shard(), out.putLong(hashed.slotHash()));
            }
            case PatchedWrite(long id, long epoch, Patch renewal, int remainingMs) ->
                renewal.write(
                        out.putByte(PATCHED_WRITE).putLong(id).putVar(epoch).putVar(remainingMs));
            case Same(long id, long epoch, Scope scope) ->
                out.putByte(SAME).putLong(id).putVar(epoch).putEnum(scope);
        }
    }

    static ReplicationMessage read(int kind, long id, WireReader in) {
        return switch (kind) {
            case HASHED_WRITE ->
                new HashedWrite(
                        ReplicationCodec.readWriteReplica(id, in), in.getLong(), in.getLong(), (int) in.getVar());
            case HASHED_READ -> new HashedRead(ReplicationCodec.readReadReplica(id, in), in.getLong(), readRange(in));
            case PATCHED_WRITE -> {
                long epoch = in.getVar();
                int remainingMs = (int) in.getVar();
                yield new PatchedWrite(id, epoch, Patch.read(in), remainingMs);
            }
            case SAME -> new Same(id, in.getVar(), in.getEnum(Scope.values()));
            default -> LeaderCodec.read(kind, id, in);
        };
    }

    private static void writeRange(@Nullable RangeHash range, WireWriter out) {
        out.putByte(range == null ? 0 : 1);
        if (range != null) {
            range.slots().write(out);
            out.putLong(range.hash());
        }
    }

    private static @Nullable RangeHash readRange(WireReader in) {
        return in.getByte() == 0 ? null : new RangeHash(SlotRange.read(in), in.getLong());
    }
}
