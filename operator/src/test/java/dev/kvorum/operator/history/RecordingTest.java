package dev.kvorum.operator.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.fake.Ground;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a running operator records for the console. */
@Tag("slow")
class RecordingTest {
    private final Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void growthIsRecordedWithItsCause() {
        ground.autoscale("Auto", 6);
        ground.serve(480, 90);

        assertThat(rows("nodes", "wanted", "reason", "ops", "opsTarget"))
                .containsSubsequence("3 6 OpsHigh 480.0 100", "6 6 Steady 480.0 100");
        assertThat(rows("untilMs")).last().isIn("0", "-1000");
    }

    @Test
    void theLoadIsRecordedWhileAutoscalingIsOffAndNothingIsWritten() {
        ground.api.takeWrites();

        assertThat(ground.serve(480, 60)).isZero();

        assertThat(rows("nodes", "wanted", "reason", "ops")).hasSize(6).containsOnly("3 3 null 480.0");
        assertThat(ground.api.takeWrites()).isEmpty();
    }

    @Test
    void theHistoryOutlastsChangesOfTheModeButTheLookBackDoesNot() {
        ground.autoscale("Auto", 6);
        ground.serve(480, 90);
        ground.change("replicas: 6");
        ground.autoscale("Off", 6);
        ground.serve(30, 90);
        ground.autoscale("Auto", 6);
        ground.serve(30, 15);

        assertThat(rows("nodes", "reason", "ops"))
                .containsSubsequence("6 Steady 480.0", "6 null 30.0", "6 Steady 30.0")
                .noneMatch(row -> row.contains("LoadLow"));
    }

    @Test
    void silentNodesAreCountedAndOldFiguresAreNotRepeated() {
        ground.autoscale("Auto", 6);
        ground.serve(90, 30);
        ground.end("demo-zone-a-0", "demo-zone-b-0");
        ground.runUntilIdle().sample(30);

        assertThat(rows("nodes", "silent", "ops")).contains("3 0 90.0").last().isEqualTo("3 2 null");
    }

    @Test
    void aNodeThatHasJustMissedASampleIsNotSilentAndLeavesNoGap() {
        ground.autoscale("Auto", 6);
        ground.serve(90, 30);
        ground.nodes.links.hide(ground.address("demo-zone-c-0"));
        ground.runUntilIdle().sample(60);

        assertThat(rows("silent", "ops")).containsOnly("0 90.0", "1 60.0");
    }

    private List<String> rows(String... names) {
        JsonNode history = ground.history();
        List<String> columns =
                history.path("columns").valueStream().map(JsonNode::asText).toList();
        return history.path("rows")
                .valueStream()
                .map(row -> Stream.of(names)
                        .map(name -> row.path(columns.indexOf(name)).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }
}
