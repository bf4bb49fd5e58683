package dev.kvorum.core.leader;

import static dev.kvorum.core.leader.ThreeLanes.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.request.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A home of a quorum bucket resigns while the other replicas hold its write, because they lack its ring. */
class ResignationTest {
    @Test
    void resignationDoesNotOvertakeAWriteThatWaitsForANewerRing() {
        var nodes = new ThreeLanes(ThreeLanes.QUORUM);
        nodes.reply(nodes.submit(0, KEY, new Operation.Add(1)));
        // The first copies are dropped, as by a full link. The new epoch makes the home send the write again.
        nodes.lost = sent -> sent.message() instanceof HashedWrite;
        long first = nodes.submit(0, KEY, new Operation.Add(1));
        nodes.run(10);
        nodes.lost = sent -> false;
        nodes.tell(0, ThreeLanes.ring(ThreeLanes.QUORUM, 2, 0));
        nodes.tell(0, new ReplicationInput.StandingChanged(Standing.DRAINING));
        nodes.run(10);
        long second = nodes.submit(1, KEY, new Operation.Add(1));
        nodes.run(100);
        nodes.renewEpochs(0);
        assertThat(List.of(first, second)).extracting(nodes::number).containsExactlyInAnyOrder(2L, 3L);
    }
}
