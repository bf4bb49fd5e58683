package dev.kvorum.core.node.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoopRequestsTest {

    @Test
    void aProlongedRequestTimesOutThatMuchLater() {
        var request = SampleRequests.of(new Key(0, new byte[] {1}), new Operation.Add(1), 1, 1);
        var requests = new LoopRequests();
        List<Long> late = new ArrayList<>();
        requests.add(0, 1, request);
        requests.add(0, 2, request);
        requests.prolong(1, 1_000);
        requests.prolong(1, 2_000);

        requests.tick(5_000, (id, _) -> late.add(id));
        assertThat(late).containsExactly(2L);
        requests.prolong(2, 1_000);
        requests.tick(5_250, (id, _) -> late.add(id));
        assertThat(late).containsExactly(2L, 1L);
        assertThat(requests.end(2)).isFalse();
    }
}
