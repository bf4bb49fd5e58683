package dev.kvorum.operator.fake;

import dev.kvorum.keys.backup.Times;
import dev.kvorum.operator.node.ChangeLogReport;
import dev.kvorum.operator.node.LoadReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The change log that fake nodes report. Until a test starts it they report none, like those of release 0.3.0. */
public final class FakeLog {

    public long intervalMs = 5_000;
    public long gaps;
    public boolean settled = true;

    /** The pods whose nodes report no log although the others do. */
    public final Set<String> oldPods = new TreeSet<>();

    /** How far the nodes' clock is ahead of the operator's. */
    public Duration skew = Duration.ZERO;

    InstantSource clock = InstantSource.fixed(Instant.EPOCH);

    private @Nullable String state;
    private LoadReport.@Nullable Cause problem;
    private @Nullable Instant from;
    private @Nullable Instant lastPoint;
    private boolean moves;

    /** From now on there is a point in each interval. */
    public void archive() {
        from = from == null ? now() : from;
        state = "archiving";
        problem = null;
        moves = true;
    }

    /** From now on there is no new point. */
    public void halt(String in, @Nullable String code) {
        lastPoint = newest();
        moves = false;
        state = in;
        problem = code == null ? null : new LoadReport.Cause(code, "it says " + code);
        if (in.equals("gap")) {
            gaps++;
            from = null;
        }
    }

    public @Nullable Instant newest() {
        return moves && from != null
                ? from.plusMillis(Duration.between(from, now()).toMillis() / intervalMs * intervalMs)
                : lastPoint;
    }

    @Nullable
    ChangeLogReport report() {
        Instant point = newest();
        return state == null
                ? null
                : new ChangeLogReport(
                        state,
                        intervalMs,
                        point == null ? null : Times.format(point),
                        point == null ? null : Duration.between(point, now()).toMillis(),
                        from == null ? null : Times.format(from),
                        gaps,
                        problem,
                        settled);
    }

    private Instant now() {
        return clock.instant().plus(skew);
    }
}
