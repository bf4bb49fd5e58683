package dev.kvorum.sim.authority;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.NetworkSettings;
import dev.kvorum.sim.engine.Trail;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Raft together with the authority on top of it. Several nodes run on virtual time and a reliable network. */
class AuthorityGroupTest {

    @Test
    void nodesFoundTheirClusterAndRegister() {
        AuthorityState state = atRest(5, 1).shells().latest();
        assertThat(state.nodes().values()).allMatch(node -> node.state() == NodeState.ACTIVE);
        assertThat(state.voters()).hasSize(5);
    }

    @Test
    void aCommandSurvivesTheLeaderThatAnsweredIt() {
        AuthorityWorld world = atRest(3, 2);
        List<CommandResult> answers = new ArrayList<>();
        world.shells().listen(agreed -> answers.add(agreed.answer()));
        AuthorityNode former = afterLeader(world, 0);
        // The checker requires that the client gets the answer which is in the log.
        former.shell.submit(7, 0, new Command.DeclareBucket(BucketSettings.named("orders")));
        until(world, "the command is answered", () -> world.checker().answers() == 1);
        assertThat(answers).containsExactly(new CommandResult.Done(1));

        former.losePower();
        until(world, "another node leads", () -> hasLeader(world));
        startAndAwaitRest(world);
        assertThat(world.shells().latest().buckets())
                .extracting(BucketSettings::name)
                .contains("orders");
    }

    @Test
    void aWipedVoterComesBackPendingWithAnotherSeatAndVotesAgain() {
        AuthorityWorld world = atRest(3, 3);
        AuthorityNode wiped = afterLeader(world, 1);
        wiped.replace(Volume.anew(wiped.volume().node, world.mintVolume()));
        startAndAwaitRest(world);

        AuthorityState state = world.shells().latest();
        var node = Objects.requireNonNull(state.node(AuthorityWorld.idOf(wiped.address())));
        assertThat(node.state()).isEqualTo(NodeState.PENDING);
        assertThat(node.former()).hasSize(1);
        assertThat(state.voters()).hasSize(3);
        assertThat(state.shards()).allMatch(shard -> shard.incomplete().contains(node.id()));
    }

    @Test
    @Tag("slow")
    void aNodeThatLagsBehindTheLogGetsTheStateInstead() {
        AuthorityWorld world = atRest(3, 4);
        AuthorityNode late = afterLeader(world, 1);
        late.losePower();
        for (int i = 0; i < 12_000; i++) {
            afterLeader(world, 0).shell.submit(100 + i, 0, new Command.OpenSession("operator"));
            world.schedule().runUntil(world.schedule().nowUs() + 1_000);
        }
        assertThat(afterLeader(world, 0).volume().positionAt(late.volume().lastIndex()))
                .as("the leader's log no longer reaches back to the node's")
                .isNull();
        startAndAwaitRest(world);
        assertThat(late.shell.durable().state()).isEqualTo(world.shells().latest());
    }

    /** Two voters cannot elect a leader without each other, so the dead one must not be among them. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void threeVotersBecomeOneAlthoughOneHasJustDied(int places) {
        AuthorityWorld world = atRest(3, 5);
        AuthorityNode leader = afterLeader(world, 0);
        afterLeader(world, places).losePower();
        leader.shell.submit(
                7, 0, new Command.ChooseVoters(world.shells().latest().voters(), List.of(leader.volume().node)));
        long endMs = world.schedule().nowMs() + 5_000;
        until(world, "five seconds have passed", () -> world.schedule().nowMs() >= endMs);
        assertThat(hasLeader(world)).isTrue();
    }

    private static AuthorityWorld atRest(int nodes, long seed) {
        var network = new NetworkSettings(1_000, 1_000, 0, 0, 0, 0);
        var faults = EnumSet.noneOf(AuthorityFault.class);
        var settings = new AuthoritySettings(nodes, network, 1_000, 0, faults, 0, 0, 0, ConsensusConfig.standard());
        var world = new AuthorityWorld(settings, Luck.of(seed), Trail.silent());
        startAndAwaitRest(world);
        return world;
    }

    private static void startAndAwaitRest(AuthorityWorld world) {
        world.nodes().forEach(AuthorityNode::start);
        until(world, "the authority comes to rest", world.shells()::areAtRest);
    }

    /** A node gives up its volume if it is refused or finds its log lost. That must not happen here. */
    private static void until(AuthorityWorld world, String what, BooleanSupplier holds) {
        List<Volume> volumes = world.nodes().stream().map(AuthorityNode::volume).toList();
        new Patience(world.schedule(), 120_000_000, () -> {}).until(what, 10_000, holds);
        assertThat(world.nodes()).map(AuthorityNode::volume).isEqualTo(volumes);
    }

    private static boolean hasLeader(AuthorityWorld world) {
        return world.nodes().stream().anyMatch(node -> node.shell.leads());
    }

    /** The node that comes this many places after the leader. */
    private static AuthorityNode afterLeader(AuthorityWorld world, int places) {
        List<AuthorityNode> nodes = world.nodes();
        int leader = nodes.stream()
                .filter(node -> node.shell.leads())
                .findFirst()
                .orElseThrow()
                .address();
        return nodes.get((leader + places) % nodes.size());
    }
}
