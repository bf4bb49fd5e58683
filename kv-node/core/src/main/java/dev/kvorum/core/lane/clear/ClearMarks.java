package dev.kvorum.core.lane.clear;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The revisions at which the databases of one shard were last cleared. A value at or below its mark is shown as one
 * that expired long ago, so whatever finds it treats it as absent, and deletes it with its pages. Immutable.
 */
public final class ClearMarks {
    public static final ClearMarks NONE = new ClearMarks(new TreeMap<>());

    /** The first byte in the name of a mark's record. It follows the kinds of the journal's other records. */
    private static final int RECORD = 4;

    /** The same for the intent to put a mark. */
    public static final int INTENT = 5;

    private static final int NAME_BYTES = 16;

    /** No client's value has this expiry, because a leader stores one that has passed as a deletion. */
    private static final long CLEARED_MS = 1;

    private final NavigableMap<Integer, Long> byBucket;

    private ClearMarks(NavigableMap<Integer, Long> byBucket) {
        this.byBucket = byBucket;
    }

    /** The key of a mark in the journal, whose revision is the mark. It is the same in all shards. */
    public static Key recordOf(int bucket) {
        var name = new WireWriter(NAME_BYTES).putByte(RECORD).putInt(bucket);
        name.putRaw(new byte[NAME_BYTES - name.size()]);
        return new Key(bucket, new byte[0]).hiddenIn(0, name.toBytes());
    }

    public static boolean isRecord(Key key) {
        return key.isHidden() && key.bytes().length == NAME_BYTES && key.bytes()[0] == RECORD;
    }

    public static boolean isIntent(Key key) {
        return key.isHidden() && key.bytes().length == NAME_BYTES && key.bytes()[0] == INTENT;
    }

    public static int bucketOf(Key record) {
        return new WireReader(record.bytes(), 1, Integer.BYTES).getInt();
    }

    /** Whether the value counts as expired only because its database was cleared. */
    public static boolean isCleared(Sibling shown) {
        return shown.expiresAtMs() == CLEARED_MS;
    }

    /** Adds a mark for a number as in {@link Key#bucket}, or for the one that covers all databases. */
    public ClearMarks with(int bucket, long revision) {
        TreeMap<Integer, Long> more = new TreeMap<>(byBucket);
        more.merge(bucket, revision, Math::max);
        return new ClearMarks(more);
    }

    /** The highest mark that covers all keys with this bucket number; 0 if there is none. */
    public long revisionOf(int bucket) {
        return byBucket.isEmpty()
                ? 0
                : Math.max(byBucket.getOrDefault(bucket, 0L), byBucket.getOrDefault(Key.inAllDatabases(bucket), 0L));
    }

    public boolean hides(Key key, KvObject object) {
        Sibling value = byBucket.isEmpty() || key.isHidden() ? null : object.latest();
        return value != null && value.kind() != Kind.TOMBSTONE && value.hlc() <= revisionOf(key.bucket());
    }

    /** The object as readers must see it. */
    public KvObject shown(Key key, KvObject object) {
        Sibling value = hides(key, object) ? object.latest() : null;
        return value == null
                ? object
                : KvObject.ABSENT.overwriteAll(new Sibling(
                        value.dot(),
                        value.kind(),
                        value.contentType(),
                        CLEARED_MS,
                        value.hlc(),
                        value.receipts(),
                        value.value()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClearMarks that && byBucket.equals(that.byBucket);
    }

    @Override
    public int hashCode() {
        return byBucket.hashCode();
    }

    @Override
    public String toString() {
        return byBucket.toString();
    }
}
