package dev.kvorum.core.node.discard;

import static dev.kvorum.core.authority.rules.Cluster.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Cause;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.discard.DiscardEffect.DeleteFormer;
import dev.kvorum.core.node.discard.DiscardEffect.GiveUp;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DiscardTest {
    private static final DiscardInput ALL_LIVE = new DiscardInput.Tick(List.of(3), false);
    private static final DiscardInput FULL = new DiscardInput.Tick(List.of(2), true);

    private final Cluster cluster = Cluster.ofOneShard(5);
    private final List<Discard> machines = NODES.stream()
            .map(id -> new Discard(
                    id, Cluster.volume(100 + NODES.indexOf(id)), DiscardConfig.STANDARD, 100L * NODES.indexOf(id)))
            .toList();
    private final List<Act> sent = new ArrayList<>();
    private final List<Act> deeds = new ArrayList<>();
    private Configuration members = AuthorityGroup.founding(NODES);
    private long nowMs;

    private record Act(int node, DiscardEffect effect) {}

    private void take(int node, DiscardInput... inputs) {
        var ready = NodeStanding.of(NodeStanding.State.READY);
        Consumer<DiscardEffect> out =
                effect -> (effect instanceof DiscardEffect.Send ? sent : deeds).add(new Act(node, effect));
        machines.get(node)
                .step(nowMs, new DiscardInput.Observed(cluster.state.ring(), cluster.state, ready, members), out);
        for (DiscardInput input : inputs) {
            machines.get(node).step(nowMs, input, out);
        }
    }

    private void deliverAll() {
        while (!sent.isEmpty()) {
            Act act = sent.removeFirst();
            var send = (DiscardEffect.Send) act.effect();
            take(NODES.indexOf(send.to()), new DiscardInput.Received(NODES.get(act.node()), send.message()));
        }
    }

    @Test
    void ofTwoDamagedNodesOnlyTheLowerGivesUp() {
        take(1, new DiscardInput.DamageFound(), ALL_LIVE);
        take(0, new DiscardInput.DamageFound(), ALL_LIVE);
        deliverAll();
        take(1, ALL_LIVE);
        deliverAll();
        assertThat(deeds).containsExactly(new Act(0, new GiveUp()));
    }

    @Test
    void aDamagedNodeWaitsWhileAnotherReplicaIsAwayOrIncomplete() {
        take(0, new DiscardInput.DamageFound(), new DiscardInput.Tick(List.of(2), false));
        cluster.apply(new Command.DeclareLost(NODES.get(2), Cluster.volume(102), Cause.VOLUME_GONE));
        take(0, ALL_LIVE, FULL);
        assertThat(sent).isEmpty();
        assertThat(deeds).isEmpty();
    }

    @Test
    void lateConfirmationsDoNotCount() {
        take(0, new DiscardInput.DamageFound(), ALL_LIVE);
        nowMs += DiscardConfig.STANDARD.answerMs();
        deliverAll();
        assertThat(deeds).isEmpty();
        take(0, ALL_LIVE);
        deliverAll();
        assertThat(deeds).containsExactly(new Act(0, new GiveUp()));
    }

    @Test
    void aFullDiskLosesItsFormerStoreOnceUnlessThatFails() {
        for (int tick = 0; tick < 3; tick++) {
            take(0, FULL);
            deliverAll();
        }
        assertThat(deeds).containsExactly(new Act(0, new DeleteFormer()));
        take(0, new DiscardInput.FormerKept(), FULL);
        deliverAll();
        assertThat(deeds).hasSize(2);
    }

    @Test
    void aDamagedNodeKeepsAVoteThatTheAuthorityNeeds() {
        members = AuthorityGroup.founding(NODES.subList(0, 2));
        take(0, new DiscardInput.DamageFound(), ALL_LIVE);
        assertThat(sent).as("while the third voter is not promoted").isEmpty();

        cluster.apply(new Command.ChooseVoters(NODES, NODES.subList(0, 1)));
        members = AuthorityGroup.founding(NODES.subList(0, 1));
        take(0, ALL_LIVE);
        take(1, new DiscardInput.DamageFound(), ALL_LIVE);
        deliverAll();
        assertThat(deeds).as("a learner goes, the only voter stays").containsExactly(new Act(1, new GiveUp()));
    }
}
