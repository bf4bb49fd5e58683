package dev.kvorum.cli.compare;

import dev.kvorum.cli.destination.Batches;
import dev.kvorum.cli.format.Texts;
import dev.kvorum.cli.value.Difference;
import dev.kvorum.cli.value.Element;
import dev.kvorum.cli.value.Kind;
import dev.kvorum.cli.value.Pair;
import dev.kvorum.cli.value.StreamPart;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Names the first difference between a key in Redis and in the bucket, and counts the others. It shows no values. */
final class Comparison implements Difference.Sink {

    /** A large stream tells only how long ago an entry was delivered, and a bucket stores no time in its future. */
    private static final int DELIVERY_TOLERANCE_MS = 2_000;

    private final Kind kind;
    private final long expiredMs;
    private String first = "";
    private long index;
    private long count;

    private Comparison(Kind kind, long expiredMs) {
        this.kind = kind;
        this.expiredMs = expiredMs;
    }

    /**
     * Empty if they are the same.
     *
     * @param expiredMs a field that expires by then may be missing on one side
     * @param toleranceMs how far the key's expiries may be apart
     */
    static Optional<String> of(Pair redis, Pair bucket, long expiredMs, long toleranceMs) {
        if (redis.kind() != bucket.kind()) {
            return Optional.of("it is a " + redis.kind().word() + " in Redis, and a "
                    + bucket.kind().word() + " in the bucket");
        } else if (!Difference.isSameExpiry(redis.expiresAtMs(), bucket.expiresAtMs(), toleranceMs)) {
            return Optional.of("it expires " + when(redis) + " in Redis, and " + when(bucket) + " in the bucket");
        } else if (Batches.isHyperLogLog(redis) && Batches.isHyperLogLog(bucket)) {
            return Optional.of("its value differs").filter(_ -> !Arrays.equals(registers(redis), registers(bucket)));
        }
        Comparison comparison = new Comparison(redis.kind(), expiredMs);
        new Difference(bucket.elements(), redis.elements(), DELIVERY_TOLERANCE_MS).tell(comparison);
        long more = redis.kind().isCollection() ? comparison.count - 1 : 0;
        return Optional.of(comparison.first + (more > 0 ? ", and " + more + " more elements differ" : ""))
                .filter(_ -> comparison.count > 0);
    }

    /** Without the cached count, which {@code PFCOUNT} changes. */
    private static byte[] registers(Pair hyperLogLog) {
        byte[] bytes = hyperLogLog.elements().joined().clone();
        Arrays.fill(bytes, 8, 16, (byte) 0);
        return bytes;
    }

    private static String when(Pair pair) {
        return pair.expiresAtMs() == Pair.NEVER ? "never" : "at " + Instant.ofEpochMilli(pair.expiresAtMs());
    }

    @Override
    public void same(Element element) {
        index++;
    }

    @Override
    public void differs(@Nullable Element inBucket, @Nullable Element inRedis) {
        Element element = Objects.requireNonNull(inRedis == null ? inBucket : inRedis);
        boolean isOnOneSide = inBucket == null || inRedis == null;
        if (kind == Kind.HASH
                && isOnOneSide
                && element.expiresAtMs() != Pair.NEVER
                && element.expiresAtMs() <= expiredMs) {
            return;
        }
        if (count++ == 0) {
            first = name(element)
                    + (!isOnOneSide || !kind.isCollection()
                            ? " differs"
                            : inBucket == null ? " is missing in the bucket" : " is only in the bucket");
        }
    }

    private String name(Element element) {
        return switch (kind) {
            case STRING, LIBRARY -> "its value";
            case LIST -> "the element at index " + index;
            case SET, ZSET -> "the member " + Texts.quoted(element.name());
            case HASH -> "the field " + Texts.quoted(element.name());
            case STREAM ->
                switch (StreamPart.of(element)) {
                    case StreamPart.Counters _ -> "its last id or count of entries";
                    case StreamPart.Entry entry -> "the entry " + entry.id();
                    case StreamPart.Group group ->
                        "the group " + Texts.quoted(group.name().array());
                    case StreamPart.GroupConsumer consumer ->
                        "the consumer " + Texts.quoted(consumer.name().array());
                    case StreamPart.Pending pending ->
                        "the pending entry " + pending.id() + " of the group "
                                + Texts.quoted(pending.group().array());
                };
        };
    }
}
