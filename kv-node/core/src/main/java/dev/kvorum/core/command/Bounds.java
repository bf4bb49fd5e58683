package dev.kvorum.core.command;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.ScriptLimits;

/**
 * The limits of one run of a program. {@code docs/internals/programs.md} lists them.
 *
 * @param memoryBytes what is reserved for a wide run
 * @param nodeBytes the most that this node reserves for one
 */
public record Bounds(Width width, long memoryBytes, long nodeBytes) {

    /** Which set of limits applies. */
    public enum Width {
        /** A leader's first try, on the event loop. A run that passes these limits is repeated on a worker thread. */
        BRIEF,
        /** The limits of quorum buckets, and of all buckets below feature level 13. */
        NARROW,
        WIDE
    }

    public static final Bounds BRIEF = new Bounds(Width.BRIEF, 0, 0);
    public static final Bounds NARROW = new Bounds(Width.NARROW, 0, 0);

    /** The limits of a node with ample memory. */
    public static final Bounds WIDEST = wide(1L << 30);

    /** Leaves room for 16 MiB of values in 20,000 keys. A forwarded request must fit one frame. */
    private static final int MAX_CHANGE_BYTES = 20 << 20;

    /** The reply must fit one frame, with half as much again for the steps that are no Redis commands. */
    private static final int MAX_ANSWER_BYTES = 24 << 20;

    private static final int NARROW_CHANGE_BYTES = 1 << 20;
    private static final int NARROW_ANSWER_BYTES = 8 << 20;
    private static final int LEAST_SCRIPT_BYTES = 32 << 20;
    private static final long BRIEF_WORK = Keyspace.MAX_STEPS / 4;

    public static Bounds wide(long nodeBytes) {
        return new Bounds(Width.WIDE, nodeBytes, nodeBytes);
    }

    public boolean isWide() {
        return width == Width.WIDE;
    }

    public int keys() {
        return isWide() ? 100_000 : 1_000;
    }

    public int steps() {
        return switch (width) {
            case BRIEF -> 2_000;
            case NARROW -> 10_000;
            case WIDE -> 250_000;
        };
    }

    /** The most words of a command. It parses them all before it counts any work. */
    int words() {
        return width == Width.BRIEF ? 4_096 : Integer.MAX_VALUE;
    }

    /** The most bytes of the request, and unless the run is wide, of its changed keys and pages. */
    public int changeBytes() {
        return isWide() ? Math.clamp(nodeBytes / 3, NARROW_CHANGE_BYTES, MAX_CHANGE_BYTES) : NARROW_CHANGE_BYTES;
    }

    /** The most bytes of the answers and messages of Redis commands. */
    public int answerBytes() {
        return isWide() ? Math.clamp(nodeBytes / 8 * 3, NARROW_ANSWER_BYTES, MAX_ANSWER_BYTES) : NARROW_ANSWER_BYTES;
    }

    /** The most bytes of the replies to other steps. */
    int replyBytes() {
        return isWide() ? answerBytes() / 2 : NARROW_CHANGE_BYTES;
    }

    int pages() {
        return switch (width) {
            case BRIEF -> 512;
            case NARROW -> 8_192;
            case WIDE -> Integer.MAX_VALUE;
        };
    }

    long pageBytes() {
        return isWide() ? Long.MAX_VALUE : 12 << 20;
    }

    /** The lists of 16,384 take 300 KiB of the round, beside the request's own changes. */
    int orphans() {
        return isWide() ? Integer.MAX_VALUE : 16_384;
    }

    /** The most {@linkplain Keyspace#spend steps} of one run. */
    long work() {
        return switch (width) {
            case BRIEF -> BRIEF_WORK;
            case NARROW -> Keyspace.MAX_STEPS;
            case WIDE -> 128 * Keyspace.MAX_STEPS;
        };
    }

    /** Loads from the cache end within the event loop's turn, so all runs of a request can add up to one pause. */
    long workOfAllRuns() {
        return width == Width.NARROW ? 3 * work() : 2 * work();
    }

    /** A command keeps up to three bytes for each step until it ends, so this limit is one on memory. */
    long workOfCommand() {
        return isWide() ? Math.min(memoryBytes / 2, Math.max(Keyspace.MAX_STEPS, nodeBytes / 2)) : work();
    }

    /** How many missing keys a run may collect before it ends. */
    int guessedKeys() {
        return isWide() ? 4_096 : 128;
    }

    ScriptLimits script() {
        return switch (width) {
            case BRIEF -> ScriptLimits.BRIEF;
            case NARROW -> ScriptLimits.NARROW;
            case WIDE -> ScriptLimits.wide(Math.min(memoryBytes, Math.max(nodeBytes, LEAST_SCRIPT_BYTES)));
        };
    }
}
