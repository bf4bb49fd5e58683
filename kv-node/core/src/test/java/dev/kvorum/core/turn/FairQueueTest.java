package dev.kvorum.core.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FairQueueTest {

    private final FairQueue<String> queue = new FairQueue<>();

    @Test
    void pipelineKeepsItsOrderAndLetsOtherConnectionsIn() {
        IntStream.range(0, 300).forEach(each -> queue.add(List.of("EVAL", 1), "script" + each));
        assertThat(run(2)).containsExactly("script0", "script1");
        queue.add(List.of("EVAL", 2), "script of another");
        assertThat(run(2)).containsExactly("script of another", "script2");
        run(297);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void cheapCommandsDoNotWaitForHundredsOfConnectionsWithACostlyOne() {
        IntStream.range(0, 300).forEach(each -> queue.add(List.of("EVAL", each), "script"));
        IntStream.range(0, 50).forEach(each -> queue.add(List.of("HGET", each), "field"));
        assertThat(run(51)).containsOnlyOnce("script");
    }

    @Test
    void newConnectionsDoNotStarveAPipeline() {
        IntStream.range(0, 100).forEach(_ -> queue.add(List.of(-1), "script of the pipeline"));
        List<String> ran = new ArrayList<>();
        for (int connection = 0; connection < 100; connection++) {
            if (connection == 0 || ran.getLast().equals("script")) {
                queue.add(List.of(connection), "script");
            }
            ran.addAll(run(1));
        }
        assertThat(Collections.frequency(ran, "script")).isBetween(40, 60);
    }

    private List<String> run(int tasks) {
        List<String> ran = new ArrayList<>();
        while (ran.size() < tasks) {
            queue.runNext(task -> {
                ran.add(task);
                return task.startsWith("script") ? 1_000 : 1;
            });
        }
        return ran;
    }
}
