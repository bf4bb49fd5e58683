package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.Agreeing;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.PatchedWrite;
import dev.kvorum.core.lane.ReplicationMessage.RangeHash;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.ReplicationMessage.WriteByReference;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** The part of {@link ReplicationCodec} for the messages by which replicas agree on the hash of a slot. */
final class AgreementCodec {

    private static final int HASHED_WRITE = 26;
    private static final int HASHED_READ = 27;
    private static final int SAME = 28;
    private static final int PATCHED_WRITE = 35;
    private static final int WRITE_BY_REFERENCE = 88;

    private AgreementCodec() {}

    static void write(Agreeing message, WireWriter out) {
        switch (message) {
            case HashedWrite hashed -> {
                ReplicationCodec.writeReplica(
                        hashed.write(), out.putByte(HASHED_WRITE).putLong(hashed.id()));
                writeHashes(hashed, out);
            }
            case WriteByReference(HashedWrite hashed, long digest) -> {
                ReplicationCodec.writeWithoutObject(
                        hashed.write(), out.putByte(WRITE_BY_REFERENCE).putLong(hashed.id()));
                writeHashes(hashed, out).putLong(digest);
            }
            case HashedRead hashed -> {
                ReplicationCodec.writeRead(
                        hashed.read(), out.putByte(HASHED_READ).putLong(hashed.id()));
                writeRange(hashed.shard(), out.putLong(hashed.slotHash()));
            }
            case PatchedWrite(long id, long epoch, Patch renewal, Durability durability, int remainingMs) -> {
                out.putByte(PATCHED_WRITE).putLong(id).putVar(epoch).putVar(remainingMs);
                renewal.write(out.putEnum(durability));
            }
            case Same(long id, long epoch, Scope scope) ->
                out.putByte(SAME).putLong(id).putVar(epoch).putEnum(scope);
        }
    }

    static ReplicationMessage read(int kind, long id, WireReader in) {
        return switch (kind) {
            case HASHED_WRITE -> readHashes(ReplicationCodec.readWriteReplica(id, in), in);
            case WRITE_BY_REFERENCE ->
                new WriteByReference(
                        readHashes(ReplicationCodec.readWriteReplica(id, in, _ -> KvObject.ABSENT), in), in.getLong());
            case HASHED_READ -> new HashedRead(ReplicationCodec.readReadReplica(id, in), in.getLong(), readRange(in));
            case PATCHED_WRITE -> {
                long epoch = in.getVar();
                int remainingMs = (int) in.getVar();
                Durability durability = in.getEnum(Durability.values());
                yield new PatchedWrite(id, epoch, Patch.read(in), durability, remainingMs);
            }
            case SAME -> new Same(id, in.getVar(), in.getEnum(Scope.values()));
            default -> LeaderCodec.read(kind, id, in);
        };
    }

    private static WireWriter writeHashes(HashedWrite hashed, WireWriter out) {
        return out.putLong(hashed.slotHash()).putLong(hashed.hashChange()).putVar(hashed.deletedBytes());
    }

    private static HashedWrite readHashes(WriteReplica write, WireReader in) {
        return new HashedWrite(write, in.getLong(), in.getLong(), (int) in.getVar());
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
