package dev.kvorum.server.node;

import static dev.kvorum.server.node.CopyingCluster.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Note;
import dev.kvorum.server.node.CopyingCluster.Reason;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills the source and the target of a copy with SIGKILL, each at each step. A step is known by a line of the target's
 * log, so the kill comes about a millisecond after the step has begun. By default one move is tested. The system
 * property {@code kvorum.copies} lists other rounds, such as {@code REBUILD,MOVE,REBUILD}.
 */
class KilledCopiesIT {

    /** Slow enough that shards are left for the last kill. */
    private static final int BYTES_PER_SECOND = 1 << 20;

    /** Staging, streaming, before the ingestion, after it, in the replay, and before the report. */
    private static final List<String> STEPS = List.of(
            "has its thread",
            "has written a chunk",
            "hears Pulled",
            "hears Ingested",
            "reads notes of kind " + Note.STAGED,
            "is to be reported");

    static List<Reason> rounds() {
        return Stream.of(System.getProperty("kvorum.copies", "MOVE").split(",", -1))
                .map(Reason::valueOf)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("rounds")
    void nothingAcknowledgedIsLost(Reason reason, @TempDir Path directory) throws Exception {
        try (CopyingCluster cluster = new CopyingCluster(directory, reason, BYTES_PER_SECOND)) {
            LoopbackNodes nodes = cluster.nodes;
            cluster.beginCopies();
            nodes.stop(cluster.target);
            nodes.stop(SOURCE);
            try (ChildNode source = new ChildNode(directory, nodes.environment(SOURCE));
                    ChildNode target = new ChildNode(directory, nodes.environment(cluster.target))) {
                killAtEachStep(cluster, source, target);
                cluster.awaitCopies();
                assertThat(source.errors).isEmpty();
                assertThat(target.errors).isEmpty();
            }
            nodes.startAgain(SOURCE);
            nodes.startAgain(cluster.target);
            cluster.assertTargetIsWhole();
        }
    }

    private static void killAtEachStep(CopyingCluster cluster, ChildNode source, ChildNode target) throws Exception {
        for (String step : STEPS) {
            for (ChildNode victim : List.of(source, target)) {
                await(cluster, "the source is asked", source.logs("hears Asked"));
                await(cluster, "the target logs: " + step, target.logs(step).thenRun(victim::kill));
                victim.startAgain();
            }
        }
    }

    private static void await(CopyingCluster cluster, String what, CompletableFuture<Void> event) {
        LoopbackNodes.awaitTrue(what, () -> {
            cluster.checkNewShards();
            return event.isDone();
        });
    }
}
