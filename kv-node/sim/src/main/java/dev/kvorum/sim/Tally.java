package dev.kvorum.sim;

import dev.kvorum.sim.course.PointTally;
import java.util.Locale;

/** Adds up the results of many seeds for the last line of the output. */
final class Tally {

    private long seeds;
    private int failed;
    private long operations;
    private long backups;
    private long commits;
    private PointTally points = PointTally.NONE;
    private long virtualMs;
    private long hash;

    void add(Verdict verdict) {
        seeds++;
        failed += verdict.isFailure() ? 1 : 0;
        operations += verdict.succeeded();
        backups += verdict.backups();
        commits += verdict.commits();
        points = points.plus(verdict.points());
        virtualMs += verdict.virtualMs();
        hash = hash * 31 + verdict.hash();
    }

    int failed() {
        return failed;
    }

    /** The last line of the output, with the figures of all seeds. */
    String report(long tookMs) {
        long ms = Math.max(1, tookMs);
        return String.format(
                Locale.ROOT,
                "seeds=%d failed=%d operations=%d%s%s%s seconds=%d.%d seeds_per_s=%d times_real=%d hash=%016x",
                seeds,
                failed,
                operations,
                backups == 0 ? "" : " backups=" + backups,
                commits == 0 ? "" : " cross_slot_commits=" + commits,
                points.runs() == 0 ? "" : " " + points,
                ms / 1_000,
                ms % 1_000 / 100,
                seeds * 1_000 / ms,
                virtualMs / ms,
                hash);
    }
}
