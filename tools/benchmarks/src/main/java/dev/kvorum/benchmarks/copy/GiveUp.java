package dev.kvorum.benchmarks.copy;

/**
 * When a copy is ended unfinished.
 *
 * @param seconds for the copy of any build
 * @param times for that of the other build, as a multiple of this build's time
 */
public record GiveUp(double seconds, double times) {

    public static final GiveUp NEVER = new GiveUp(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY);

    /** Reads seconds, such as {@code 300}, or a multiple, such as {@code 6x}. */
    public static GiveUp parse(String text) {
        if (!text.matches("[1-9][0-9]{0,5}([.][0-9]+)?x?")) {
            throw new IllegalArgumentException(
                    "--give-up takes seconds, such as 300, or a multiple, such as 6x, not \"" + text + '"');
        }
        double number = Double.parseDouble(text.replace("x", ""));
        return text.endsWith("x") ? new GiveUp(NEVER.seconds, number) : new GiveUp(number, NEVER.times);
    }

    public boolean isRelative() {
        return Double.isFinite(times);
    }

    double secondsBeside(double ownSeconds) {
        return Math.min(seconds, times * ownSeconds);
    }
}
