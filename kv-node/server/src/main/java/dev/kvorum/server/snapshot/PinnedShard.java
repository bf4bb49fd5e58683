package dev.kvorum.server.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.command.Draft;
import dev.kvorum.core.command.Edit;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.StoredLibraries;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.server.value.ContentTypes;
import dev.kvorum.storage.transfer.SlotExport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads one bucket from the snapshot of one shard. Its methods block, and each does a bounded amount of work. */
final class PinnedShard {

    private static final int PAGE_BYTES = 256 << 10;
    private static final int PAGE_STEPS = 2_000;
    private static final int MAX_SLICE_BYTES = 1 << 20;

    /** A key that has been dead for so long is left out of a digest, because a sweep may remove it at any time. */
    private static final int LONG_DEAD_MS = 120_000;

    private static final Levels UNUSED_LEVELS = new Levels(1, 1, Durability.OS, 1);
    private static final byte[] FIRST_NAME = {};

    private final SlotExport pin;
    private final SlotRange slots;
    private final ClearMarks marks;
    private final BucketSettings bucket;

    PinnedShard(SlotExport pin, SlotRange slots, ClearMarks marks, BucketSettings bucket) {
        this.pin = pin;
        this.slots = slots;
        this.marks = marks;
        this.bucket = bucket;
    }

    synchronized Answer page(SnapshotQuestion.Page asked) throws IOException {
        TreeSet<Integer> databases = new TreeSet<>(asked.keys().databases());
        List<Answer> entries = new ArrayList<>();
        long digest = 0;
        long bytes = 0;
        Key from = asked.from();
        Key key = from == null
                ? pin.seek(slots.first(), databases.first(), FIRST_NAME)
                : pin.seek(from.slot(), from.bucket(), from.bytes());
        for (int steps = 0; key != null && steps < PAGE_STEPS && bytes < PAGE_BYTES; steps++) {
            if (!databases.contains(key.bucket())) {
                Integer later = databases.higher(key.bucket());
                key = later != null ? pin.seek(key.slot(), later, FIRST_NAME) : afterSlot(key, databases.first());
                continue;
            }
            KvObject object = asked.keys().hasName(key) ? marks.shown(key, pin.object()) : KvObject.ABSENT;
            if (asked.isDigest()) {
                digest += digest(key, object, asked.nowMs());
            } else if (!values(object, asked.nowMs()).isEmpty()) {
                entries.add(entry(key, object, asked));
                bytes += Answer.sizeBytes(entries.getLast());
            }
            key = pin.nextKey();
        }
        return Answer.array(encoded(key), asked.isDigest() ? Answer.integer(digest) : Answer.array(entries));
    }

    private @Nullable Key afterSlot(Key key, int database) throws IOException {
        return key.slot() + 1 < slots.end() ? pin.seek(key.slot() + 1, database, FIRST_NAME) : null;
    }

    private static Answer encoded(@Nullable Key key) {
        if (key == null) {
            return Answer.NIL;
        }
        WireWriter out = new WireWriter();
        key.write(out);
        return Answer.bulk(out.toBytes());
    }

