package dev.kvorum.core.authority;

import static dev.kvorum.core.authority.rules.Cluster.id;
import static dev.kvorum.core.authority.rules.Cluster.start;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.node.Leftovers;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.RingTarget;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** In the former generation all shards move from node 2 to node 3. The recovered cluster knows nothing of that. */
class LeftoversTest {

    private static final Leftovers NONE = new Leftovers(List.of(), List.of());

    private final Cluster former = withFourthNode();
    private final Cluster recovered = withFourthNode();

    LeftoversTest() {
        recovered.apply(new Command.Recover(2, List.of(id(0))));
        var table = Collections.nCopies(8, List.of(id(0), id(1), id(3)));
        former.apply(new Command.ChangeRing("change", "", 0, new RingTarget(Cluster.weights(0, 1, 3), table)));
        while (former.state.history().running() != null) {
            IntStream.range(0, 4).forEach(node -> report(former, node));
        }
    }

    @Test
    void theTargetHasStraysAndTheSourceHasGapsAlsoIfASplitIsForgotten() {
        for (int shards : List.of(8, 16)) {
            former.apply(new Command.SplitShards(shards));
            assertThat(leftovers(0)).isEqualTo(NONE);
            assertThat(leftovers(2)).isEqualTo(new Leftovers(List.of(), List.of(0, 1, 2, 3, 4, 5, 6, 7)));
            assertThat(leftovers(3)).isEqualTo(new Leftovers(SlotRange.ALL.split(8), List.of()));
        }
    }

    @Test
    void aNodeThatHasServedInTheNewGenerationHasNoGaps() {
        report(recovered, 2);
        assertThat(leftovers(2)).isEqualTo(NONE);
    }

    @Test
    void straysOfAnEarlierRecoveryStayMarked() {
        var past = new Leftovers.Past(List.of(recovered.state), List.of(SlotRange.ALL));
        assertThat(Leftovers.of(id(3), past, recovered.state.ring(), recovered.state)
                        .strays())
                .hasSize(8);
    }

    private Leftovers leftovers(int node) {
        var past = new Leftovers.Past(List.of(former.state), List.of());
        return Leftovers.of(id(node), past, recovered.state.ring(), recovered.state);
    }

    private static Cluster withFourthNode() {
        Cluster cluster = Cluster.running(3);
        cluster.apply(new Command.Register(start(3, 103, 1)));
        return cluster;
    }

    private static void report(Cluster cluster, int node) {
        cluster.passBarriers(node);
        cluster.rebuilt(node, _ -> true);
    }
}
