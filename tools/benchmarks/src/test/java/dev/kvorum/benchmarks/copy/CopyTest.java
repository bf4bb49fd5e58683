package dev.kvorum.benchmarks.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.benchmarks.copy.Copy.Progress;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyTest {

    @Test
    void aRebuildIsOverWhenNoReplicaIsIncomplete() {
        assertThat(Copy.rebuilt(json("{'table':[{'incomplete':[]},{'incomplete':['c']}]}")))
                .isEqualTo(new Progress(1, 2, false));
        assertThat(Copy.rebuilt(json("{'table':[{'incomplete':[]}]}"))).isEqualTo(new Progress(1, 1, true));
    }

    @Test
    void aMoveIsOverWhenItsLastSourceHasCleanedUp() {
        assertThat(Copy.moved(json("{'change':{'movesLeft':3},'moves':[]}"), 8)).isEqualTo(new Progress(5, 8, false));
        assertThat(Copy.moved(json("{'change':null,'moves':[{}]}"), 8)).isEqualTo(new Progress(8, 8, false));
        assertThat(Copy.moved(json("{'change':null,'moves':[]}"), 8)).isEqualTo(new Progress(8, 8, true));
    }

    @Test
    void aShardIsReadBackFromAllItsNewReplicasOrElseFromItsHome() {
        assertThat(Audit.readers(List.of(0, 4, 5), Copy.MOVE.targets())).containsExactly(4, 5);
        assertThat(Audit.readers(List.of(1, 2, 0), Copy.MOVE.targets())).containsExactly(1);
    }

    @Test
    void aCopyThatWasEndedGivesABoundOrNoRatio() {
        Outcome fast = outcome(10, new Progress(256, 256, true));
        Outcome ended = outcome(60, new Progress(64, 256, false));

        assertThat(fast.against(outcome(45, new Progress(256, 256, true)))).startsWith("rebuild: 4.50 times as fast");
        assertThat(fast.against(ended)).contains("at least 6.00 times", "25 % done");
        assertThat(ended.against(fast)).contains("no ratio");
    }

    @Test
    void theTimeToGiveUpIsInSecondsOrAMultiple() {
        assertThat(GiveUp.parse("300").secondsBeside(20)).isEqualTo(300);
        assertThat(GiveUp.parse("5.5x").secondsBeside(20)).isEqualTo(110);
        assertThat(GiveUp.parse("5.5x").seconds()).isInfinite();
    }

    private static Outcome outcome(double seconds, Progress progress) {
        var clients = new Outcome.Clients(1, 1, new Traffic.Counts(0, 0, 0, 0));
        return new Outcome(Copy.REBUILD, progress, new Transfer(1e9, seconds, 1_000), clients, 0);
    }

    private static JsonObject json(String text) {
        return new JsonObject(text.replace('\'', '"'));
    }
}
