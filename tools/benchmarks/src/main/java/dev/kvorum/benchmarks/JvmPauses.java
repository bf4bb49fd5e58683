package dev.kvorum.benchmarks;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The times for which a JVM has stopped all its threads, for garbage collections or anything else.
 *
 * @param longestCause the JVM's name for the operation that took longest
 */
record JvmPauses(int count, double totalMs, double longestMs, String longestCause) {

    private static final Pattern LINE = Pattern.compile("Safepoint \"(\\w+)\".* Total: (\\d+) ns");

    /** Reads lines that {@code -Xlog:safepoint} has written. A pause includes the wait for all threads to stop. */
    static JvmPauses of(List<String> log) {
        int count = 0;
        double totalMs = 0;
        double longestMs = 0;
        String cause = "none";
        for (String line : log) {
            Matcher pause = LINE.matcher(line);
            if (pause.find()) {
                double ms = Long.parseLong(pause.group(2)) / 1e6;
                count++;
                totalMs += ms;
                if (ms > longestMs) {
                    longestMs = ms;
                    cause = pause.group(1);
                }
            }
        }
        return new JvmPauses(count, totalMs, longestMs, cause);
    }

    String line() {
        return String.format(
                Locale.ROOT,
                "%d pauses, %.0f ms in all; the longest took %.1f ms (%s)",
                count,
                totalMs,
                longestMs,
                longestCause);
    }
}
