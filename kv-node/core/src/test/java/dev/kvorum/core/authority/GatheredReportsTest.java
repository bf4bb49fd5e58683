package dev.kvorum.core.authority;

import static dev.kvorum.core.authority.rules.Cluster.id;
import static dev.kvorum.core.authority.rules.Cluster.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.MovePace;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.ring.Feature;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GatheredReportsTest {

    private final GatheredReports gathered = new GatheredReports();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Cluster cluster = growing(Feature.KNOWN_LEVEL, 9);

    @Test
    void reportsWaitForTheEntryUnderWayAndAreAnsweredWithTheirOwn() {
        hold(0, 1, 1);
        Submission first = Objects.requireNonNull(due(0));
        assertThat(Submission.decode(first.encode()).command())
                .isEqualTo(new Command.Reports(List.of(paced(0), paced(1))));

        hold(1, 2);
        assertThat(due(5_000)).isNull();
        assertThat(gathered.onEnded(report(2).id())).isEmpty();
        assertThat(gathered.onEnded(first.id()))
                .containsExactly(report(0).id(), report(1).id());
        assertThat(due(1)).as("during the pause").isNull();
        assertThat(Objects.requireNonNull(due(5_000)).command()).isEqualTo(new Command.Reports(List.of(paced(2))));
    }

    @Test
    void formerLeaderForgetsItsReports() {
        hold(0);
        gathered.clear();
        assertThat(due(0)).isNull();
    }

    @Test
    void nothingIsHeldInASmallClusterAtRestOrBesideOlderNodes() {
        assertThat(gathered.hold(report(0), growing(Feature.KNOWN_LEVEL, 6).state))
                .isFalse();
        assertThat(gathered.hold(report(0), Cluster.atLevel(Feature.KNOWN_LEVEL, 9).state))
                .isFalse();
        assertThat(gathered.hold(report(0), growing(Feature.GATHERED_REPORTS.level() - 1, 9).state))
                .isFalse();
    }

    @Test
    void entryHasTheEffectOfItsReportsExceptThoseThatWouldBeRefused() {
        Cluster singly = growing(Feature.KNOWN_LEVEL, 9);
        var before = cluster.state.shards();
        List<ShardEpoch> known = cluster.epochs(_ -> true);
        List<ShardEpoch> partlyUnknown = List.of(known.getFirst(), new ShardEpoch(1, Long.MAX_VALUE));
        var good = new Command.BarrierPassed(id(0), volume(100), known);
        cluster.apply(new Command.Reports(List.of(new Command.BarrierPassed(id(1), volume(101), partlyUnknown), good)));
        singly.apply(good);
        assertThat(cluster.state.shards()).isEqualTo(singly.state.shards()).isNotEqualTo(before);
    }

    private static Cluster growing(int level, int nodes) {
        Cluster cluster = Cluster.atLevel(level, nodes);
        cluster.apply(
                new Command.ChangeRing("change", "", 0, cluster.plan(0, nodes).target()));
        IntStream.range(0, nodes).forEach(node -> cluster.apply(paced(node)));
        assertThat(cluster.state.history().running()).isNotNull();
        return cluster;
    }

    private void hold(int... nodes) {
        IntStream.of(nodes)
                .forEach(node ->
                        assertThat(gathered.hold(report(node), cluster.state)).isTrue());
    }

    private @Nullable Submission due(long nowMs) {
        return gathered.due(nowMs, cluster.index(), cluster.state, random);
    }

    private static Submission report(int node) {
        return new Submission(new CommandId(1, node), 0, 0, paced(node));
    }

    private static Command.Report paced(int node) {
        return new Command.PaceMoves("change", MovePace.FULL, id(node));
    }
}
