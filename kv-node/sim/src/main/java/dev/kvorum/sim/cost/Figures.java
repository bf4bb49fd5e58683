package dev.kvorum.sim.cost;

import java.util.List;
import java.util.Locale;

/**
 * What one request of a {@link Workload} costs on average, or one second of an idle cluster.
 *
 * @param waits NaN where it was not measured
 * @param totals of all nodes together, including the work that follows the answer
 * @param byType lines that break the totals down
 */
public record Figures(String name, Waits waits, Totals totals, List<String> byType) {

    public static final String HEAD = String.format(
            Locale.ROOT,
            "%-34s | %-22s | %s%n%-34s | %6s %6s %8s | %7s %8s %9s %9s %9s",
            "",
            "a client waits for",
            "all nodes together",
            "request",
            "syncs",
            "trips",
            "ms",
            "syncs",
            "records",
            "stored",
            "messages",
            "sent");

    /** The syncs and round trips in a row before the answer, and the latency if they take 2 ms and 1 ms. */
    record Waits(double syncs, double roundTrips, double ms) {}

    record Totals(double syncs, double records, double storedBytes, double messages, double sentBytes) {}

    public String line() {
        return String.format(
                        Locale.ROOT,
                        "%-34s | %6.2f %6.2f %8.1f | %7.2f %8.2f %9.0f %9.2f %9.0f",
                        name,
                        waits.syncs,
                        waits.roundTrips,
                        waits.ms,
                        totals.syncs,
                        totals.records,
                        totals.storedBytes,
                        totals.messages,
                        totals.sentBytes)
                .replace("NaN", "  -");
    }
}
