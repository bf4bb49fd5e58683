package dev.kvorum.core.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks on random histories that no durable write is lost. A write may disappear only if a client that had seen it
 * replaced it, and the same holds for the replacing write.
 */
@Tag("slow")
class HistoryPropertyTest {

    private static final long SEED = Long.getLong("kvorum.seed", 42);
    private static final int HISTORIES = 60_000;

    @Test
    void everyVanishedDotHasAKiller() {
        HistoryRules sound = new HistoryRules("as built");
        for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
            assertThat(History.violation(sound, seed)).isNull();
        }
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void plantedMistakeIsCaught(HistoryRules mistake) {
        boolean caught = false;
        for (long seed = SEED; seed < SEED + HISTORIES && !caught; seed++) {
            caught = History.violation(mistake, seed) != null;
        }
        assertThat(caught).as("%s, %d histories", mistake, HISTORIES).isTrue();
    }

    static List<HistoryRules> mistakes() {
        return BrokenRules.all();
    }
}
