package dev.kvorum.core.node.lane;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SharedReadsTest implements LaneLoop.Shell {

    private static final ClientRequest HOT = read("hot", 2);

    private final Map<Long, ClientRequest> sent = new LinkedHashMap<>();
    private final Map<Long, ClientReply> answered = new LinkedHashMap<>();
    private final SharedReads reads = new SharedReads(sent::put, this);

    /** Leaves read 2 of the hot key in flight. */
    @BeforeEach
    void heat() {
        reads.ask(0, 1, HOT);
        reads.onReply(0, 1, value(0));
        reads.ask(0, 2, HOT);
        sent.clear();
        answered.clear();
    }

    @Test
    void laterReadsShareTheNextReadAndNotTheOneInFlight() {
        reads.ask(1, 3, HOT);
        reads.ask(2, 4, HOT);
        assertThat(sent).isEmpty();
        reads.onReply(3, 2, value(1));
        assertThat(answered).containsOnlyKeys(2L);
        assertThat(sent).containsOnlyKeys(4L);
        reads.onReply(4, 4, value(2));
        assertThat(answered).containsEntry(3L, value(2)).containsEntry(4L, value(2));
        assertThat(reads.saved()).isOne();
    }

    @Test
    void otherRequestsDoNotWait() {
        reads.ask(1, 3, read("hot", 3));
        reads.ask(1, 4, HOT.explained());
        reads.ask(1, 5, HOT.withTimeoutMs(50));
        reads.ask(1, 6, new ClientRequest(HOT.key(), HOT.operation(), HOT.levels(), KvObject.ABSENT.version(), 0, 900));
        reads.ask(1, 7, new ClientRequest(HOT.key(), new Operation.Add(1), HOT.levels(), null, 0, 900));
        reads.ask(1, 8, read("cold", 2));
        assertThat(sent).hasSize(6);
    }

    @Test
    void readersGetTheTimeByWhichTheirSharedReadIsProlonged() {
        reads.ask(0, 3, HOT);
        reads.ask(1, 4, HOT);
        reads.onReply(10, 2, value(1));
        reads.prolong(4, 5_000);
        reads.onTick(6_999);
        assertThat(answered).containsOnlyKeys(2L);
        reads.onReply(6_999, 4, value(2));
        assertThat(answered).containsEntry(3L, value(2));
    }

    @Test
    void eachReaderKeepsItsOwnDeadline() {
        reads.ask(0, 3, HOT);
        reads.ask(0, 4, HOT.withTimeoutMs(200));
        reads.onReply(10, 2, value(1));
        assertThat(sent).containsEntry(3L, HOT.withTimeoutMs(1_990));
        reads.onTick(199);
        assertThat(answered).containsOnlyKeys(2L);
        reads.onTick(200);
        reads.onReply(900, 3, value(2));
        assertThat(answered.get(4L)).extracting("code").isEqualTo(ErrorCode.TIMEOUT);
        assertThat(answered).containsEntry(3L, value(2));
    }

    @Test
    void aReadThatHangsHoldsOthersUpOnlyBriefly() {
        reads.ask(1, 3, HOT);
        reads.onTick(SharedReads.PATIENCE_MS);
        assertThat(sent).containsOnlyKeys(3L);
        reads.ask(31, 4, HOT);
        reads.onReply(32, 2, value(1));
        assertThat(answered).containsOnlyKeys(2L);
        assertThat(sent).containsOnlyKeys(3L);
        reads.onReply(33, 3, value(2));
        assertThat(sent).containsOnlyKeys(3L, 4L);
    }

    private static ClientRequest read(String key, int replicas) {
        return SampleRequests.of(new Key(0, key.getBytes(UTF_8)), new Operation.Read(), replicas, 2);
    }

    private static ClientReply value(long atMs) {
        return new ClientReply.Value(KvObject.ABSENT, atMs, Achieved.NOTHING);
    }

    @Override
    public void answer(long requestId, ClientReply reply) {
        assertThat(answered.put(requestId, reply)).as("an earlier answer").isNull();
    }

    @Override
    public void perform(ReplicationEffect effect) {
        throw new AssertionError(effect);
    }

    @Override
    public void hand(int loop, LoopInput input) {
        throw new AssertionError(input);
    }
}
