package dev.kvorum.benchmarks.copy;

import java.util.Locale;

/**
 * The result of one copy on one build, printed as a row of the table.
 *
 * @param lost keys that were read back wrong, and wrong reads of the clients
 */
record Outcome(Copy copy, Copy.Progress progress, Transfer transfer, Clients clients, long lost) {

    /** What the clients have seen. */
    record Clients(double restP99Ms, double duringP99Ms, Traffic.Counts counts) {}

    static final String HEAD = "build   copy     seconds   shards  MB/s a node  cpu s/GB"
            + "  p99 at rest  p99 during  requests  retried  failed  lost";

    String line(String build) {
        return String.format(
                Locale.ROOT,
                "%-7s %-7s %8.1f %8s %12.1f %9.1f %12.1f %11.1f %9d %8d %7d %5d",
                build,
                copy.word(),
                transfer.seconds(),
                progress.done() + "/" + progress.all(),
                transfer.megabytesPerSecond() / copy.targets().size(),
                transfer.cpuSecondsPerGigabyte(),
                clients.restP99Ms,
                clients.duringP99Ms,
                clients.counts.requests(),
                clients.counts.retried(),
                clients.counts.failed(),
                lost);
    }

    /** Says how much faster this copy was than the other build's. If that was ended early, this is only a bound. */
    String against(Outcome other) {
        if (!progress.isOver()) {
            return copy.word() + ": no ratio, because this build's copy was ended unfinished";
        }
        double times = other.transfer.seconds() / transfer.seconds();
        if (other.progress.isOver()) {
            return String.format(Locale.ROOT, "%s: %.2f times as fast as the other build", copy.word(), times);
        }
        return String.format(
                Locale.ROOT,
                "%s: at least %.2f times as fast as the other build, which was ended with %d %% done",
                copy.word(),
                Math.floor(times * 100) / 100,
                100 * other.progress.done() / other.progress.all());
    }
}
