package dev.kvorum.server.node;

import static dev.kvorum.server.node.CopyingCluster.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Note;
import dev.kvorum.server.node.CopyingCluster.Reason;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills the source and the target of a copy with SIGKILL, each at each step. A step is known by a line of the target's
 * log, so the kill comes about a millisecond after the step has begun. A move is tested at two steps and a rebuild at
 * one; with {@code GROUNDS=all} both are tested at each.
 */
class KilledCopiesIT {

    /** Slow enough that shards are left for the last kill. */
    private static final int BYTES_PER_SECOND = 512 << 10;

    /** Staging, streaming, before the ingestion, after it, in the replay, and before the report. */
    private static final List<String> STEPS = List.of(
            "has its thread",
            "has written a chunk",
            "hears Pulled",
            "hears Ingested",
            "reads notes of kind " + Note.STAGED,
            "is to be reported");

    private static final boolean IS_FULL_RUN = "all".equals(System.getenv("GROUNDS"));

    static List<String> stepsOfRebuild() {
        return IS_FULL_RUN ? STEPS : List.of("hears Ingested");
    }

    @Test
    void aMoveLosesNothingAcknowledged(@TempDir Path directory) throws Exception {
        copyWithKills(Reason.MOVE, IS_FULL_RUN ? STEPS : List.of(STEPS.get(1), STEPS.get(4)), directory);
    }

    /** While the source is down, the other replica streams all that is left. So each step needs a new rebuild. */
    @ParameterizedTest
    @MethodSource("stepsOfRebuild")
    @Tag("long")
    void aRebuildLosesNothingAcknowledged(String step, @TempDir Path directory) throws Exception {
        copyWithKills(Reason.REBUILD, List.of(step), directory);
    }

    private static void copyWithKills(Reason reason, List<String> steps, Path directory) throws Exception {
        try (CopyingCluster cluster = new CopyingCluster(directory, reason, BYTES_PER_SECOND)) {
            LoopbackNodes nodes = cluster.nodes;
            cluster.beginCopies();
            nodes.stop(cluster.target);
            nodes.stop(SOURCE);
            try (ChildNode source = new ChildNode(directory, nodes.environment(SOURCE));
                    ChildNode target = new ChildNode(directory, nodes.environment(cluster.target))) {
                killAt(steps, cluster, source, target);
                cluster.awaitCopies();
                assertThat(source.errors).isEmpty();
                assertThat(target.errors).isEmpty();
            }
            nodes.startAgain(SOURCE);
            nodes.startAgain(cluster.target);
            cluster.assertTargetIsWhole();
        }
    }

    private static void killAt(List<String> steps, CopyingCluster cluster, ChildNode source, ChildNode target)
            throws Exception {
        for (String step : steps) {
            for (ChildNode victim : List.of(target, source)) {
                try {
                    await(cluster, "the source is asked", source.logs("hears Asked"));
                    await(cluster, "the target logs: " + step, target.logs(step).thenRun(victim::kill));
                } catch (AssertionError stuck) {
                    throw new AssertionError(
                            "%s; at '%s', source %s; target %s".formatted(stuck.getMessage(), step, source, target),
                            stuck);
                }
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
