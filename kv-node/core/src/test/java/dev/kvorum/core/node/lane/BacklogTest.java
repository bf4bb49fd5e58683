package dev.kvorum.core.node.lane;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BacklogTest {

    private static final int TICK_MS = 10;

    private final Backlog backlog = new Backlog();
    private long nowMs = 1_000_000;

    @Test
    void nothingWaitsWhileTheLoopTurns() {
        tick(5);
        nowMs += Backlog.LEAST_MS - 1;

        assertThat(backlog.mayHaveWaitedMs(nowMs)).isZero();
        tick(1);
        assertThat(backlog.mayHaveWaitedMs(nowMs)).isZero();
    }

    /**
     * After a pause, an event loop reads its sockets before it runs its timers. So the pause must be noticed even
     * before the next timer tick.
     */
    @Test
    void requestsThatAreReadAfterAPauseMayHaveWaitedForAllOfIt() {
        tick(5);
        nowMs += 30_000;

        assertThat(backlog.mayHaveWaitedMs(nowMs)).isEqualTo(30_000);
        tick(Backlog.TICKS);
        assertThat(backlog.mayHaveWaitedMs(nowMs)).isGreaterThanOrEqualTo(30_000);
        tick(1);
        assertThat(backlog.mayHaveWaitedMs(nowMs)).isZero();
    }

    @Test
    void pausesThatFollowEachOtherAddUp() {
        tick(5);
        nowMs += 1_500;
        tick(1);
        nowMs += 1_500;
        tick(1);

        assertThat(backlog.mayHaveWaitedMs(nowMs)).isGreaterThanOrEqualTo(3_000);
    }

    /** An event loop may start long after it was created. The time before its first tick must not count as a pause. */
    @Test
    void aStartIsNoPause() {
        assertThat(backlog.mayHaveWaitedMs(nowMs)).isZero();
        tick(1);
        assertThat(backlog.mayHaveWaitedMs(nowMs)).isZero();
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            backlog.tick(nowMs);
            nowMs += TICK_MS;
        }
        nowMs -= TICK_MS;
    }
}
