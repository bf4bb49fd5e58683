package dev.kvorum.core.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NextEndsPropertyTest {

    /** With a spread of 1, more keys end at once than it keeps. */
    @ParameterizedTest
    @ValueSource(ints = {1, 50, 5_000, 20_000})
    void itKnowsHowManyKeysHaveEndedUntilItSaysOtherwise(int spreadMs) {
        var random = new SplittableRandom(spreadMs);
        var ends = new NextEnds();
        List<Long> keys = new ArrayList<>();
        long nowMs = 1_000;
        int exactTimes = 0;
        for (; ends.reach(nowMs); nowMs++, exactTimes++) {
            long passedMs = nowMs;
            assertThat(ends.ended())
                    .isEqualTo(keys.stream().filter(endMs -> endMs <= passedMs).count());
            for (int writes = nowMs == 1_000 ? 3_000 : 3; writes > 0; writes--) {
                if (!keys.isEmpty() && random.nextInt(3) == 0) {
                    ends.count(keys.remove(random.nextInt(keys.size())), -1, keys.size());
                }
                keys.add(nowMs + 10 + random.nextInt(spreadMs));
                ends.count(keys.getLast(), 1, keys.size());
            }
        }

        assertThat(exactTimes).isGreaterThanOrEqualTo(10 + spreadMs / 10);
    }
}
