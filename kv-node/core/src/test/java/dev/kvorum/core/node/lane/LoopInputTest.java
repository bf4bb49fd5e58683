package dev.kvorum.core.node.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationInput.Submit;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.Key;
import org.junit.jupiter.api.Test;

class LoopInputTest {

    private static final ClientRequest REQUEST =
            SampleRequests.of(new Key(0, new byte[] {1}), new Operation.Add(1), 2, 2);

    @Test
    void timeInTheQueueOfABusyLoopCountsAgainstTheTimeout() {
        var handed = new LoopInput.ForLane(new Submit(1, REQUEST), 100);

        assertThat(handed.aged(600)).isEqualTo(new Submit(1, REQUEST.withTimeoutMs(1_500)));
        assertThat(handed.aged(9_000)).isEqualTo(new Submit(1, REQUEST.withTimeoutMs(0)));
    }
}
