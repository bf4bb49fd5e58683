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
 * @param cacheLimit null if no key is ever evicted
 */
public record BucketTraits(
        boolean oneSlot,
        boolean splitTransactions,
        int maxPairBytes,
        boolean scripts,
        @Nullable CacheLimit cacheLimit) {

    public static final int PAIR_STANDARD_BYTES = 10_240;

    /** The highest {@code maxPairBytes} of a quorum bucket, and of any bucket below {@link Feature#LARGE_VALUES}. */
    public static final int MAX_PAIR_BYTES = 131_072;

    /** The most bytes of an element, a message, or a string in one piece: 4 MiB fit beside a key of 8 KiB. */
    public static final int MAX_PIECE_BYTES = 4_202_496;

    /** The highest {@code maxPairBytes} of a leader bucket: a string of 64 MiB fits beside a key of 8 KiB. */
    public static final int MAX_LEADER_PAIR_BYTES = 67_117_056;

    public static final BucketTraits STANDARD = new BucketTraits(false, false, PAIR_STANDARD_BYTES, false);

    /** Flags in the binary form. With the second, the cache limit follows. */
    private static final int SCRIPTS = 1;

    private static final int WITH_LIMIT = 2;

    public BucketTraits {
        Checks.requireRange("maxPairBytes", maxPairBytes, PAIR_STANDARD_BYTES, MAX_LEADER_PAIR_BYTES);
    }

    /** The traits of a bucket that is no cache. */
    public BucketTraits(boolean oneSlot, boolean splitTransactions, int maxPairBytes, boolean scripts) {
        this(oneSlot, splitTransactions, maxPairBytes, scripts, null);
    }

    public BucketTraits limitedTo(CacheLimit limit) {
        return new BucketTraits(oneSlot, splitTransactions, maxPairBytes, scripts, limit);
    }

    static BucketTraits read(WireReader in) {
        boolean oneSlot = in.getByte() != 0;
        boolean splitTransactions = in.getByte() != 0;
        int maxPairBytes = in.getInt();
        int flags = in.getByte();
        CacheLimit limit =
                (flags & WITH_LIMIT) == 0 ? null : new CacheLimit(in.getVar(), in.getEnum(EvictionPolicy.values()));
        return new BucketTraits(oneSlot, splitTransactions, maxPairBytes, (flags & SCRIPTS) != 0, limit);
    }

    void write(WireWriter out) {
        out.putByte(oneSlot ? 1 : 0).putByte(splitTransactions ? 1 : 0);
        out.putInt(maxPairBytes).putByte((scripts ? SCRIPTS : 0) | (cacheLimit == null ? 0 : WITH_LIMIT));
        if (cacheLimit != null) {
            out.putVar(cacheLimit.maxBytes()).putEnum(cacheLimit.policy());
        }
    }
}
