package dev.kvorum.server.resp.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import org.junit.jupiter.api.Test;

/** Which commands fail behind a write that has failed. */
class ConnectionOrderTest {

    private static final int COMMAND_BYTES = 20;
    private static final long MINUTE_NS = 60_000_000_000L;

    private final ConnectionOrder order = new ConnectionOrder();

    @Test
    void aCommandThatWasReceivedBeforeTheFailureFailsHoweverLateItRuns() {
        failFirstOf(2);
        order.onParsed(COMMAND_BYTES);
        assertThat(order.isBroken(MINUTE_NS)).isTrue();

        order.onReceived(COMMAND_BYTES);
        order.onPause();
        assertThat(order.isBroken(MINUTE_NS)).isTrue();

        order.onParsed(COMMAND_BYTES);
        assertThat(order.isBroken(MINUTE_NS)).isFalse();
    }

    @Test
    void aClientThatNeverPausesCanWriteAgain() {
        failFirstOf(1);
        order.onReceived(COMMAND_BYTES);
        order.onParsed(COMMAND_BYTES);

        assertThat(order.isBroken(1)).isTrue();
        assertThat(order.isBroken(MINUTE_NS)).isFalse();
    }

    private void failFirstOf(int commands) {
        order.onReceived(commands * COMMAND_BYTES);
        order.onParsed(COMMAND_BYTES);
        order.onFailed(ClientReply.Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "down"), 0);
    }
}
