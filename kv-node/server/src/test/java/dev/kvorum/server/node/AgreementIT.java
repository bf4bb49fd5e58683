package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Counts the look-ups of real nodes that agree by slot hash. */
class AgreementIT extends OnRealNodes {

    private static final int KEYS = 4_000;

    /** A node that pauses leaves its shards to others for a moment, so some requests may take the long way. */
    private static final int SLACK = KEYS / 2;

    private static final String LOOK_UPS = "kvorum_storage_object_cache_(hits|misses)_total";
    private static final String TAKE_OVER_READS = "kvorum_replica_events_total\\{event=\"take_over_read\"}";

    @Test
    void requestForAnUncachedKeyTakesOneLookUpInTheWholeCluster() throws Exception {
        start(Map.of());
        RepairIT.found(nodes);
        requireOneLookUpEach(key -> List.of("SET", key, "new"), "+OK");

        restartAll();
        requireOneLookUpEach(key -> List.of("EXISTS", key), ":1");

        restartAll();
        requireOneLookUpEach(key -> List.of("SET", key, "again"), "+OK");
    }

    private void restartAll() throws Exception {
        for (int node = 0; node < 3; node++) {
            nodes.restart(node);
        }
        nodes.awaitFirstHomes();
    }

    private void requireOneLookUpEach(Function<String, List<String>> command, String answer) throws IOException {
        long lookUps = sum(LOOK_UPS);
        long takeOverReads = sum(TAKE_OVER_READS);
        try (RedisTalk talk = new RedisTalk(nodes.host(0), 6379)) {
            for (int first = 0; first < KEYS; first += 50) {
                assertThat(talk.ask(IntStream.range(first, first + 50)
                                .mapToObj(key -> command.apply("key-" + key))
                                .toList()))
                        .containsOnly(answer);
            }
        }
        assertThat(sum(LOOK_UPS) - lookUps).isBetween((long) KEYS, (long) KEYS + SLACK);
        assertThat(sum(TAKE_OVER_READS) - takeOverReads).isLessThan(SLACK);
    }

    /** The sum over all nodes of the samples whose names match. */
    private long sum(String name) {
        return IntStream.range(0, 3).mapToLong(node -> admin.metric(node, name)).sum();
    }
}
