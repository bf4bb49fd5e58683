package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * The settings that fit a bucket to applications written for Redis. Any but {@link #STANDARD} need {@link
 * Feature#REDIS}.
 *
 * @param oneSlot whether all keys share one slot, so that any of them can change together. Fixed
 * @param splitTransactions whether a {@code MULTI} that cannot be atomic runs in parts instead of being refused
 * @param maxPairBytes the most bytes of a key and its value together. It can only rise
 * @param scripts whether clients may run Lua
 * @param redis whether the bucket has 16 databases, and presents itself as a single Redis server. It needs either
 *     {@code oneSlot} or {@code crossSlot}. Fixed
 * @param cacheLimit null if no key is ever evicted
 * @param crossSlot whether it is off is fixed
 */
public record BucketTraits(
        boolean oneSlot,
        boolean splitTransactions,
        int maxPairBytes,
        boolean scripts,
        boolean redis,
        @Nullable CacheLimit cacheLimit,
        CrossSlot crossSlot) {

    public static final int PAIR_STANDARD_BYTES = 10_240;

    /** The highest {@code maxPairBytes} of a quorum bucket, and of any bucket below {@link Feature#LARGE_VALUES}. */
    public static final int MAX_PAIR_BYTES = 131_072;

    /** The most bytes of an element, a message, or a string in one piece: 4 MiB fit beside a key of 8 KiB. */
    public static final int MAX_PIECE_BYTES = 4_202_496;

    /** The highest {@code maxPairBytes} of a leader bucket: a string of 64 MiB fits beside a key of 8 KiB. */
    public static final int MAX_LEADER_PAIR_BYTES = 67_117_056;

    public static final BucketTraits STANDARD = new BucketTraits(false, false, PAIR_STANDARD_BYTES, false);

    public static final BucketTraits REDIS = new BucketTraits(true, false, MAX_LEADER_PAIR_BYTES, true, true, null);

    public static final BucketTraits SHARDED_REDIS =
            new BucketTraits(false, false, MAX_LEADER_PAIR_BYTES, true, true, null, CrossSlot.ORDER_BY_CONNECTION);

    /** Ends an error that a Redis bucket would not have given. Only switching to one would hide the present keys. */
    public static final String REDIS_REMEDY =
            "; for Redis applications, add a sharded Redis as a new bucket, and copy the keys into it before you switch"
                    + " (docs/sharding.md)";

    /** Flags in the binary form. With the second, the cache limit follows. */
    private static final int SCRIPTS = 1;

    private static final int WITH_LIMIT = 2;
    private static final int IS_REDIS = 4;
    private static final int CROSS_SLOT = 8;
    private static final int ORDER_BY_KEY = 16;

    public BucketTraits {
        Checks.requireRange("maxPairBytes", maxPairBytes, PAIR_STANDARD_BYTES, MAX_LEADER_PAIR_BYTES);
        Checks.require(
                !redis || ((oneSlot || crossSlot != CrossSlot.OFF) && scripts && maxPairBytes == MAX_LEADER_PAIR_BYTES),
                "redis",
                true,
                "use oneSlot or crossSlot, scripts and a maxPairBytes of " + MAX_LEADER_PAIR_BYTES
                        + ", or leave those out");
        Checks.require(
                crossSlot == CrossSlot.OFF || !(oneSlot || splitTransactions),
                "crossSlot",
                true,
                "leave out oneSlot and splitTransactions, because its transactions are atomic on any keys");
    }

    /** The traits of a bucket whose programs stay in one slot. */
    public BucketTraits(
            boolean oneSlot,
            boolean splitTransactions,
            int maxPairBytes,
            boolean scripts,
            boolean redis,
            @Nullable CacheLimit cacheLimit) {
        this(oneSlot, splitTransactions, maxPairBytes, scripts, redis, cacheLimit, CrossSlot.OFF);
    }

    /** The traits of a bucket that is neither a cache nor a Redis bucket. */
    public BucketTraits(boolean oneSlot, boolean splitTransactions, int maxPairBytes, boolean scripts) {
        this(oneSlot, splitTransactions, maxPairBytes, scripts, false, null);
    }

    public BucketTraits limitedTo(CacheLimit limit) {
        return new BucketTraits(oneSlot, splitTransactions, maxPairBytes, scripts, redis, limit, crossSlot);
    }

    public BucketTraits with(CrossSlot other) {
        return new BucketTraits(oneSlot, splitTransactions, maxPairBytes, scripts, redis, cacheLimit, other);
    }

    static BucketTraits read(WireReader in) {
        boolean oneSlot = in.getByte() != 0;
        boolean splitTransactions = in.getByte() != 0;
        int maxPairBytes = in.getInt();
        int flags = in.getByte();
        CacheLimit limit =
                (flags & WITH_LIMIT) == 0 ? null : new CacheLimit(in.getVar(), in.getEnum(EvictionPolicy.values()));
        CrossSlot order = (flags & ORDER_BY_KEY) == 0 ? CrossSlot.ORDER_BY_CONNECTION : CrossSlot.ORDER_BY_KEY;
        return new BucketTraits(
                oneSlot,
                splitTransactions,
                maxPairBytes,
                (flags & SCRIPTS) != 0,
                (flags & IS_REDIS) != 0,
                limit,
                (flags & CROSS_SLOT) == 0 ? CrossSlot.OFF : order);
    }

    void write(WireWriter out) {
        out.putByte(oneSlot ? 1 : 0).putByte(splitTransactions ? 1 : 0);
        int flags = (scripts ? SCRIPTS : 0) | (redis ? IS_REDIS : 0) | (cacheLimit == null ? 0 : WITH_LIMIT);
        flags |= crossSlot == CrossSlot.OFF ? 0 : CROSS_SLOT;
        flags |= crossSlot == CrossSlot.ORDER_BY_KEY ? ORDER_BY_KEY : 0;
        out.putInt(maxPairBytes).putByte(flags);
        if (cacheLimit != null) {
            out.putVar(cacheLimit.maxBytes()).putEnum(cacheLimit.policy());
        }
    }
}
