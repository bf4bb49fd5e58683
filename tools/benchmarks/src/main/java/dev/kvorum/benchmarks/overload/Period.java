package dev.kvorum.benchmarks.overload;

import java.util.Locale;
import org.HdrHistogram.Histogram;

/** The counts and latencies of the answers in one phase of the overload test. Latencies are in nanoseconds. */
final class Period {

    static final String HEAD =
            "phase          sent/s   good/s refused/s  failed  unsent  good p50 / p99 ms  refused p50 ms  RSS MiB";

    final Histogram good = new Histogram(3);
    final Histogram refused = new Histogram(3);
    int seconds;
    long sent;
    long failed;
    String lastError = "";

    /** How many commands were due but not sent, because every connection to their server was waiting for an answer. */
    long unsent;

    void add(Period other) {
        good.add(other.good);
        refused.add(other.refused);
        seconds += other.seconds;
        sent += other.sent;
        failed += other.failed;
        unsent += other.unsent;
    }

    long goodPerSecond() {
        return good.getTotalCount() / seconds;
    }

    boolean isClean() {
        return refused.getTotalCount() + failed + unsent == 0 && good.getTotalCount() > 0;
    }

    static double ms(Histogram latencies, int percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }

    String line(String phase, long rssMib) {
        return String.format(
                Locale.ROOT,
                "%-13s %7d %8d %9d %7d %7d %9.1f %8.1f %15.1f %8d",
                phase,
                sent / seconds,
                goodPerSecond(),
                refused.getTotalCount() / seconds,
                failed,
                unsent,
                ms(good, 50),
                ms(good, 99),
                ms(refused, 50),
                rssMib);
    }
}
