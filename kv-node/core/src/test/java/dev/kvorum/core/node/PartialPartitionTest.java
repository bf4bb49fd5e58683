package dev.kvorum.core.node;

import static dev.kvorum.core.authority.rules.Cluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Node 0 leads, and gets no answer from node 1. Only node 2 is in a third zone. */
class PartialPartitionTest {

    private final AuthorityState state = Cluster.running(5).state;
    private final Configuration members = AuthorityGroup.founding(state.nodes().keySet());
    private final PartialPartition partition =
            new PartialPartition(id(0), member -> member.node().equals(id(1)) ? 0 : Long.MAX_VALUE);
    private final List<NodeId> successors = new ArrayList<>();

    @Test
    void handOversThatDoNotHelpBecomeRare() {
        partition.onAlive(new TreeSet<>(state.nodes().keySet()));

        assertThat(secondsOfHandOvers()).containsExactly(4, 11, 24, 49, 98, 147);
    }

    /** A node that is cut off alone may reach only its own zone. */
    @Test
    void eachVoterThatAnswersGetsItsTurnAfterTheThirdZone() {
        partition.onAlive(new TreeSet<>(state.nodes().keySet()));
        secondsOfHandOvers();

        assertThat(successors).containsExactly(id(2), id(3), id(4), id(2), id(3), id(4));
    }

    @Test
    void nodeThatIsDownOrSlowCausesNoHandOver() {
        assertThat(secondsOfHandOvers()).isEmpty();

        partition.onAlive(new TreeSet<>(state.nodes().keySet()));
        partition.onSlow(new TreeSet<>(List.of(id(1))));
        assertThat(secondsOfHandOvers()).isEmpty();
    }

    private List<Integer> secondsOfHandOvers() {
        List<Integer> seconds = new ArrayList<>();
        for (int second = 0; second < 150; second++) {
            var due = partition.due(second * 1_000L, members, state);
            if (due != null) {
                successors.add(due.successor().node());
                seconds.add(second);
            }
        }
        return seconds;
    }
}
