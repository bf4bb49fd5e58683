package dev.kvorum.core.backup.restore;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.command.StoredLibraries;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.redis.tree.StoredPages;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Function;

/** Turns the objects of one bucket of a backup into ordinary writes to a bucket of a running cluster. Immutable. */
public final class Rewrite {

    /** What a sorted set or stream may add to an element. */
    private static final int ORDER_BYTES = 24;

    /** What is to be done for one key. */
    public sealed interface Plan {}

    /** One write, which may be repeated. */
    public record Single(Operation.Put put) implements Plan {}

    /** A {@link PagedCopy}, which ends with this write. */
    public record Paged(Operation.Put put) implements Plan {}

    /** Nothing is written. */
    public record Skipped(RestoreCounts tally) implements Plan {}

    private final int number;
    private final BucketSettings source;
    private final OptionalInt database;
    private final byte[] prefix;
    private final String into;
    private final Condition condition;

    private Rewrite(int number, BucketSettings source, JobOrder.Selection keys) {
        this.number = number;
        this.source = source;
        this.database = keys.database();
        this.prefix = keys.prefix().getBytes(StandardCharsets.UTF_8);
        this.into = keys.into();
        this.condition = keys.overwrites() ? Condition.NONE : new Condition.Absent();
    }

    /** Throws {@link BackupFailure} unless the backup's buckets, which are given by number, include this one. */
    public static Rewrite of(List<BucketSettings> buckets, JobOrder.Selection keys) {
        String bucket = keys.bucket();
        List<String> names = buckets.stream().map(BucketSettings::name).toList();
        int number = names.indexOf(bucket);
        if (number < 0) {
            throw new BackupFailure(Code.BUCKETS_DIFFER, "the backup has no bucket " + bucket + ", only " + names);
        }
        return new Rewrite(number, buckets.get(number), keys);
    }

    public String into() {
        return into;
    }

    /** Whether these slots of the backup can hold keys of the bucket. */
    public boolean concerns(SlotRange slots) {
        return !source.oneSlot() || slots.contains(source.slots().first());
    }

    public SlotRange slots() {
        return source.slots();
    }

    /** Whether the restore needs this key of the backup, for itself or for another. */
    public boolean needs(Key key) {
        return selects(key) || isPage(key) || isLibraries(key);
    }

    public boolean selects(Key key) {
        byte[] name = key.bytes();
        return !key.isHidden()
                && key.baseBucket() == number
                && key.database() == database.orElse(key.database())
                && Arrays.equals(prefix, 0, prefix.length, name, 0, Math.min(name.length, prefix.length));
    }

    /** Whether the key is a page that a selected collection may need. */
    public boolean isPage(Key key) {
        return key.isHidden() && key.baseBucket() == number && PageId.named(key.bytes()) != null;
    }

    /** Whether the key holds the bucket's function libraries, which a restore of a prefix or database leaves out. */
    public boolean isLibraries(Key key) {
        return prefix.length == 0 && database.isEmpty() && key.baseBucket() == number && StoredLibraries.isKey(key);
    }

    /**
     * The values to write for a key of the backup, oldest first; none if it is deleted or has expired. If both buckets
     * keep siblings, these are all live ones, and last a deletion that was concurrent with them and later.
     */
    public List<Sibling> values(KvObject object, BucketSettings target, long nowMs) {
        Sibling newest = object.newest(nowMs);
        if (object.siblingCount() <= 1 || !keepsSiblings(source) || !keepsSiblings(target)) {
            return newest == null ? List.of() : List.of(newest);
        }
        List<Sibling> values = new ArrayList<>(object.live(nowMs));
        values.sort(Comparator.comparingLong(Sibling::hlc).thenComparing(Sibling::dot));
        if (newest == null && !values.isEmpty()) {
            // Without it, Redis clients would see the key again.
            Sibling latest = Objects.requireNonNull(object.latest());
            values.add(Sibling.tombstone(latest.dot(), latest.hlc(), new byte[0]));
        }
        return values;
    }

    /** Whether {@link #values} leaves out a sibling that clients of the source could read. */
    public boolean dropsSiblings(KvObject object, BucketSettings target, long nowMs) {
        return object.siblingCount() > 1
                && keepsSiblings(source)
                && !keepsSiblings(target)
                && object.live(nowMs).size() > values(object, target, nowMs).size();
    }

    private static boolean keepsSiblings(BucketSettings bucket) {
        return !bucket.isLed() && bucket.conflict() == BucketSettings.Conflict.SIBLINGS;
    }

    /** Counts the last reply to the write of a key's first value, in a restore that began at this time. */
    public static RestoreCounts count(Key key, List<Sibling> values, ClientReply reply, long beganMs) {
        if (reply instanceof ClientReply.ConditionFailed(KvObject present, long nowMs, var _)) {
            List<Sibling> wanted =
                    values.stream().filter(each -> each.isLive(nowMs)).toList();
            List<Sibling> found = present.live(nowMs);
            if ((present.newest(nowMs) == null) == (values.getLast().kind() == Kind.TOMBSTONE)
                    && areAmong(wanted, found)
                    && areAmong(found, wanted)) {
                return RestoreCounts.ofEqual(present.highestHlc(), beganMs);
            }
        }
        return RestoreCounts.of(key, reply);
    }

