package dev.kvorum.core.redis.hyperloglog;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The mathematics of a HyperLogLog. The low bits of an element's hash choose a register, which keeps the highest rank
 * of its elements. Hash and estimator are those of Redis, and never change, because the registers are stored.
 */
final class Registers {

    static final int COUNT = 1 << 14;

    private static final int INDEX_BITS = 14;
    private static final int RANK_BITS = Long.SIZE - INDEX_BITS;
    private static final long SEED = 0xadc83b19L;
    private static final long MULTIPLIER = 0xc6a4a7935bd1e995L;
    private static final int SHIFT = 47;

    /** 1 / (2 ln 2). */
    private static final double ALPHA = 0.7213475204444817;

    private Registers() {}

    /** MurmurHash64A. */
    static long hash(byte[] element) {
        ByteBuffer in = ByteBuffer.wrap(element).order(ByteOrder.LITTLE_ENDIAN);
        long hash = SEED ^ (element.length * MULTIPLIER);
        while (in.remaining() >= Long.BYTES) {
            long block = in.getLong() * MULTIPLIER;
            hash = (hash ^ ((block ^ (block >>> SHIFT)) * MULTIPLIER)) * MULTIPLIER;
        }
        if (in.hasRemaining()) {
            for (int bits = 0; in.hasRemaining(); bits += Byte.SIZE) {
                hash ^= (in.get() & 0xFFL) << bits;
            }
            hash *= MULTIPLIER;
        }
        hash = (hash ^ (hash >>> SHIFT)) * MULTIPLIER;
        return hash ^ (hash >>> SHIFT);
    }

    static int index(long hash) {
        return (int) hash & (COUNT - 1);
    }

    /** The place of the lowest 1 above the index, from 1 to 51. */
    static int rank(long hash) {
        return 1 + Long.numberOfTrailingZeros((hash >>> INDEX_BITS) | (1L << RANK_BITS));
    }

    /** Otmar Ertl's estimator, from "New cardinality estimation algorithms for HyperLogLog sketches" (2017). */
    static long estimate(byte[] registers) {
        int[] histogram = new int[64];
        for (byte rank : registers) {
            histogram[rank]++;
        }
        double sum = COUNT * tau((COUNT - histogram[RANK_BITS + 1]) / (double) COUNT);
        for (int rank = RANK_BITS; rank >= 1; rank--) {
            sum = (sum + histogram[rank]) / 2;
        }
        sum += COUNT * sigma(histogram[0] / (double) COUNT);
        return Math.round(ALPHA * COUNT * COUNT / sum);
    }

    /** The correction for the share of registers that are still 0. */
    private static double sigma(double share) {
        if (share == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double power = share;
        double sum = share;
        double former = -1;
        for (double weight = 1; sum != former; weight *= 2) {
            former = sum;
            power *= power;
            sum += power * weight;
        }
        return sum;
    }

    /** The correction for the share of registers that are below the highest rank. */
    private static double tau(double share) {
        if (share == 0 || share == 1) {
            return 0;
        }
        double root = share;
        double sum = 1 - share;
        double former = -1;
        for (double weight = 0.5; sum != former; weight /= 2) {
            former = sum;
            root = StrictMath.sqrt(root);
            sum -= (1 - root) * (1 - root) * weight;
        }
        return sum / 3;
    }
}
