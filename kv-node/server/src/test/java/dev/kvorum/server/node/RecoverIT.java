package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.server.control.FirstReleaseIT;
import dev.kvorum.server.door.ClusterControl.Recovery;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a recovery by force after the authority has lost its majority. Three of five voters stop, an administrator
 * rebuilds it from the other two, and then the three return.
 */
class RecoverIT {

    private static final List<Integer> GONE = List.of(2, 3, 4);
    private static final int KEYS = 100;

    @TempDir
    Path directory;

    @Test
    void twoOfFiveVotersBecomeANewGenerationAndTheOthersAreFencedOutOfTheirOwn() throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory, Map.of(), 5)) {
            nodes.foundAll();
            for (int node = 0; node < 5; node++) {
                AuthorityIT.awaitRegistered(nodes, node);
            }
            bucket(nodes, 0, "before");
            assertThat(recover(nodes, 0, 2)).isInstanceOf(Recovery.Refused.class);

            loseMost(nodes);
            recoverTheRest(nodes);
            bucket(nodes, 1, "after");

            comeBack(nodes);
            for (int node = 0; node < 5; node++) {
                int at = node;
                awaitGeneration(nodes, node);
                LoopbackNodes.awaitTrue("node " + node + " knows both buckets", () -> knowsBoth(nodes, at));
            }
            nodes.awaitLinked();
        }
    }

    /** Node 0 is down while shards move from node 4 to node 1. Then the cluster is recovered at node 0. */
    @Test
    void afterForgottenMovesEachNodeHoldsExactlyTheShardsOfTheRecoveredRing() throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory, Map.of("KVORUM_LOOPS", "1"), 5);
                Administrator admin = new Administrator(nodes)) {
            nodes.foundAll();
            for (int key = 0; key < KEYS; key++) {
                assertThat(Redis.call(nodes.host(1), "SET", "key-" + key, "v")).startsWith("+OK");
            }
            LoopbackNodes.awaitTrue(
                    "all have their keys",
                    () -> counts(nodes).stream().mapToLong(count -> count).sum() == 3 * KEYS);
            List<Long> before = counts(nodes);
            moveWithoutNodeZero(nodes, admin, before);
            recoverAtNodeZero(nodes);
            nodes.awaitState(4, NodeStanding.State.READY);
            assertThat(count(nodes, 4)).as("the source, as soon as it votes").isEqualTo(before.get(4));
            LoopbackNodes.awaitTrue(
                    "the target has deleted its strays", () -> counts(nodes).equals(before));
        }
    }

    private static void moveWithoutNodeZero(LoopbackNodes nodes, Administrator admin, List<Long> before)
            throws Exception {
        for (int node = 0; node < 5; node++) {
            AuthorityIT.awaitRegistered(nodes, node);
        }
        admin.ask(1, "PATCH", "ring/settings", "{\"maxConcurrentMovesPerNode\":32}");
        LoopbackNodes.awaitTrue(
                "node 0 may move shards",
                () -> AuthorityIT.view(nodes, 0).state().featureLevel() > 0);
        nodes.stop(0);
        LoopbackNodes.awaitTrue(
                "the change begins",
                () -> admin.code(1, "POST", "ring/changes", Administrator.target(0, 1, 2, 3))
                        .equals("ok"));
        LoopbackNodes.awaitTrue("node 4 has deleted shards", () -> count(nodes, 4) < before.get(4));
        assertThat(count(nodes, 1)).isGreaterThan(before.get(1));
    }

    /** Each node ends once for the new generation. Source and target of the moves end again for what they hold. */
    private static void recoverAtNodeZero(LoopbackNodes nodes) throws Exception {
        for (int node = 1; node < 5; node++) {
            nodes.stop(node);
        }
        nodes.startAgain(0);
        assertThat(recover(nodes, 0, 2)).isInstanceOf(Recovery.Begun.class);
        nodes.awaitEndAndRestart(0);
        for (int node = 1; node < 5; node++) {
            nodes.startAgain(node);
        }
        for (int node : List.of(1, 2, 3, 4, 1, 4)) {
            nodes.awaitEndAndRestart(node);
        }
    }

    private static List<Long> counts(LoopbackNodes nodes) {
        return IntStream.range(0, 5).mapToObj(node -> count(nodes, node)).toList();
    }

    private static long count(LoopbackNodes nodes, int node) {
        return FirstReleaseIT.objects(nodes.server(node).process().store()).size();
    }

    private static void loseMost(LoopbackNodes nodes) throws Exception {
        for (int node : GONE) {
            nodes.stop(node);
        }
        LoopbackNodes.awaitTrue("nobody leads", () -> AuthorityIT.view(nodes, 0).leader() == null);
    }

    private static void recoverTheRest(LoopbackNodes nodes) throws Exception {
        int newest = applied(nodes, 0) >= applied(nodes, 1) ? 0 : 1;
        assertThat(recover(nodes, newest, 3)).isInstanceOf(Recovery.Refused.class);
        assertThat(recover(nodes, newest, 2)).isInstanceOf(Recovery.Begun.class);
        nodes.awaitEndAndRestart(newest);
        nodes.awaitEndAndRestart(1 - newest);
        awaitGeneration(nodes, 0);
        awaitGeneration(nodes, 1);
    }

    private static void comeBack(LoopbackNodes nodes) throws Exception {
        for (int node : GONE) {
            nodes.startAgain(node);
        }
        for (int node : GONE) {
            nodes.awaitEndAndRestart(node);
        }
    }

    private static Recovery recover(LoopbackNodes nodes, int node, long generation) throws Exception {
        return LoopbackNodes.await(nodes.server(node).process().recover("it", generation));
    }

    private static long applied(LoopbackNodes nodes, int node) {
        return AuthorityIT.view(nodes, node).applied();
    }

    private static void bucket(LoopbackNodes nodes, int node, String name) throws Exception {
        CommandResult answer =
                AuthorityIT.decide(nodes, node, 0, new Command.DeclareBucket(BucketSettings.named(name)));
        assertThat(answer).isInstanceOf(CommandResult.Done.class);
    }

    private static boolean knowsBoth(LoopbackNodes nodes, int node) {
        AuthorityState state = AuthorityIT.view(nodes, node).state();
        return state.buckets().stream().map(BucketSettings::name).toList().containsAll(List.of("before", "after"));
    }

    private static void awaitGeneration(LoopbackNodes nodes, int node) {
        LoopbackNodes.awaitTrue(
                "node " + node + " is of generation 2",
                () -> AuthorityIT.view(nodes, node).state().charter().generation() == 2);
    }
}
