package dev.kvorum.core.node.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WaitingReadTest {

    private static final ClientReply VALUE = new ClientReply.Value(KvObject.ABSENT, 0, Achieved.NOTHING);

    private final List<Consumer<ClientReply>> submitted = new ArrayList<>();
    private final List<ClientReply> replies = new ArrayList<>();
    private long arrivals;

    @Test
    void onlyReadsOfTheSameLevelThatCameBeforeTheFirstBeganGetItsReply() {
        WaitingRead first = behind(null, 2);
        first.begin(KeyOrder.Former.ANSWERED);
        WaitingRead second = behind(first, 2);
        WaitingRead stronger = behind(second, 3);
        arrivals++;
        WaitingRead late = behind(second, 2);
        submitted.removeFirst().accept(VALUE);

        second.begin(KeyOrder.Former.ANSWERED);
        assertThat(submitted).isEmpty();
        stronger.begin(KeyOrder.Former.ANSWERED);
        late.begin(KeyOrder.Former.ANSWERED);
        assertThat(submitted).hasSize(2);
        assertThat(replies).containsExactly(VALUE, VALUE);
    }

    private WaitingRead behind(@Nullable WaitingRead before, int replicas) {
        var request = SampleRequests.of(new Key(0, new byte[1]), new Operation.Read(), replicas, 2)
                .withTimeoutMs(900);
        return new WaitingRead(request, replies::add, before, sink -> former -> submitted.add(sink), () -> arrivals);
    }
}