    private static boolean areAmong(List<Sibling> some, List<Sibling> others) {
        return some.stream()
                .allMatch(one -> others.stream()
                        .anyMatch(other -> one.kind() == other.kind()
                                && one.expiresAtMs() == other.expiresAtMs()
                                && one.contentType().equals(other.contentType())
                                && Arrays.equals(one.value(), other.value())));
    }

    /** The write that adds a further one of the {@link #values} as a sibling, if it is sent with an empty context. */
    public static Operation.Write beside(Sibling value) {
        return value.kind() == Kind.TOMBSTONE
                ? new Operation.Delete(Condition.NONE)
                : new Operation.Put(value.kind(), value.contentType(), value.value(), expiry(value), Condition.NONE);
    }

    /** Whether a write that failed so is sent again. Any other failure lies with the key. */
    public static boolean isPassing(ClientReply.Failed failed) {
        return switch (failed.code()) {
            case QUORUM_UNAVAILABLE, SESSION_BEHIND, OVERLOADED, STARTING, STORAGE_FULL, FENCED, POSSIBLE_LOSS -> true;
            case TIMEOUT, BUCKET_UNKNOWN, BUCKET_FULL, NODES_TOO_OLD -> true;
            case BAD_REQUEST, KEY_TOO_LARGE, VALUE_TOO_LARGE, SIBLING_LIMIT, WRONG_KIND -> false;
            case IDEMPOTENCY_MISMATCH, CROSS_SLOT -> false;
        };
    }

    /**
     * Plans the write of the first value of a key of the backup.
     *
     * @param pages of the key's slot in the backup; gives no bytes for one that does not exist
     */
    public Plan plan(Key key, Sibling value, BucketSettings target, Function<PageId, byte[]> pages) {
        if (key.database() != 0 && !target.isRedis()) {
            return new Skipped(RestoreCounts.ofUnfit(
                    key, "it is in database " + key.database() + ", which only a Redis bucket has"));
        }
        if (value.kind() == Kind.CHUNKED) {
            return chunked(key, value, target, pages);
        }
        boolean isCollection = value.kind() != Kind.BYTES && value.kind() != Kind.JSON;
        if (isCollection && PagedTree.isPaged(value.value())) {
            try {
                return target.isLed() ? paged(key, value, target, pages) : flattened(key, value, target, pages);
            } catch (CommandError _) {
                return new Skipped(RestoreCounts.ofUnfit(key, "the collection is damaged or lacks a page"));
            }
        }
        long bytes = (long) key.bytes().length + value.value().length;
        return bytes <= target.maxPairBytes() || takesAll(target)
                ? new Single(put(value, value.value()))
                : tooLarge(key, bytes, target);
    }

    private Plan chunked(Key key, Sibling value, BucketSettings target, Function<PageId, byte[]> pages) {
        try {
            ChunkedString string = ChunkedString.open(value.value());
            long bytes = (long) key.bytes().length + string.length();
            if (bytes > target.maxPairBytes()) {
                return tooLarge(key, bytes, target);
            }
            string.chunks().forEach(id -> ChunkedString.content(pages.apply(id)));
            return new Paged(put(value, value.value()));
        } catch (CommandError _) {
            return new Skipped(RestoreCounts.ofUnfit(key, "the string is damaged or lacks a chunk"));
        }
    }

    private boolean takesAll(BucketSettings target) {
        return target.maxPairBytes() >= source.maxPairBytes() && (target.isLed() || !source.isLed());
    }

    private Plan paged(Key key, Sibling value, BucketSettings target, Function<PageId, byte[]> pages) {
        var sizes = new IntSummaryStatistics();
        StoredPages.eachElement(value.value(), pages, each -> sizes.accept(each.name().length + each.value().length));
        return takesAll(target) || sizes.getMax() <= target.maxPairBytes() + ORDER_BYTES
                ? new Paged(put(value, value.value()))
                : tooLarge(key, sizes.getMax(), target);
    }

    private Plan flattened(Key key, Sibling value, BucketSettings target, Function<PageId, byte[]> pages) {
        long bytes = key.bytes().length + PagedTree.sizeBytesOf(value.value());
        if (bytes > target.maxPairBytes()) {
            return tooLarge(key, bytes, target);
        }
        return new Single(put(value, StoredPages.flattened(value.value(), pages)));
    }

    private static Plan tooLarge(Key key, long bytes, BucketSettings target) {
        return new Skipped(RestoreCounts.ofUnfit(key, bytes + " bytes, but maxPairBytes is " + target.maxPairBytes()));
    }

    private Operation.Put put(Sibling value, byte[] bytes) {
        return new Operation.Put(value.kind(), value.contentType(), bytes, expiry(value), condition);
    }

    private static Expiry expiry(Sibling value) {
        return value.expiresAtMs() == 0 ? Expiry.NEVER : new Expiry.At(value.expiresAtMs());
    }
}
