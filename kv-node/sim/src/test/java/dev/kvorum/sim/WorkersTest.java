package dev.kvorum.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.sim.course.PointTally;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class WorkersTest {

    private final Semaphore ended = new Semaphore(0);

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void verdictsComeInTheOrderOfTheSeedsThoughLaterSeedsEndFirst() {
        List<Long> reported = new ArrayList<>();
        new Workers(2).run(LongStream.range(0, 100).iterator(), this::run, verdict -> reported.add(verdict.seed()));
        assertThat(reported).isEqualTo(LongStream.range(0, 100).boxed().toList());
    }

    /** Seed 0 lasts until ten others have run. */
    private Verdict run(long seed) {
        ended.acquireUninterruptibly(seed == 0 ? 10 : 0);
        ended.release();
        return new Verdict(seed, null, 0, 0, 0, 0, 0, PointTally.NONE, List.of());
    }
}
