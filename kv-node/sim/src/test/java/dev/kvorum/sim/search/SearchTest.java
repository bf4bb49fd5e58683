package dev.kvorum.sim.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.sim.plant.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchTest {

    private static final Bounds SMALL = new Bounds(2, 1, 0, 0, 5_000_000);

    private static Search.Result run(Bounds bounds) {
        return new Search(bounds, states -> {}).run();
    }

    @Test
    @Tag("slow")
    void everyCourseWithinOneTermAndOneCrashIsSound() {
        Search.Result result = run(SMALL);
        assertThat(result.violation()).isNull();
        assertThat(result.end()).isEqualTo(Search.End.COMPLETE);
        assertThat(result.states()).isGreaterThan(10_000);
    }

    @Test
    void theSameBoundsAlwaysMeanTheSameStates() {
        Bounds tiny = new Bounds(2, 0, 0, 0, 5_000_000);
        assertThat(run(tiny)).isEqualTo(run(tiny));
    }

    @Test
    void aSearchThatIsCutShortSaysSo() {
        Bounds cut = new Bounds(2, 1, 1, 0, 100);
        assertThat(run(cut).end()).isEqualTo(Search.End.TOO_MANY_STATES);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"VOTE_BEFORE_STORED", "ACK_BEFORE_STORED", "COUNT_SELF_BEFORE_STORED", "VOTES_FOR_STALE_LOG"})
    @Tag("patched")
    void plantedMistakesAreFound(String bug) {
        Object violation = Mutant.of("consensus." + bug).call(SearchTest.class.getName(), "violation");
        assertThat(violation).asString().contains("I11: ");
    }

    static String violation() {
        Search.Result result = run(SMALL);
        assertThat(result.end()).isEqualTo(Search.End.VIOLATION);
        return String.valueOf(result.violation());
    }
}
