package dev.kvorum.autoscalersim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AutoscalerSimTest {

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
        Trace trace = new Trace(Kind.RAMP, 1);
        Course swinging = Course.of(trace, sample -> sample.atMs() / 1_800_000 % 2 == 0 ? 3 : 60);
        Table table = new Table();
        table.add(new Trial(trace, swinging, swinging, Course.ofOracle(trace)));
        assertThat(table.goals()).hasSize(4).noneMatch(Table.Goal::met);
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
