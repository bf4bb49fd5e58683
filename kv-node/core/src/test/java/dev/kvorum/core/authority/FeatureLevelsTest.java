package dev.kvorum.core.authority;

import static dev.kvorum.core.authority.rules.Cluster.place;
import static dev.kvorum.core.authority.rules.Cluster.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Cause;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.RaiseFeatureLevel;
import dev.kvorum.core.authority.command.Command.Register;
import dev.kvorum.core.authority.command.CommandId;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.authority.state.StateForm;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FeatureLevelsTest {

    private static final int HOUR = FeatureLevels.WAY_BACK_MS;

    private final Cluster cluster = Cluster.running(3);
    private final FeatureLevels levels = new FeatureLevels();

    @Test
    void theLevelRisesAnHourAfterAllNodesKnowIt() {
        cluster.apply(new RaiseFeatureLevel(1));
        start(0, 2, 2);
        start(1, 2, 2);
        assertThat(due(0)).isNull();
        assertThat(due(2 * HOUR)).isNull();

        start(2, 2, 2);
        assertThat(due(2 * HOUR)).isNull();
        assertThat(due(3 * HOUR - 1)).isNull();
        assertThat(due(3 * HOUR)).isEqualTo(new RaiseFeatureLevel(2));

        cluster.apply(new RaiseFeatureLevel(2));
        assertThat(due(4 * HOUR)).isNull();
    }

    /**
     * An upgraded cluster waits an hour before it raises its feature level, so that the upgrade can be rolled back. A
     * new cluster has no earlier build to roll back to, so it raises the level at once.
     */
    @Test
    void aNewClusterDoesNotWait() {
        for (int node = 0; node < 3; node++) {
            start(node, 1, 2);
        }
        assertThat(due(0)).isEqualTo(new RaiseFeatureLevel(2));
    }

    @Test
    void aNodeThatGoesBackToTheFormerBuildBeginsTheHourAnew() {
        cluster.apply(new RaiseFeatureLevel(1));
        for (int node = 0; node < 3; node++) {
            start(node, 2, 2);
        }
        due(0);
        start(1, 3, 1);
        assertThat(due(HOUR)).isNull();
        start(1, 4, 2);
        assertThat(due(HOUR + 1)).isNull();
        assertThat(due(2 * HOUR + 1)).isEqualTo(new RaiseFeatureLevel(2));
    }

    @Test
    void aNewLeaderWaitsAnHourOfItsOwn() {
        start(0, 2, 1);
        due(0);
        levels.begin();
        assertThat(due(HOUR)).isNull();
        assertThat(due(2 * HOUR)).isEqualTo(new RaiseFeatureLevel(1));
    }

    @Test
    void aNodeThatLostItsDataIsNotReadyAndEndsTheWayBackToTheFirstReleaseOnly() {
        Start empty = new Start(Cluster.ID, 1, place(2), new VolumeStart(volume(900), 1, 1, 0), 6);
        cluster.apply(new Command.DeclareLost(Cluster.id(2), volume(102), Cause.VOLUME_GONE));
        cluster.apply(new Command.NewVolume(empty, new Proof.None()));
        start(0, 2, 6);
        assertThat(due(0)).isNull();
        assertThat(cluster.state.rebuilds(Cluster.id(2)))
                .as("the update of node 1 waits for it")
                .isFalse();

        start(1, 2, 6);
        assertThat(cluster.state.featureLevel()).isZero();
        assertThat(cluster.state.rebuilds(Cluster.id(2))).isTrue();
        assertThat(due(0)).isEqualTo(new RaiseFeatureLevel(5));
        cluster.apply(new RaiseFeatureLevel(5));
        assertThat(due(HOUR - 1)).isNull();
        assertThat(due(HOUR)).isEqualTo(new RaiseFeatureLevel(6));
    }

    @Test
    void restartsDoNotDelayALevelThatAllBuildsInTheLogKnew() {
        Cluster young = foundedBy(5);
        assertThat(levels.due(0, applied(young))).isEqualTo(new RaiseFeatureLevel(5));

        log(young, new RaiseFeatureLevel(5));
        for (int node = 0; node < 3; node++) {
            log(young, registration(node, 3, 6));
        }
        assertThat(levels.due(0, applied(young))).isNull();
        assertThat(levels.due(HOUR, applied(young))).isEqualTo(new RaiseFeatureLevel(6));
    }

    @Test
    void aLeaderThatMissedEntriesCannotRuleOutAnOlderBuild() {
        Cluster young = foundedBy(5);
        young.apply(registration(0, 3, 1));
        log(young, registration(0, 4, 5));
        assertThat(levels.due(0, applied(young))).isNull();
    }

    /** A cluster whose nodes all register for the first time at their second start. */
    private Cluster foundedBy(int knows) {
        Cluster young = new Cluster();
        log(young, new Command.Found(Cluster.document(3)));
        for (int node = 0; node < 3; node++) {
            log(young, registration(node, 2, knows));
        }
        return young;
    }

    private void log(Cluster of, Command command) {
        of.apply(command);
        levels.onApplied(new AuthorityInput.Agreed(of.index(), 1, new Submission(new CommandId(1, 1), 0, 0, command)));
    }

    private @Nullable RaiseFeatureLevel due(long nowMs) {
        return levels.due(nowMs, applied(cluster));
    }

    private static StateForm.Snapshot applied(Cluster of) {
        return new StateForm.Snapshot(of.index(), 1, of.state);
    }

    private void start(int node, long boot, int knows) {
        assertThat(cluster.apply(registration(node, boot, knows))).isInstanceOf(CommandResult.Registered.class);
    }

    private static Register registration(int node, long boot, int knows) {
        var volume = new VolumeStart(volume(100 + node), boot, boot * 31, 10 * boot);
        return new Register(new Start(Cluster.ID, 1, place(node), volume, knows));
    }
}
