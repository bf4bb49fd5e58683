package dev.kvorum.core.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.Presence.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** For how long writes wait after a stall, while the client's host may still hold a backlog and the close. */
class PresenceTest {
    private static final int TICK_MS = 20;
    private static final int FULL_READ = 64 << 10;

    private final LoopStalls loop = new LoopStalls();
    private final Presence client = new Presence(loop, 0, () -> false);
    private long nowMs = 8_000;

    @BeforeEach
    void stall() {
        loop.onTick(0);
        loop.onTick(nowMs);
    }

    @Test
    void aCloseBehindALongBacklogIsAwaited() {
        read(FULL_READ, 500);
        assertThat(client.state(nowMs)).isEqualTo(State.IN_DOUBT);

        client.onClosed(nowMs);

        assertThat(client.state(nowMs)).isEqualTo(State.GONE);
    }

    @Test
    void silenceBehindABacklogEndsTheDoubt() {
        read(FULL_READ, 200);
        read(0, 80);

        assertThat(client.state(nowMs)).isEqualTo(State.PRESENT);
    }

    @Test
    void aLongTurnOfTheLoopIsNoSilence() {
        read(FULL_READ, 200);
        nowMs += 300;
        loop.onTick(nowMs);

        assertThat(client.state(nowMs)).isEqualTo(State.IN_DOUBT);
    }

    @Test
    void smallCommandsProlongNoDoubt() {
        read(1_000, 2 * TICK_MS);

        assertThat(client.state(nowMs)).isEqualTo(State.PRESENT);
    }

    @Test
    void anEndlessPipelineIsBelievedAfterASecond() {
        read(FULL_READ, 1_000);

        assertThat(client.state(nowMs)).isEqualTo(State.PRESENT);
    }

    @Test
    void aFurtherStallDoesNotProlongThatSecond() {
        read(FULL_READ, 200);
        nowMs += LoopStalls.MIN_MS;
        read(FULL_READ, 400);

        assertThat(client.state(nowMs)).isEqualTo(State.PRESENT);
    }

    private void read(int bytesPerTick, int forMs) {
        for (long untilMs = nowMs + forMs; nowMs < untilMs; ) {
            client.onBytes(nowMs, bytesPerTick);
            nowMs += TICK_MS;
            loop.onTick(nowMs);
        }
    }
}
