package dev.kvorum.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.request.Explanation;
import dev.kvorum.core.request.Explanation.Source;
import dev.kvorum.core.request.Explanation.Times;
import dev.kvorum.core.request.Operation;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ExplainedTimesTest {

    private final OneOfThree node = new OneOfThree();

    @Test
    void eachWaitIsCountedOnceForItsCause() {
        node.runUntilIdle();
        node.readsWait = true;
        node.storesWait = true;
        long request = append();
        node.pass(3);
        node.finishOne();
        node.pass(5);
        node.finishOne();
        node.pass(7);
        node.acknowledgeWrites();
        assertThat(explanation(request).times()).isEqualTo(new Times(5_000, 3_000, 7_000, 0));
        assertThat(explanation(request).source()).isEqualTo(Source.DISK);
    }

    @Test
    void aWriteBehindAnotherWaitsInTheQueueAndSharesItsMessages() {
        node.runUntilIdle();
        node.readsWait = true;
        node.put("earlier", null);
        long request = append();
        node.pass(4);
        node.finishOne();
        node.acknowledgeWrites();
        assertThat(explanation(request).times()).isEqualTo(new Times(0, 0, 0, 4_000));
        assertThat(explanation(request).source()).isEqualTo(Source.MEMORY);
        assertThat(explanation(request).asked())
                .extracting(Explanation.Asked::node)
                .containsExactly("n0", "n0", "n1", "n2");
    }

    private long append() {
        return node.ask(
                OneOfThree.request(new Operation.Append(new byte[1]), null).explained());
    }

    private Explanation explanation(long request) {
        return Objects.requireNonNull(
                Objects.requireNonNull(node.replyTo(request)).explanation());
    }
}
