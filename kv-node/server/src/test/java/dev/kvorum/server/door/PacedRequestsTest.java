package dev.kvorum.server.door;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.overload.Gate;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.server.memory.ObjectSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class PacedRequestsTest {

    private static final Key KEY = new Key(0, new byte[] {'k'});
    private static final Levels LEVELS =
            Objects.requireNonNull(new FakeNode().founded()).defaultBucket().levels();

    private final MapRequests store = new MapRequests();
    private final List<ClientReply> replies = new ArrayList<>();
    private long nowMs;
    private final PacedRequests paced = new PacedRequests(1_000_000, new ObjectSize(), () -> nowMs, store);

    @Test
    void requestsForSmallObjectsNeverWait() {
        store.hold();
        read(5_000);
        assertThat(store.held()).isEqualTo(5_000);
    }

    @Test
    void onlyAsManyReadersOfManySiblingsAreInFlightAsFit() {
        readOnceWithSiblings();
        read(20_000);
        assertThat(store.held()).isEqualTo(3);
        nowMs += 500;
        store.release();
        assertThat(replies).hasSize(20_001).allMatch(ClientReply.Value.class::isInstance);
        assertThat(Objects.requireNonNull(store.last()).timeoutMs()).isEqualTo(1_500);
    }

    @Test
    void aRequestThatHasWaitedAllItsTimeIsNotApplied() {
        readOnceWithSiblings();
        read(4);
        nowMs += 2_000;
        store.release();
        assertThat(replies)
                .filteredOn(reply -> reply instanceof ClientReply.Failed failed
                        && failed.code() == ErrorCode.TIMEOUT
                        && failed.outcome() == Outcome.NOT_APPLIED)
                .hasSize(1);
    }

    @Test
    void aProgramTakesTheRoomOfAllItsSteps() {
        readOnceWithSiblings();
        Step step = new Step(KEY, new Operation.Read());
        var program = new Operation.Program(List.of(step, step), List.of(), Operation.Program.OnUnmet.GO_ON);
        paced.submit(new ClientRequest(KEY, program, LEVELS, null, 0, 2_000), replies::add);
        read(5);
        assertThat(store.held()).isEqualTo(2);
        assertThat(Gate.bytesOf(KEY.bytes(), program)).isEqualTo(2 * Gate.REQUEST_BYTES + 3);
    }

    private void readOnceWithSiblings() {
        for (int sibling = 0; sibling < 32; sibling++) {
            store.putConcurrently(
                    KEY, new Operation.Put(Kind.BYTES, "text/plain", new byte[10_000], Expiry.NEVER, Condition.NONE));
        }
        read(1);
        store.hold();
    }

    private void read(int times) {
        for (int i = 0; i < times; i++) {
            paced.submit(new ClientRequest(KEY, new Operation.Read(), LEVELS, null, 0, 2_000), replies::add);
        }
    }
}
