package dev.kvorum.server.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.node.backup.JobConfig;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.LoopStalls;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Presence;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class WriteLeaseTest {
    private static final ClientRequest WRITE = new ClientRequest(
            new Key(0, new byte[1]),
            new Operation.Delete(Condition.NONE),
            new Levels(2, 2, Durability.FSYNC, 1),
            null,
            0,
            JobConfig.WRITE_TIMEOUT_MS);

    private final List<ClientRequest> sent = new ArrayList<>();
    private final LoopStalls stalls = new LoopStalls();
    private long nowMs = 1_000;
    private int questions;
    private boolean isRunning = true;
    private final WriteLease lease = new WriteLease((request, _) -> sent.add(request), stalls, () -> nowMs, () -> {
        questions++;
        return isRunning;
    });

    @Test
    void aNodeThatWasFrozenAsksBeforeItWritesAgain() {
        lease.submit(WRITE, _ -> {});
        lease.submit(WRITE, _ -> {});
        assertThat(questions).isOne();

        nowMs += JobConfig.WRITE_LEASE_MS;
        isRunning = false;

        assertThatThrownBy(() -> lease.submit(WRITE, _ -> {})).isInstanceOf(BackupFailure.class);
        assertThat(sent).hasSize(2);
    }

    @Test
    void onlyAWriteThatWasQueuedDuringTheStallIsDropped() {
        stalls.onTick(nowMs);
        lease.submit(WRITE, _ -> {});
        nowMs += 30_000;
        for (int tick = 0; tick < 3; tick++) {
            stalls.onTick(nowMs++);
        }
        lease.submit(WRITE, _ -> {});

        assertThat(sent)
                .extracting(
                        request -> Objects.requireNonNull(request.presence()).state(nowMs))
                .containsExactly(Presence.State.GONE, Presence.State.PRESENT);
    }
}
