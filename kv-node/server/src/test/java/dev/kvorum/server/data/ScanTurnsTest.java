package dev.kvorum.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ScanTurnsTest {

    private final Queue<Runnable> rests = new ArrayDeque<>();
    private final ScanTurns turns = new ScanTurns(() -> true, rests::add);
    private int started;

    @Test
    void aSmallPagePassesItsTurnAtOnceAndALargeOneWaitsForTheLinksButNotForEver() {
        for (int scan = 0; scan < 5; scan++) {
            turns.add(() -> started++);
        }
        assertThat(started).isEqualTo(2);
        turns.onEnded(1 << 20);
        assertThat(started).isEqualTo(3);

        turns.onEnded(4 << 20);
        rests.remove().run();
        assertThat(started).isEqualTo(3);
        while (!rests.isEmpty()) {
            rests.remove().run();
        }
        assertThat(started).isEqualTo(4);
    }
}
