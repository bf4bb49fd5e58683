package dev.kvorum.core.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DifferencesTest {

    private static final int SLOT = 7;

    private final Differences differences = new Differences();
    private boolean delaysHotSlots;

    @Test
    void writeOnItsWayIsNeitherFetchedNorShown() {
        assertThat(fetches(1, 0)).isFalse();
        assertThat(fetches(2, 1_000)).isFalse();
        BitSet shown = new BitSet();
        differences.lasting(1_000, shown);
        assertThat(shown.isEmpty()).isTrue();
    }

    @Test
    void lastingDifferenceIsFetchedOnceAndThenTheHashIsDoubtedOnce() {
        assertThat(List.of(fetches(1, 0), fetches(1, 1_000), fetches(1, 2_000))).containsExactly(false, true, false);
        assertThat(differences.lasting(2_000, new BitSet())).isEqualTo(2_000);

        List<Integer> doubted = new ArrayList<>();
        differences.doubt(2_000, doubted::add);
        assertThat(doubted).isEmpty();
        differences.doubt(1_000 + Differences.DOUBT_MS, doubted::add);
        differences.doubt(2_000 + Differences.DOUBT_MS, doubted::add);
        assertThat(doubted).containsExactly(SLOT);
    }

    @Test
    void slotThatIsWrittenAllTheTimeIsFetchedLessAndLessOften() {
        List<Integer> seconds = new ArrayList<>();
        for (int second = 0; second < 200; second++) {
            if (fetches(second + 1, second * 1_000L)) {
                seconds.add(second);
            }
        }
        assertThat(seconds).containsExactly(10, 30, 70, 150);
    }

    @Test
    void hotSlotIsDelayedOnlyUntilItsDifferenceLastsOrForTenMinutes() {
        delaysHotSlots = true;

        assertThat(List.of(fetches(1, 0), fetches(2, 60_000), fetches(2, 61_000)))
                .containsExactly(false, false, true);
        assertThat(List.of(fetches(3, 660_999), fetches(4, 661_000))).containsExactly(false, true);
    }

    private boolean fetches(long xor, long nowMs) {
        differences.onCompared(new TreeMap<>(Map.of(SLOT, xor)), nowMs);
        boolean isDue = differences.due(nowMs, delaysHotSlots).get(SLOT);
        if (isDue) {
            differences.onFetched(SLOT, nowMs);
        }
        return isDue;
    }
}
