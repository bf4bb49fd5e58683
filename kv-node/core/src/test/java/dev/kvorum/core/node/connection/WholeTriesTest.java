package dev.kvorum.core.node.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.request.WholeCommand;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WholeTriesTest {
    private static final Failed SLOW = Failed.notApplied(ErrorCode.TIMEOUT, "a shard is slow");
    private static final Failed LAST = Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "a shard is away");

    private final RefusingServer server = new RefusingServer();
    private final List<ClientReply> replies = new ArrayList<>();

    @Test
    void aCountOutlastsASilentCoordinator() {
        submit(WholeCommand.COUNT, Failed.unknown(ErrorCode.TIMEOUT, "no answer"));
        server.passTime(10_000_000);
        server.refusal = LAST;
        server.passTime(1_000_000);

        assertThat(replies).containsExactly(LAST);
    }

    @Test
    void aClearingIsRepeatedOnlyUntilItsClientCloses() {
        submit(WholeCommand.CLEAR, SLOW);
        server.passTime(5_000_000);
        assertThat(replies).isEmpty();
        int tries = server.submitted();

        server.presence().onClosed(server.nowMs());
        server.passTime(1_000_000);

        assertThat(replies).containsExactly(SLOW);
        assertThat(server.submitted()).isEqualTo(tries);
    }

    @Test
    void aClearingThatMayHaveRunIsNotRepeated() {
        submit(WholeCommand.CLEAR, Failed.unknown(ErrorCode.TIMEOUT, "no answer"));

        assertThat(replies).hasSize(1);
    }

    @Test
    void aCountOutlastsElections() {
        server.delayMs = 2_000;
        submit(WholeCommand.COUNT, LAST);
        server.passTime(30_000_000);

        assertThat(replies).isEmpty();
    }

    @Test
    void patienceEndsWithinAMinute() {
        submit(WholeCommand.PIN, SLOW);
        server.passTime(60_000_000);

        assertThat(replies).containsExactly(SLOW);
    }

    private void submit(WholeCommand command, Failed refusal) {
        server.refusal = refusal;
        server.connection()
                .pipeline()
                .submitAlone(SampleRequests.of(command.keyIn(0), command.call(), 2, 2), replies::add);
    }
}
