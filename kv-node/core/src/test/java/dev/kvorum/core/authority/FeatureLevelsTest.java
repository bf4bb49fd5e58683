package dev.kvorum.core.authority;

import static dev.kvorum.core.authority.Cluster.place;
import static dev.kvorum.core.authority.Cluster.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.Command.RaiseFeatureLevel;
import dev.kvorum.core.authority.Command.Register;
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
        assertThat(levels.due(0, cluster.state)).isNull();
        assertThat(levels.due(2 * HOUR, cluster.state)).isNull();

        start(2, 2, 2);
        assertThat(levels.due(2 * HOUR, cluster.state)).isNull();
        assertThat(levels.due(3 * HOUR - 1, cluster.state)).isNull();
        assertThat(levels.due(3 * HOUR, cluster.state)).isEqualTo(new RaiseFeatureLevel(2));

        cluster.apply(new RaiseFeatureLevel(2));
        assertThat(levels.due(4 * HOUR, cluster.state)).isNull();
    }

    /**
     * An upgraded cluster waits an hour before it raises its protocol version, so that the upgrade can be rolled back.
     * A new cluster has no earlier build to roll back to, so it raises the version at once.
     */
    @Test
    void aNewClusterDoesNotWait() {
        for (int node = 0; node < 3; node++) {
            start(node, 1, 2);
        }
        assertThat(levels.due(0, cluster.state)).isEqualTo(new RaiseFeatureLevel(2));
    }

    @Test
    void aNodeThatGoesBackToTheFormerBuildBeginsTheHourAnew() {
        cluster.apply(new RaiseFeatureLevel(1));
        for (int node = 0; node < 3; node++) {
            start(node, 2, 2);
        }
        levels.due(0, cluster.state);
        start(1, 3, 1);
        assertThat(levels.due(HOUR, cluster.state)).isNull();
        start(1, 4, 2);
        assertThat(levels.due(HOUR + 1, cluster.state)).isNull();
        assertThat(levels.due(2 * HOUR + 1, cluster.state)).isEqualTo(new RaiseFeatureLevel(2));
    }

    @Test
    void aNewLeaderWaitsAnHourOfItsOwn() {
        start(0, 2, 1);
        levels.due(0, cluster.state);
        levels.begin();
        assertThat(levels.due(HOUR, cluster.state)).isNull();
        assertThat(levels.due(2 * HOUR, cluster.state)).isEqualTo(new RaiseFeatureLevel(1));
    }

    private void start(int node, long boot, int knows) {
        var volume = new VolumeStart(volume(100 + node), boot, boot * 31, 10 * boot);
        assertThat(cluster.apply(new Register(new Start(Cluster.ID, 1, place(node), volume, knows))))
                .isInstanceOf(Answer.Registered.class);
    }
}
