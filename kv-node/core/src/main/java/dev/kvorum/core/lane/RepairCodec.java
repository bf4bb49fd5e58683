package dev.kvorum.core.lane;

import dev.kvorum.core.lane.ReplicationMessage.Comparing;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.CopyHashRequest;
import dev.kvorum.core.lane.ReplicationMessage.End;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.FetchRequest;
import dev.kvorum.core.lane.ReplicationMessage.HashAnswer;
import dev.kvorum.core.lane.ReplicationMessage.HashRequest;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.ReplicationMessage.PageRequest;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.TreeDigest;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of {@link ReplicationCodec} for messages that copy and compare shards. */
final class RepairCodec {

    private static final int PAGE_REQUEST = 8;
    private static final int PAGE_ANSWER = 9;
    private static final int HASH_REQUEST = 15;
    private static final int HASH_ANSWER = 16;
    private static final int FETCH_REQUEST = 17;
    private static final int FETCH_ANSWER = 18;
    private static final int COPY_HASH_REQUEST = 40;
    private static final int COPY_HASH_ANSWER = 41;
    private static final int TREE_DIGEST = 42;
    private static final int TREE_DIGEST_ANSWER = 43;

    /**
     * A fetch answer that also carries the sender's horizon. Older builds cannot decode it, but never get it, because
     * sweeps begin only when all nodes support them.
     */
    private static final int FETCH_ANSWER_WITH_HORIZON = 19;

    /** The fewest bytes that a stored object takes on the wire: bucket, key length, key, object length. */
    private static final int LEAST_STORED_BYTES = 4;

    private static final int RANGE_BYTES = 2 * Short.BYTES;

    private RepairCodec() {}

    static void write(PageRequest request, WireWriter out) {
        out.putByte(PAGE_REQUEST).putLong(request.id()).putVar(request.epoch()).putVar(request.shard());
        writeKey(request.after(), out);
    }

    static void write(PageAnswer page, WireWriter out) {
        out.putByte(PAGE_ANSWER).putLong(page.id()).putVar(page.shard()).putEnum(page.end());
        writeObjects(page.objects(), out);
    }

    static void write(Comparing message, WireWriter out) {
        switch (message) {
            case TreeDigest(long id, long digest, boolean isAnswer) ->
                out.putByte(isAnswer ? TREE_DIGEST_ANSWER : TREE_DIGEST)
                        .putLong(id)
                        .putLong(digest);
            case HashRequest(long id, List<SlotRange> ranges) ->
                out.putByte(HASH_REQUEST).putLong(id).putList(ranges, range -> range.write(out));
            case HashAnswer(long id, List<Long> hashes) ->
                out.putByte(HASH_ANSWER).putLong(id).putList(hashes, out::putLong);
            case CopyHashRequest(long id, long epoch, SlotRange slots) ->
                slots.write(out.putByte(COPY_HASH_REQUEST).putLong(id).putVar(epoch));
            case CopyHashAnswer(long id, List<Long> hashes, long horizonMs) -> {
                out.putByte(COPY_HASH_ANSWER).putLong(id).putList(hashes, out::putLong);
                out.putVar(horizonMs);
            }
            case FetchRequest request -> {
                out.putByte(FETCH_REQUEST).putLong(request.id()).putVar(request.epoch());
                request.slots().write(out);
                writeKey(request.after(), out);
                writeKey(request.through(), out);
                out.putList(request.held(), out::putLong);
            }
            case FetchAnswer answer -> writeAnswer(answer, out);
        }
    }

    private static void writeAnswer(FetchAnswer answer, WireWriter out) {
        out.putByte(answer.horizonMs() == 0 ? FETCH_ANSWER : FETCH_ANSWER_WITH_HORIZON)
                .putLong(answer.id());
        writeObjects(answer.objects(), out);
        writeKey(answer.through(), out);
        if (answer.horizonMs() != 0) {
            out.putVar(answer.horizonMs());
        }
    }

    static ReplicationMessage read(int kind, long id, WireReader in) {
        return switch (kind) {
            case PAGE_REQUEST -> new PageRequest(id, in.getVar(), (int) in.getVar(), readKey(in));
            case PAGE_ANSWER -> {
                int shard = (int) in.getVar();
                End end = in.getEnum(End.values());
                yield new PageAnswer(id, shard, readObjects(in), end);
            }
            case TREE_DIGEST, TREE_DIGEST_ANSWER -> new TreeDigest(id, in.getLong(), kind == TREE_DIGEST_ANSWER);
            case HASH_REQUEST -> new HashRequest(id, in.getList(RANGE_BYTES, SlotRange::read));
            case HASH_ANSWER -> new HashAnswer(id, readHashes(in));
            case COPY_HASH_REQUEST -> new CopyHashRequest(id, in.getVar(), SlotRange.read(in));
            case COPY_HASH_ANSWER -> new CopyHashAnswer(id, readHashes(in), in.getVar());
            case FETCH_REQUEST ->
                new FetchRequest(id, in.getVar(), SlotRange.read(in), readKey(in), readKey(in), readHashes(in));
            case FETCH_ANSWER -> new FetchAnswer(id, readObjects(in), readKey(in), 0);
            case FETCH_ANSWER_WITH_HORIZON -> new FetchAnswer(id, readObjects(in), readKey(in), in.getVar());
            default -> throw new MalformedException("message kind " + kind);
        };
    }

    static void writeKey(@Nullable Key key, WireWriter out) {
        out.putByte(key == null ? 0 : 1);
        if (key != null) {
            key.write(out);
        }
    }

    static @Nullable Key readKey(WireReader in) {
        return in.getByte() == 0 ? null : Key.read(in);
    }

    private static List<Long> readHashes(WireReader in) {
        return in.getList(Long.BYTES, WireReader::getLong);
    }

    static void writeObjects(List<StoredObject> objects, WireWriter out) {
        out.putVar(objects.size());
        for (StoredObject stored : objects) {
            stored.key().write(out);
            out.putBytes(stored.object().encode());
        }
    }

    static List<StoredObject> readObjects(WireReader in) {
        return in.getList(LEAST_STORED_BYTES, _ -> new StoredObject(Key.read(in), KvObject.decode(in.getBytes())));
    }
}
