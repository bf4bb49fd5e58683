package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.StageTrap.Role;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Kills nodes and the operator under load while a resize moves shards between nodes, in each stage of such a move.
 * Prints a table of the faults and of what clients noticed.
 */
@Needs({Ability.SIX_NODES, Ability.KILL_NODE, Ability.FREEZE_NODE, Ability.KILL_OPERATOR, Ability.ZONE_AWAY})
class ScaleFaultsE2E {
    private static final List<String> STAGES = List.of("copying", "switching", "cleaning");
    private static final Filling FILLING = new Filling(10_000, 1_000);

    private final Ground ground = Grounds.shared();

    @Test
    void changeGoesOnAfterEveryKill() throws Exception {
        try (ScaledCluster cluster = new ScaledCluster(ground, "demo")) {
            underLoad(cluster, faults -> {
                faults.loseZone();
                for (String stage : STAGES) {
                    List.of(Role.SOURCE, Role.TARGET, Role.LEADER).forEach(role -> faults.killNode(stage, role));
                    faults.killOperator(stage);
                }
                faults.finish();
                cluster.restore();
            });
        }
    }

    @Test
    void changedMindIsFollowedFromEveryStage() throws Exception {
        try (ScaledCluster cluster = ScaledCluster.small(ground, 6, 32)) {
            underLoad(cluster, faults -> STAGES.forEach(faults::changeMind));
        }
    }

    private void underLoad(ScaledCluster cluster, Consumer<ScalingFaults> faults) throws Exception {
        FILLING.write(cluster.readyDoors());
        try (Traffic traffic = new Traffic(cluster::readyDoors, "faults", 100)) {
            faults.accept(new ScalingFaults(ground, cluster, traffic));
            traffic.endUnharmed();
        }
        assertThat(FILLING.missing(cluster.readyDoors()))
                .as("filled keys that are missing")
                .isZero();
    }
}
