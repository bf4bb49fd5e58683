package dev.kvorum.core.request;

/** Says when the value that a write stores will expire. */
public sealed interface Expiry {

    /** The longest time to live, about 4,400 years. It is short enough that adding it to a clock cannot overflow. */
    long MAX_MS = 1L << 47;

    /** The value never expires. */
    record Never() implements Expiry {}

    /** The value expires {@code ttlMs} milliseconds after the home applies the write. */
    record After(long ttlMs) implements Expiry {}

    /** The value expires at this wall-clock time, in milliseconds since 1970. */
    record At(long epochMs) implements Expiry {}

    /** The value expires when the value that it replaces would have expired. */
    record Keep() implements Expiry {}

    /** The expiry of values that never expire. */
    Expiry NEVER = new Never();

    /**
     * When the new value expires, in milliseconds since 1970; 0 for never. A time that has passed already is kept, so
     * that the value counts as deleted from the start.
     */
    static long atMs(Expiry expiry, long formerMs, long nowMs) {
        return switch (expiry) {
            case Never() -> 0;
            case After(long ttlMs) -> Math.max(1, nowMs + Math.min(ttlMs, MAX_MS));
            case At(long epochMs) -> Math.max(1, epochMs);
            case Keep() -> formerMs;
        };
    }
}
