package dev.kvorum.core.ring;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/**
 * The settings that fit a bucket to applications written for Redis. Any but {@link #STANDARD} need {@link
 * Feature#REDIS}.
 *
 * @param oneSlot whether all keys share one slot, so that any of them can change together. Fixed
 * @param splitTransactions whether a {@code MULTI} that cannot be atomic runs in parts instead of being refused
 * @param maxPairBytes the most bytes of a key and its value together. It can only rise
 * @param scripts whether clients may run Lua
 */
public record BucketTraits(boolean oneSlot, boolean splitTransactions, int maxPairBytes, boolean scripts) {

    public static final int PAIR_STANDARD_BYTES = 10_240;

    /** The highest {@code maxPairBytes} of a quorum bucket, and of any bucket below {@link Feature#LARGE_VALUES}. */
    public static final int MAX_PAIR_BYTES = 131_072;

    /** The highest {@code maxPairBytes} of a leader bucket: a value of 4 MiB fits beside a key of 8 KiB. */
    public static final int MAX_LEADER_PAIR_BYTES = 4_202_496;

    public static final BucketTraits STANDARD = new BucketTraits(false, false, PAIR_STANDARD_BYTES, false);

    public BucketTraits {
        Checks.requireRange("maxPairBytes", maxPairBytes, PAIR_STANDARD_BYTES, MAX_LEADER_PAIR_BYTES);
    }

    static BucketTraits read(WireReader in) {
        return new BucketTraits(in.getByte() != 0, in.getByte() != 0, in.getInt(), in.getByte() != 0);
    }

    void write(WireWriter out) {
        out.putByte(oneSlot ? 1 : 0).putByte(splitTransactions ? 1 : 0);
        out.putInt(maxPairBytes).putByte(scripts ? 1 : 0);
    }
}
