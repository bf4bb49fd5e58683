package dev.kvorum.server.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.stream.Turns.Turn;
import org.junit.jupiter.api.Test;

class TurnsTest {

    private final Turns turns = new Turns();
    private final Turn first = turns.ask();
    private final Turn second = turns.ask();
    private final Turn third = turns.ask();

    @Test
    void anEndedTurnGoesToTheNextInOrder() {
        assertThat(second.begun).isNotDone();
        first.close();

        assertThat(second.begun).isDone();
        assertThat(third.begun).isNotDone();
    }

    @Test
    void aPlaceThatIsGivenUpFreesNoTurn() {
        second.close();
        assertThat(third.begun).isNotDone();

        first.close();
        assertThat(third.begun).isDone();
    }

    @Test
    void aHigherLimitHoldsAtOnceAndALowerOneAsTurnsEnd() {
        turns.resize(2);
        assertThat(second.begun).isDone();

        turns.resize(1);
        first.close();
        assertThat(third.begun).isNotDone();
        assertThat(turns.running()).isOne();
    }
}
