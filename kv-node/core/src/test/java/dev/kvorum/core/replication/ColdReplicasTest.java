package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.ring.Feature;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColdReplicasTest {

    private final OneOfThree node = new OneOfThree();

    @Test
    void restartedNodeTellsItsPeersEachStep() {
        node.features.add(Feature.SLOW_START);
        assertThat(pacesAfterRestart())
                .startsWith(Pace.WARMING_UP, Pace.ONE_EIGHTH, Pace.TWO_EIGHTHS)
                .endsWith(Pace.SEVEN_EIGHTHS, Pace.STEADY)
                .hasSize(9);
    }

    @Test
    void belowTheFeatureLevelItSaysOnlyWhatOlderNodesKnow() {
        assertThat(pacesAfterRestart()).containsExactly(Pace.WARMING_UP, Pace.STEADY);
    }

    private List<Pace> pacesAfterRestart() {
        node.peers = Pace.WARM;
        node.restart(RepairLimits.STANDARD);
        node.meetPeers();
        node.run(3_000);
        return node.sent(Probe.class).stream()
                .filter(sent -> sent.to().equals(id(1)))
                .map(sent -> sent.message().pace())
                .distinct()
                .toList();
    }
}
