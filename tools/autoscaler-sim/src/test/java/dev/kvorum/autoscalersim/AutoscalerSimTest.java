package dev.kvorum.autoscalersim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.kvorum.operator.autoscale.NodeLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AutoscalerSimTest {

    /** The default of {@code scaleUp.stabilizationSeconds}, and two samples. */
    private static final int USUAL_SECONDS = 80;

    @Test
    @Tag("slow")
    void autoscalerMeetsTheGoalsOnEveryKindOfTrace() {
        Table table = new Table();
        for (Kind kind : Kind.values()) {
            for (int seed = 1; seed <= 4; seed++) {
                table.add(Trial.of(new Trace(kind, seed)));
            }
        }
        assertThat(table.goals()).as("./kvorum sim autoscaler --seeds 4").allMatch(Table.Goal::met);
    }

    @Test
    void scalerThatSwingsBeyondTheLimitsMissesEveryGoal() {
        Table table = new Table();
        for (Trace trace : List.of(new Trace(Kind.RAMP, 1), new Trace(Kind.FAILURE, 1))) {
            Course swinging = Course.of(trace, sample -> sample.atMs() / 900_000 % 2 == 0 ? 3 : 60);
            table.add(new Trial(trace, swinging, swinging, Course.ofOracle(trace)));
        }
        assertThat(table.goals()).hasSize(5).noneMatch(Table.Goal::met);
    }

    @Test
    @Tag("slow")
    void whileANodeIsDownItGrowsWithinTheUsualTimeAndNeverShrinks() {
        int grown = 0;
        int downAtLowLoad = 0;
        for (int seed = 1; seed <= 14; seed++) {
            Trace trace = new Trace(Kind.FAILURE, seed);
            Course course = Trial.of(trace).autoscaler();
            int unansweredSeconds = 0;
            for (int tick = 1; tick < trace.ticks(); tick++) {
                if (trace.isDown(tick)) {
                    int change = course.ordered()[tick] - course.ordered()[tick - 1];
                    assertThat(change).as(trace.name()).isNotNegative();
                    grown += Integer.signum(change);
                    downAtLowLoad += trace.demand(tick) < course.serving()[tick] / 2.0 ? 1 : 0;
                    unansweredSeconds = isUnanswered(trace, course, tick) ? unansweredSeconds + Trace.TICK_SECONDS : 0;
                    assertThat(unansweredSeconds).as(trace.name()).isLessThanOrEqualTo(USUAL_SECONDS);
                }
            }
        }
        assertThat(grown).isGreaterThan(14);
        assertThat(downAtLowLoad).isPositive();
    }

    /** Whether the nodes are above their target, none is on its way, and more are allowed. */
    private static boolean isUnanswered(Trace trace, Course course, int tick) {
        return trace.demand(tick) > course.serving()[tick]
                && course.paid()[tick] == course.serving()[tick] + 1
                && course.ordered()[tick] < Trace.MAX;
    }

    @Test
    void saturatedNodesMoveShardsSlowlyAndRefuseMoreMeanwhile() {
        Trace trace = new Trace(Kind.STEP, 2);
        int idleSeconds = secondsToGrow(trace, 0, new ArrayList<>());
        var served = new ArrayList<Double>();
        int busySeconds = secondsToGrow(trace, 2 * Trace.TICKS_PER_HOUR, served);

        double moveSeconds = trace.moveSeconds(0, 3, 6);
        assertThat((double) busySeconds - idleSeconds)
                .isCloseTo((Cluster.SATURATED_MOVE_SLOWDOWN - 1) * moveSeconds, within(1.0 * Trace.TICK_SECONDS));
        assertThat(Collections.min(served) * Cluster.SECONDS_PER_REQUEST)
                .isCloseTo(Cluster.SATURATED_CLIENT_SHARE, within(0.01));
    }

    /** Grows from three nodes to six, and notes what each serves a second meanwhile. */
    private static int secondsToGrow(Trace trace, int fromTick, List<Double> served) {
        Cluster cluster = new Cluster(trace);
        cluster.order(0, 3);
        while (cluster.paid() > 3) {
            cluster.advance(0);
        }
        cluster.order(fromTick, 6);
        while (cluster.serving() < 6) {
            NodeLoad node =
                    cluster.advance(fromTick).nodes().values().iterator().next();
            served.add(node.ops() - node.unserved());
        }
        return served.size() * Trace.TICK_SECONDS;
    }

    @Test
    void recordingsAreDrawnAsOnePanelEach(@TempDir Path directory) throws IOException {
        String head = "title\nsecond,demand,served,target,serving,ready,down\n";
        Path file = Files.writeString(directory.resolve("run.csv"), head + "0,4,2,6,2,4,true\n60,4,4,6,6,6,false\n");
        Path image = directory.resolve("run.png");
        Recording.plot(List.of(file, file)).write(image);
        assertThat(ImageIO.read(image.toFile()).getHeight()).isEqualTo(560);

        Files.writeString(file, head + "0,4\n60,4\n");
        assertThatThrownBy(() -> Recording.plot(List.of(file))).hasMessageContaining("'0,4' does not have the columns");
    }

    @Test
    void hotShardGetsNodesOnlyFromTheHpa() {
        Trial trial = Trial.of(new Trace(Kind.HOT_SHARD, 1));
        assertThat(trial.score(trial.autoscaler()).changes()).isZero();
        assertThat(trial.score(trial.hpa()).changes()).isPositive();
    }

    @Test
    void slowTracesGrowByLessThanARoundWhileOneIsAdded() {
        Stream.of(Kind.values()).filter(Kind::growsSlowly).forEach(kind -> {
            for (int seed = 1; seed <= 14; seed++) {
                Trace trace = new Trace(kind, seed);
                for (int tick = 0; tick < trace.ticks(); tick += 60) {
                    int size = Trace.sizeFor(trace.demand(tick));
                    int later = tick + trace.resizeTicks(tick, size, size + Trace.ROUND);
                    assertThat(trace.demand(later) - trace.demand(tick)).isLessThan(Trace.ROUND);
                }
            }
        });
    }

    @Test
    void badOptionsAreRefusedByName() {
        assertThatThrownBy(() -> Options.parse("--seeds", "0")).hasMessageContaining("--seeds needs a number");
        assertThatThrownBy(() -> Options.parse("--out")).hasMessageContaining("--out needs a directory");
        assertThatThrownBy(() -> Options.parse("--fast")).hasMessageContaining("'--fast'");
    }
}
