package dev.kvorum.core.version;

/**
 * Timestamps of a hybrid logical clock: 48 bits of wall-clock milliseconds, then a counter of 16 bits. Each timestamp
 * is higher than its predecessor, even when the wall clock jumps back, and stays as close to the real time as the
 * clocks of the nodes do. Timestamps are compared as signed numbers.
 *
 * <p>Source: Kulkarni, Demirbas, Madappa, Avva, Leone: "Logical Physical Clocks", 2014.
 */
public final class Hlc {

    private static final int COUNTER_BITS = 16;

    /** The clocks that nodes follow differ by at most this, so a timestamp further ahead comes from a wrong clock. */
    private static final long NEAR_MS = 120_000;

    /** The unit of {@link #leadMs}. */
    public static final long LEAD_STEP_MS = 3_600_000;

    private Hlc() {}

    /**
     * The timestamp of the next event.
     *
     * @param nowWallMs the wall clock, in milliseconds since 1970; may jump in either direction
     * @param last the highest timestamp that the event follows: issued here, stored, or shown to the client
     * @return the first timestamp of this millisecond, or the one after {@code last} when that is higher; a counter
     *     that overflows carries into the milliseconds
     */
    public static long next(long nowWallMs, long last) {
        return Math.max(Math.max(0, nowWallMs) << COUNTER_BITS, last + 1);
    }

    /**
     * What to add to the clock so that it has about reached {@code stampMs}; 0 unless that is far ahead. The lead is a
     * whole number of hours, so that nodes compute the same one at different moments. Their timestamps after a far one
     * then still tell which write was later.
     */
    public static long leadMs(long nowWallMs, long stampMs) {
        return Math.max(0, Math.ceilDiv(stampMs - nowWallMs - NEAR_MS, LEAD_STEP_MS)) * LEAD_STEP_MS;
    }

    /** The timestamp that is {@code ms} milliseconds later. */
    public static long plus(long hlc, long ms) {
        return hlc + (ms << COUNTER_BITS);
    }

    /** The wall-clock part of a timestamp, in milliseconds since 1970. */
    public static long millis(long hlc) {
        return hlc >>> COUNTER_BITS;
    }
}
