package dev.kvorum.core.authority;

import static dev.kvorum.core.authority.rules.Cluster.id;
import static dev.kvorum.core.authority.rules.Cluster.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.ClusterSetting;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.MovePace;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.authority.state.StateForm.Snapshot;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 3 takes all eight shards of node 0, four at a time. The node under test has sent a report at the time 0. */
class ReportPaceTest {

    private static final int SOURCE = 0;
    private static final int BYSTANDER = 1;
    private static final int TARGET = 3;

    private final Cluster cluster = Cluster.running(3);
    private final ReportPace pace = new ReportPace();

    @BeforeEach
    void replaceNodeZero() {
        cluster.apply(new Command.Register(Cluster.start(TARGET, 100 + TARGET, 1)));
        cluster.apply(new Command.SetSetting(ClusterSetting.MAX_CONCURRENT_MOVES_PER_NODE, 4));
        cluster.apply(cluster.plan(1, 4).command("", 0));
        passBarriers();
        pace.onSent(0);
    }

    @Test
    void aTargetReportsWhenHalfOfItsCopiesAreDoneOrAfterTwoSeconds() {
        assertThat(allows(1_999, rebuilt(TARGET, 0))).isFalse();
        assertThat(allows(2_000, rebuilt(TARGET, 0))).isTrue();
        assertThat(allows(1, rebuilt(TARGET, 0, 1))).isTrue();
    }

    @Test
    void aBarrierWaitsOnlyWhileTheTargetHasEnoughToCopyAndTheNodeHasOtherWork() {
        cluster.apply(rebuilt(TARGET, 0));

        assertThat(allows(1, passed(SOURCE, 0, 4))).isFalse();
        assertThat(allows(1, passed(BYSTANDER, 0))).isTrue();

        cluster.apply(rebuilt(TARGET, 1));
        assertThat(allows(1, passed(SOURCE, 0, 1))).isFalse();
        assertThat(allows(1, passed(SOURCE, 0, 1, 4, 5))).isTrue();
    }

    @Test
    void aSourceGathersItsDeletionsUntilItHasNothingLeftToSend() {
        cluster.apply(rebuilt(TARGET, 0, 1, 2, 3));
        passBarriers();
        assertThat(allows(1, rebuilt(SOURCE, 0, 1, 2, 3))).isFalse();

        cluster.apply(rebuilt(TARGET, 4, 5, 6, 7));
        assertThat(allows(1, rebuilt(SOURCE, 0))).isTrue();
    }

    @Test
    void onlyASlowerPaceIsUrgentWhileMovesYieldToClients() {
        String change = cluster.state.history().changes().getLast().id();
        cluster.apply(new Command.PaceMoves(change, MovePace.HALF, id(BYSTANDER)));

        assertThat(allows(1, new Command.PaceMoves(change, MovePace.SIXTH, id(BYSTANDER))))
                .isTrue();
        assertThat(allows(9_000, new Command.PaceMoves(change, MovePace.FULL, id(BYSTANDER))))
                .isFalse();
        assertThat(allows(9_000, rebuilt(TARGET, 0, 1))).isFalse();
        assertThat(pace.allows(1, rebuilt(TARGET, 0), new Snapshot(cluster.index(), 1, cluster.state), true))
                .isTrue();
    }

    @Test
    void nodesTakeStaggeredTurnsOnlyWhileMovesYieldToClients() {
        assertThat(turnsOf(SOURCE)).isEmpty();

        String change = cluster.state.history().changes().getLast().id();
        cluster.apply(new Command.PaceMoves(change, MovePace.HALF, id(BYSTANDER)));

        assertThat(turnsOf(SOURCE)).containsExactly(0, 2_700);
        assertThat(turnsOf(BYSTANDER)).containsExactly(1_100, 3_800);
        assertThat(turnsOf(TARGET)).containsExactly(400, 3_100);
    }

    private List<Integer> turnsOf(int node) {
        var turns = new ReportTurns();
        return IntStream.iterate(0, nowMs -> nowMs < 5_000, nowMs -> nowMs + Authority.TICK_MS)
                .filter(nowMs -> turns.takeTurn(nowMs, cluster.state, id(node)))
                .boxed()
                .toList();
    }

    @Test
    void noReportIsSentBeforeTheStoredStateShowsTheLastOne() {
        Command report = rebuilt(TARGET, 0, 1);
        pace.onAnswered(cluster.index() + 1);
        assertThat(allows(5_000, report)).isFalse();

        cluster.passBarriers(BYSTANDER);
        assertThat(allows(5_000, report)).isTrue();
    }

    private void passBarriers() {
        IntStream.range(0, 4).forEach(cluster::passBarriers);
    }

    private boolean allows(long nowMs, Command report) {
        return pace.allows(nowMs, report, new Snapshot(cluster.index(), 1, cluster.state), false);
    }

    private Command rebuilt(int node, int... shards) {
        return new Command.Rebuilt(id(node), volume(100 + node), epochs(shards));
    }

    private Command passed(int node, int... shards) {
        return new Command.BarrierPassed(id(node), volume(100 + node), epochs(shards));
    }

    private List<ShardEpoch> epochs(int... shards) {
        return IntStream.of(shards)
                .mapToObj(shard ->
                        new ShardEpoch(shard, cluster.state.shards().get(shard).epoch()))
                .toList();
    }
}
