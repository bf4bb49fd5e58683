package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.server.control.FirstReleaseIT;
import dev.kvorum.server.door.ClusterControl.Recovery;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests a recovery by force after the authority has lost its majority. Three of five voters stop, an administrator
 * rebuilds it from the other two, and then the three return.
 */
class RecoverIT extends OnRealNodes {

    private static final List<Integer> GONE = List.of(2, 3, 4);
    private static final int KEYS = 100;

    @Test
    void twoOfFiveVotersBecomeANewGenerationAndTheOthersAreFencedOutOfTheirOwn() throws Exception {
        start(Map.of(), 5);
        nodes.foundAll();
        nodes.awaitRegistered();
        bucket(0, "before");
        assertThat(recover(0, 2)).isInstanceOf(Recovery.Refused.class);

        loseMost();
        recoverTheRest();
        bucket(1, "after");

        comeBack();
        for (int node = 0; node < 5; node++) {
            int at = node;
            awaitGeneration(node);
            LoopbackNodes.awaitTrue("node " + node + " knows both buckets", () -> knowsBoth(at));
        }
        nodes.awaitLinked();
    }

    /**
     * Node 0 is down while a bucket is declared and filled, and shards move from node 4 to node 1. Then the cluster is
     * recovered at node 0.
     */
    @Test
    void afterForgottenChangesEachNodeHoldsExactlyTheShardsAndBucketsOfTheRecoveredState() throws Exception {
        start(Map.of("KVORUM_LOOPS", "1"), 5);
        nodes.foundAll();
        for (int key = 0; key < KEYS; key++) {
            assertThat(call(1, "SET", "key-" + key, "v")).startsWith("+OK");
        }
        LoopbackNodes.awaitTrue(
                "all have their keys",
                () -> counts().stream().mapToLong(count -> count).sum() == 3 * KEYS);
        List<Long> before = counts();
        moveWithoutNodeZero(before);
        recoverAtNodeZero();
        nodes.awaitState(4, NodeStanding.State.READY);
        assertThat(count(4)).as("the source, as soon as it votes").isEqualTo(before.get(4));
        LoopbackNodes.awaitTrue("the target has deleted its strays", () -> counts().equals(before));

        bucket(0, "later");
        LoopbackNodes.awaitTrue(
                "the next bucket serves",
                () -> ask(0, "KV.BUCKET later GET k").getFirst().startsWith("$"));
        assertThat(ask(0, "KV.BUCKET later GET k")).containsExactly("$-1");
    }

    private void moveWithoutNodeZero(List<Long> before) throws Exception {
        nodes.awaitRegistered();
        admin.ask(1, "PATCH", "ring/settings", "{\"maxConcurrentMovesPerNode\":32}");
        LoopbackNodes.awaitTrue(
                "node 0 may move shards",
                () -> AuthorityIT.view(nodes, 0).state().featureLevel() == Feature.KNOWN_LEVEL);
        nodes.stop(0);
        bucket(1, "forgotten");
        LoopbackNodes.awaitTrue(
                "it has a key", () -> ask(1, "KV.BUCKET forgotten SET k v").contains("+OK"));
        LoopbackNodes.awaitTrue(
                "the change begins",
                () -> admin.code(1, "POST", "ring/changes", Administrator.target(0, 1, 2, 3))
                        .equals("ok"));
        LoopbackNodes.awaitTrue("node 4 has deleted shards", () -> count(4) < before.get(4));
        assertThat(count(1)).isGreaterThan(before.get(1));
    }

    /** Each node ends once for the new generation. Source and target of the moves end again for what they hold. */
    private void recoverAtNodeZero() throws Exception {
        for (int node = 1; node < 5; node++) {
            nodes.stop(node);
        }
        nodes.startAgain(0);
        assertThat(recover(0, 2)).isInstanceOf(Recovery.Begun.class);
        nodes.awaitEndAndRestart(0);
        for (int node = 1; node < 5; node++) {
            nodes.startAgain(node);
        }
        for (int node : List.of(1, 2, 3, 4, 1, 4)) {
            nodes.awaitEndAndRestart(node);
        }
    }

    private List<Long> counts() {
        return IntStream.range(0, 5).mapToObj(this::count).toList();
    }

    /** The node's keys in the bucket {@code default}. */
    private long count(int node) {
        return FirstReleaseIT.objects(nodes.server(node).process().store()).keySet().stream()
                .filter(key -> key.startsWith("0/"))
                .count();
    }

    private void loseMost() throws Exception {
        for (int node : GONE) {
            nodes.stop(node);
        }
        LoopbackNodes.awaitTrue("nobody leads", () -> AuthorityIT.view(nodes, 0).leader() == null);
    }

    private void recoverTheRest() throws Exception {
        int newest = applied(0) >= applied(1) ? 0 : 1;
        assertThat(recover(newest, 3)).isInstanceOf(Recovery.Refused.class);
        assertThat(recover(newest, 2)).isInstanceOf(Recovery.Begun.class);
        nodes.awaitEndAndRestart(newest);
        nodes.awaitEndAndRestart(1 - newest);
        awaitGeneration(0);
        awaitGeneration(1);
    }

    private void comeBack() throws Exception {
        for (int node : GONE) {
            nodes.startAgain(node);
        }
        for (int node : GONE) {
            nodes.awaitEndAndRestart(node);
        }
    }

    private Recovery recover(int node, long generation) throws Exception {
        return LoopbackNodes.await(nodes.server(node).process().recover("it", generation));
    }

    private long applied(int node) {
        return AuthorityIT.view(nodes, node).applied();
    }

    private void bucket(int node, String name) throws Exception {
        CommandResult answer =
                AuthorityIT.decide(nodes, node, 0, new Command.DeclareBucket(BucketSettings.named(name)));
        assertThat(answer).isInstanceOf(CommandResult.Done.class);
    }

    private boolean knowsBoth(int node) {
        AuthorityState state = AuthorityIT.view(nodes, node).state();
        return state.buckets().stream().map(BucketSettings::name).toList().containsAll(List.of("before", "after"));
    }

    private void awaitGeneration(int node) {
        LoopbackNodes.awaitTrue(
                "node " + node + " is of generation 2",
                () -> AuthorityIT.view(nodes, node).state().charter().generation() == 2);
    }
}
