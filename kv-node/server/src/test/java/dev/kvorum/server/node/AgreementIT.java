package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the look-ups of real nodes that agree by slot hash. */
class AgreementIT {

    private static final int KEYS = 4_000;

    /** A node that pauses leaves its shards to others for a moment, so some requests may take the long way. */
    private static final int SLACK = KEYS / 2;

    private static final String LOOK_UPS = "kvorum_storage_object_cache_(hits|misses)_total";
    private static final String TAKE_OVER_READS = "kvorum_replica_events_total\\{event=\"take_over_read\"}";

    @Test
    void requestForAnUncachedKeyTakesOneLookUpInTheWholeCluster(@TempDir Path directory) throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory)) {
            RepairIT.found(nodes);
            requireOneLookUpEach(nodes, key -> List.of("SET", key, "new"), "+OK");

            restartAll(nodes);
            requireOneLookUpEach(nodes, key -> List.of("EXISTS", key), ":1");

            restartAll(nodes);
            requireOneLookUpEach(nodes, key -> List.of("SET", key, "again"), "+OK");
        }
    }

    private static void restartAll(LoopbackNodes nodes) throws Exception {
        for (int node = 0; node < 3; node++) {
            nodes.restart(node);
        }
        nodes.awaitFirstHomes();
    }

    private static void requireOneLookUpEach(LoopbackNodes nodes, Function<String, List<String>> command, String answer)
            throws IOException {
        long lookUps = sum(nodes, LOOK_UPS);
        long takeOverReads = sum(nodes, TAKE_OVER_READS);
        try (RedisTalk talk = new RedisTalk(nodes.host(0), 6379)) {
            for (int first = 0; first < KEYS; first += 50) {
                assertThat(talk.ask(IntStream.range(first, first + 50)
                                .mapToObj(key -> command.apply("key-" + key))
                                .toList()))
                        .containsOnly(answer);
            }
        }
        assertThat(sum(nodes, LOOK_UPS) - lookUps).isBetween((long) KEYS, (long) KEYS + SLACK);
        assertThat(sum(nodes, TAKE_OVER_READS) - takeOverReads).isLessThan(SLACK);
    }

    /** The sum over all nodes of the samples whose names match. */
    private static long sum(LoopbackNodes nodes, String name) {
        try (Administrator admin = new Administrator(nodes)) {
            return IntStream.range(0, 3)
                    .mapToObj(
                            node -> admin.send(node, "GET", ":9600/metrics", "").body())
                    .flatMap(String::lines)
                    .map(line -> line.split(" "))
                    .filter(sample -> sample[0].matches(name))
                    .mapToLong(sample -> (long) Double.parseDouble(sample[1]))
                    .sum();
        }
    }
}
