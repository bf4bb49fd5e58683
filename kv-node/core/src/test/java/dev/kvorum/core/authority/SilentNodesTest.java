package dev.kvorum.core.authority;

import static dev.kvorum.core.authority.rules.Cluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Command.NoteSilent;
import dev.kvorum.core.authority.rules.Cluster;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SilentNodesTest {

    private static final SortedSet<NodeId> ALL = new TreeSet<>(List.of(id(0), id(1), id(2), id(3)));
    private static final SortedSet<NodeId> WITHOUT_TWO = new TreeSet<>(List.of(id(0), id(1), id(3)));
    private static final NoteSilent TWO = new NoteSilent(List.of(id(2)));

    private final SilentNodes silent = new SilentNodes();
    private Cluster cluster = Cluster.atLevel(Feature.KNOWN_LEVEL, 4);

    @Test
    void aShortSilenceCancelsNoCopy() {
        grow();

        assertThat(silent.due(0, cluster.state, WITHOUT_TWO)).isNull();
        assertThat(silent.due(1_000, cluster.state, ALL)).isNull();
        assertThat(silent.due(2_000, cluster.state, WITHOUT_TWO)).isNull();
        assertThat(silent.due(1_999 + SilentNodes.PATIENCE_MS, cluster.state, WITHOUT_TWO))
                .isNull();
        assertThat(silent.due(2_000 + SilentNodes.PATIENCE_MS, cluster.state, WITHOUT_TWO))
                .isEqualTo(TWO);
    }

    @Test
    void aNewLeaderKeepsTheListUntilItHearsTheNode() {
        cluster.apply(TWO);
        grow();

        assertThat(silent.due(0, cluster.state, WITHOUT_TWO)).isNull();
        assertThat(silent.due(1_000, cluster.state, ALL)).isEqualTo(new NoteSilent(List.of()));
    }

    @Test
    void withoutARingChangeNothingIsRecordedUntilOneIsAskedFor() {
        silent.due(0, cluster.state, WITHOUT_TWO);

        assertThat(silent.due(60_000, cluster.state, WITHOUT_TWO)).isNull();
        assertThat(SilentNodes.beforeChange(cluster.state, WITHOUT_TWO)).isEqualTo(TWO);
    }

    @Test
    void olderBuildsAreSentNoList() {
        cluster = Cluster.atLevel(Feature.BACKUPS.level(), 4);
        assertThat(SilentNodes.beforeChange(cluster.state, WITHOUT_TWO)).isNull();
        grow();
        silent.due(0, cluster.state, WITHOUT_TWO);

        assertThat(silent.due(60_000, cluster.state, WITHOUT_TWO)).isNull();
    }

    private void grow() {
        cluster.apply(cluster.plan(0, 4).command("", 0));
    }
}