    /** Each write raises the key's timestamp, also one that brings a former value back. */
    private static long digest(Key key, KvObject object, long nowMs) {
        if (object.isAbsent() || object.deadSinceMs() < nowMs - LONG_DEAD_MS) {
            return 0;
        }
        CRC32C name = new CRC32C();
        name.update(key.bytes());
        long mixed = (object.highestHlc() ^ ((name.getValue() << 32) | Integer.toUnsignedLong(key.hashCode())))
                * 0x9E3779B97F4A7C15L;
        return (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
    }

    private List<Sibling> values(KvObject object, long nowMs) {
        return bucket.conflict() == BucketSettings.Conflict.SIBLINGS
                ? object.live(nowMs)
                : Optional.ofNullable(object.newest(nowMs)).stream().toList();
    }

    /** Database, key, number of siblings, type, expiry, content type, and the value if it is small. */
    private Answer entry(Key key, KvObject object, SnapshotQuestion.Page asked) {
        Sibling value = object.newest(asked.nowMs());
        boolean isString = value != null && value.kind().isAnyString();
        return Answer.array(
                Answer.integer(asked.keys().databases().indexOf(key.bucket())),
                Answer.bulk(key.bytes()),
                Answer.integer(values(object, asked.nowMs()).size()),
                Answer.bulk(value == null ? "none" : type(value.kind())),
                Answer.integer(value == null || value.expiresAtMs() == 0 ? -1 : value.expiresAtMs()),
                value != null && isString
                        ? Answer.bulk(ContentTypes.ofString(value).getBytes(ISO_8859_1))
                        : Answer.NIL,
                value == null ? Answer.NIL : whole(key, object, value, asked.nowMs()));
    }

    private static String type(Kind kind) {
        return switch (kind) {
            case BYTES, JSON, CHUNKED, WITHHELD -> "string";
            case MAP -> "hash";
            case SORTED_SET -> "zset";
            case TOMBSTONE, LIST, COUNTER, SET, STREAM -> kind.name().toLowerCase(Locale.ROOT);
        };
    }

    /** Nil if the client must read the value in pieces. */
    private Answer whole(Key key, KvObject object, Sibling value, long nowMs) {
        if (value.kind() == Kind.CHUNKED || value.value().length > PAGE_BYTES || value.hasExpiringFields()) {
            return Answer.NIL;
        } else if (value.kind().isString()) {
            return Answer.bulk(value.value());
        }
        String command = switch (value.kind()) {
            case LIST -> "LRANGE ? 0 -1";
            case SET -> "SMEMBERS ?";
            case MAP -> "HGETALL ?";
            case SORTED_SET -> "ZRANGE ? 0 -1 WITHSCORES";
            case STREAM -> "XINFO STREAM ? FULL COUNT 0";
            case TOMBSTONE, BYTES, JSON, COUNTER, CHUNKED, WITHHELD -> "";
        };
        if (command.isEmpty() || PagedTree.isPaged(value.value())) {
            return Answer.NIL;
        }
        List<byte[]> words = Stream.of(command.split(" ", -1))
                .map(word -> word.equals("?") ? key.bytes() : word.getBytes(ISO_8859_1))
                .toList();
        Answer answer = run(key, new Words(words, 2), nowMs, _ -> object);
        return answer instanceof Answer.Failure ? Answer.NIL : answer;
    }

    synchronized Answer read(SnapshotQuestion.Read asked) throws IOException {
        // A draft would take an exception for the command's own failure.
        List<IOException> failures = new ArrayList<>();
        Function<Key, KvObject> objects = key -> {
            try {
                return object(key);
            } catch (IOException unread) {
                failures.add(unread);
                throw new UncheckedIOException(unread);
            }
        };
        Answer answer = asked.words().is(0, "FUNCTION")
                ? libraries(asked.key(), asked.nowMs())
                : run(asked.key(), asked.words(), asked.nowMs(), objects);
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return answer instanceof Answer.Streamed slice ? joined(asked.key(), slice) : answer;
    }

    private KvObject object(Key key) throws IOException {
        boolean exists = key.equals(pin.seek(key.slot(), key.bucket(), key.bytes()));
        return exists ? marks.shown(key, pin.object()) : KvObject.ABSENT;
    }

    private Answer libraries(Key inSlot, long nowMs) throws IOException {
        return Answer.array(StoredLibraries.in(object(StoredLibraries.keyBeside(inSlot)), nowMs).stream()
                .map(library -> Answer.array(Stream.of("library_name", library.name(), "library_code", library.text())
                        .map(text -> Answer.bulk(text.getBytes(ISO_8859_1)))
                        .toList()))
                .toList());
    }

    private Answer joined(Key key, Answer.Streamed slice) throws IOException {
        if (slice.count() > MAX_SLICE_BYTES) {
            return Answer.error("ERR value_too_large read at most " + MAX_SLICE_BYTES + " bytes at a time");
        }
        WireWriter chunks = new WireWriter();
        for (byte[] name : slice.parts()) {
            Sibling chunk = object(key.hidden(name)).latest();
            if (chunk == null || chunk.kind() == Kind.TOMBSTONE) {
                throw new IOException("a chunk of a string is missing");
            }
            chunks.putRaw(ChunkedString.content(chunk.value()));
        }
        int from = slice.skippedBytes();
        return Answer.bulk(Arrays.copyOfRange(chunks.toBytes(), from, from + (int) slice.count()));
    }

    private Answer run(Key key, Words words, long nowMs, Function<Key, KvObject> objects) {
        var call = new Operation.Call(words, List.of(key), true, Grant.ALL);
        ClientReply reply = new Draft(new Pinned(objects), nowMs, Host.of(bucket), new Effort((_, _) -> true))
                .run(new ClientRequest(key, call, UNUSED_LEVELS, null, 0, 1), 0);
        return reply instanceof ClientReply.Failed failed
                ? Answer.error("ERR " + failed.code().word() + " " + failed.detail())
                : ((ClientReply.Answered) reply).answer();
    }

    private record Pinned(Function<Key, KvObject> objects) implements Draft.Keys {
        @Override
        public long unique() {
            return 1;
        }

        @Override
        public KvObject object(Key key) {
            return objects.apply(key);
        }

        @Override
        public Sibling stamped(Edit edit) {
            throw new IllegalStateException("a read changes nothing");
        }

        @Override
        public KvObject holding(Sibling fresh) {
            throw new IllegalStateException("a read changes nothing");
        }
    }
}
