package dev.kvorum.sim;

import dev.kvorum.sim.course.PointTally;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of simulating one seed.
 *
 * @param failure the first violation of an invariant; null if there was none
 * @param hash a hash over everything that happened; the same each time the seed runs
 * @param virtualMs how much virtual time passed
 * @param succeeded number of client requests that were carried out
 * @param backups number of backups that were completed and checked
 * @param commits number of two-phase commits that were decided
 * @param points what has become of the change log
 * @param trail the last lines of the run's log; empty unless the log was asked for
 */
public record Verdict(
        long seed,
        @Nullable String failure,
        long hash,
        long virtualMs,
        int succeeded,
        int backups,
        int commits,
        PointTally points,
        List<String> trail) {

    boolean isFailure() {
        return failure != null;
    }
}
