package dev.kvorum.sim.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.sim.plant.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MoveSearchTest {

    @ParameterizedTest
    @CsvSource({"1, 0", "0, 1"})
    @Tag("slow")
    void noOrderOfTheStepsOfAMoveLosesAWriteOrGetsStuck(int losses, int cancels) {
        MoveSearch search = MoveSearch.run(losses, cancels);
        assertThat(search.violation()).isNull();
        assertThat(search.states()).isGreaterThan(1_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"WRITE_TO_ONE_SET", "TWINS_COUNT_TWICE", "COPIED_FROM_ANY_ONE", "CLEANED_WITHOUT_BARRIER"})
    @Tag("patched")
    void plantedBugsAreFound(String bug) {
        Object violation = Mutant.of("ring." + bug).call(MoveSearchTest.class.getName(), "violation");
        assertThat(violation).asString().containsAnyOf("I5: ", "ring: ");
    }

    static String violation() {
        return String.valueOf(MoveSearch.run(0, 0).violation());
    }
}
