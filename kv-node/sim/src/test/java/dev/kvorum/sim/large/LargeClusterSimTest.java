package dev.kvorum.sim.large;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LargeClusterSimTest {

    /** Twelve nodes are enough for gathered reports, and for nodes that share no shard of a lane. */
    @Test
    void sixNodesDoubleLoseAZoneAndShrinkWithoutLosingAKey() {
        List<String> report = new ArrayList<>();
        List<Phase> phases = new LargeCluster(6, 32, 1, () -> 0, report::add).run();

        assertThat(phases).hasSize(5).allSatisfy(phase -> {
            assertThat(phase.writes()).as(phase.name()).isPositive();
            assertThat(phase.failedWrites()).as(phase.name()).isLessThanOrEqualTo(phase.writes() / 50);
            assertThat(phase.costs().getFirst().messages()).as(phase.name()).isPositive();
        });
        assertThat(phases.getFirst().entries()).as("log entries at rest").isZero();
        assertThat(report.getLast()).matches("All [1-9]\\d* acknowledged keys are there.");
    }
}
