package dev.kvorum.core.redis;

/**
 * What the scripts of one request may take. Their time is measured in units of 50 ns, which is the longest that an
 * ordinary instruction takes.
 *
 * @param units the limit over all runs of the request
 * @param instructionsPerUnit how many instructions cost a unit however fast they are
 * @param memoryBytes includes garbage
 * @param copiedBytes what the arguments of one command, or the script's answer, may take on the heap
 */
public record ScriptLimits(long units, int instructionsPerUnit, long memoryBytes, long copiedBytes) {

    public static final int UNIT_NS = 50;

    private static final int NARROW_BYTES = 8 << 20;

    public static final ScriptLimits BRIEF = new ScriptLimits(250_000, 1, NARROW_BYTES, NARROW_BYTES / 2);
    public static final ScriptLimits NARROW = new ScriptLimits(1_000_000, 1, NARROW_BYTES, 2L * NARROW_BYTES);

    /** Six seconds, so that a script which takes five on another machine still ends. */
    public static ScriptLimits wide(long reservedBytes) {
        return new ScriptLimits(120_000_000, 40, reservedBytes, reservedBytes / 2);
    }

    public long cpuMs() {
        return units * UNIT_NS / 1_000_000;
    }

    /** The longest result of a function such as {@code string.rep}. */
    public long stringBytes() {
        return memoryBytes / 4;
    }
}
