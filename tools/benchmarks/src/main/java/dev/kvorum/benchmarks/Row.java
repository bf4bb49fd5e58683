package dev.kvorum.benchmarks;

import dev.kvorum.benchmarks.load.Operation;
import dev.kvorum.benchmarks.load.Recorder;
import dev.kvorum.benchmarks.load.Workload;
import dev.kvorum.benchmarks.servers.Zones;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The result of one workload, printed as one row of the table.
 *
 * @param serverCpuMs CPU time of all servers together while recording; −1 if unknown
 * @param clientCpuMs CPU time of this process while recording
 * @param rssMib memory of the largest server process at the end, in MiB; −1 if unknown
 * @param writtenBytes bytes that all servers together have written to storage; −1 if unknown
 * @param breakdown null without {@code --cold}
 * @param zones what all servers together have cost while recording; null without {@code --zones}
 */
record Row(
        String target,
        String operation,
        Workload workload,
        double seconds,
        Recorder recorder,
        long serverCpuMs,
        long clientCpuMs,
        long rssMib,
        long writtenBytes,
        @Nullable Breakdown breakdown,
        Zones.@Nullable Counts zones) {

    static final String HEAD = String.format(
            Locale.ROOT,
            "%-14s %-9s %6s %6s %10s %9s %9s %9s %9s %11s %7s %8s %9s %7s %7s",
            "target",
            "op",
            "value",
            "out",
            "ops/s",
            "p50 ms",
            "p99 ms",
            "p99.9 ms",
            "max ms",
            "cpu s/100k",
            "client",
            "rss MiB",
            "B/op",
            "misses",
            "errors");

    /** Follows {@link #HEAD} with {@code --zones}. */
    static final String ZONES_HEAD = String.format(Locale.ROOT, " %9s %10s", "syncs/op", "zone B/op");

    long operations() {
        return recorder.latencies().getTotalCount();
    }

    double perSecond() {
        return operations() / seconds;
    }

    double cpuSecondsPer100k() {
        return serverCpuMs < 0 || operations() == 0 ? Double.NaN : serverCpuMs * 100.0 / operations();
    }

    /** The servers' CPU time for a request, in microseconds, without their compilers, flushes and compactions. */
    double requestUs() {
        return withCompactionsUs() - (breakdown == null ? 0 : us(breakdown.compactionsMs()));
    }

    /** Like {@link #requestUs}, but with flushes and compactions. */
    double withCompactionsUs() {
        return us(serverCpuMs - (breakdown == null ? 0 : breakdown.compilersMs()));
    }

    double syncsPerRequest() {
        return zones == null ? Double.NaN : (double) zones.syncs() / operations();
    }

    double zoneBytesPerRequest() {
        return zones == null ? Double.NaN : (double) zones.bytes() / operations();
    }

    /** A second line for the row, if it has a breakdown. */
    Optional<String> detail() {
        return Optional.ofNullable(breakdown)
                .map(parts -> String.format(
                        Locale.ROOT,
                        "  cpu us a request: %.1f, and %.1f in flushes and compactions, %.1f in compilers;"
                                + " %.0f %% of look-ups missed the object cache",
                        requestUs(),
                        us(parts.compactionsMs()),
                        us(parts.compilersMs()),
                        100 * parts.missShare()));
    }

    /** Returns whether there were answers, and neither errors nor misses. Otherwise prints the first error. */
    boolean check() {
        boolean isClean = recorder.misses() == 0 && recorder.errors() == 0 && operations() > 0;
        if (!isClean) {
            System.out.println("  " + recorder.firstError());
        }
        // A store that syncs in another way, or talks on other ports, would be measured without its delays.
        boolean hasEscaped = zones != null
                && workload.operation() == Operation.PUT
                && (zones.syncs() == 0 || zones.bytes() < operations());
        if (hasEscaped) {
            System.out.println("  the syncs or the packets of " + target + " were not delayed");
        }
        return isClean && !hasEscaped;
    }

    String line() {
        Histogram latencies = recorder.latencies();
        String line = String.format(
                Locale.ROOT,
                "%-14s %-9s %6d %6d %10.0f %9.2f %9.2f %9.2f %9.2f %11.2f %6.0f%% %8d %9d %7d %7d",
                target,
                operation,
                workload.valueBytes(),
                workload.outstanding(),
                perSecond(),
                ms(latencies.getValueAtPercentile(50)),
                ms(latencies.getValueAtPercentile(99)),
                ms(latencies.getValueAtPercentile(99.9)),
                ms(latencies.getMaxValue()),
                cpuSecondsPer100k(),
                clientCpuMs / (10.0 * seconds),
                rssMib,
                operations() == 0 || writtenBytes < 0 ? -1 : writtenBytes / operations(),
                recorder.misses(),
                recorder.errors());
        return zones == null
                ? line
                : line + String.format(Locale.ROOT, " %9.3f %10.0f", syncsPerRequest(), zoneBytesPerRequest());
    }

    JsonObject json() {
        Histogram latencies = recorder.latencies();
        JsonObject json = new JsonObject()
                .put("target", target)
                .put("op", operation)
                .put("valueBytes", workload.valueBytes())
                .put("outstanding", workload.outstanding())
                .put("keys", workload.keys())
                .put("ratePerSecond", workload.perSecond())
                .put("seconds", seconds)
                .put("opsPerSecond", perSecond())
                .put("p50Ms", ms(latencies.getValueAtPercentile(50)))
                .put("p99Ms", ms(latencies.getValueAtPercentile(99)))
                .put("p999Ms", ms(latencies.getValueAtPercentile(99.9)))
                .put("maxMs", ms(latencies.getMaxValue()))
                .put("serverCpuSecondsPer100k", serverCpuMs < 0 ? null : cpuSecondsPer100k())
                .put("clientCpuMs", clientCpuMs)
                .put("serverRssMib", rssMib)
                .put("writtenBytes", writtenBytes)
                .put("misses", recorder.misses())
                .put("errors", recorder.errors());
        return zones == null ? json : json.put("syncs", zones.syncs()).put("zoneBytes", zones.bytes());
    }

    private double us(long cpuMs) {
        return 1e3 * cpuMs / operations();
    }

    private static double ms(long ns) {
        return ns / 1e6;
    }
}
