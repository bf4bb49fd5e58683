package dev.kvorum.core.node.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client goes on writing behind a refused write. Its library would repeat what the close leaves unanswered. */
class EndlessPipelineTest {

    private static final long LIMIT_US = 2_500_000;

    private final RefusingServer server = new RefusingServer();

    @ParameterizedTest
    @ValueSource(ints = {3_000, 10_000, 10_300, 45_000})
    void aSteadyClientHasAllErrorsBeforeItSendsAgain(int gapUs) {
        int sent = sendUntilClosed(server, _ -> gapUs);

        assertThat(server.replies()).isEqualTo(sent);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 500, 1_000, 1_700, 10_000})
    void commandsThatAreSentTogetherAreAnsweredTogetherOrNotAtAll(int gapUs) {
        for (int stallUs = 0; stallUs < 40_000; stallUs += 370) {
            var server = new RefusingServer();
            int firstGapUs = gapUs + stallUs;

            sendUntilClosed(server, sent -> sent % 2 == 1 ? 40 : sent == 2 ? firstGapUs : gapUs);

            assertThat(server.replies()).as("after a stall of %d µs", stallUs).isEven();
        }
    }

    @Test
    void aSlowNodeAnswersTheRestOfAPipelineWhoseFirstErrorHasLeft() {
        server.receiveWrite();
        server.receiveWrite();
        server.connection().onCloseOverdue();
        server.passTime(10_000);

        server.receiveWrite();
        server.passTime(LIMIT_US);

        assertThat(server.replies()).isEqualTo(3);
        assertThat(server.hasEnded()).isTrue();
    }

    @Test
    void aStoppingNodeLeavesTheClientASecondToReadItsLastErrors() {
        server.receiveWrite();
        server.receiveWrite();
        server.connection().onCloseOverdue();
        server.connection().stop();

        server.passTime(900_000);
        assertThat(server.hasFailedUnanswered()).isTrue();
        assertThat(server.connection().isSendingReplies(10_000)).isTrue();

        server.passTime(100_000);
        assertThat(server.connection().isSendingReplies(10_000)).isFalse();
    }

    /** Returns the number of commands sent. */
    private static int sendUntilClosed(RefusingServer server, IntToLongFunction gapUsAfter) {
        int sent = 0;
        while (!server.hasEnded()) {
            assertThat(server.nowNs() / 1_000).as("the time until the close").isLessThan(LIMIT_US);
            server.receiveWrite();
            server.passTime(gapUsAfter.applyAsLong(++sent));
        }
        assertThat(server.submitted()).as("the writes that reached the store").isOne();
        assertThat(server.hasFailedUnanswered()).isTrue();
        return sent;
    }
}
