package dev.kvorum.core.authority.rules;

import static dev.kvorum.core.authority.rules.Cluster.id;
import static dev.kvorum.core.authority.rules.Cluster.start;
import static dev.kvorum.core.authority.rules.Cluster.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.authority.command.Cause;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.DeclareLost;
import dev.kvorum.core.authority.command.Command.NewVolume;
import dev.kvorum.core.authority.command.CommandResult.Done;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketSettings.Conflict;
import dev.kvorum.core.ring.BucketSettings.Mode;
import dev.kvorum.core.ring.Level;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when the authority declares a volume lost that is to be given up only if that is safe. */
class SafeLossTest {

    private static final Command FIRST = new DeclareLost(id(0), volume(100), Cause.IF_SAFE);

    private final Cluster cluster = Cluster.running(3);

    @Test
    void oneVolumeGoesAlsoTwiceButItsSuccessorIsNotMeant() {
        assertThat(List.of(cluster.apply(FIRST), cluster.apply(FIRST))).containsOnly(new Done(2));
        assertThat(cluster.state.voters()).doesNotContain(id(0));

        cluster.apply(new NewVolume(start(0, 200, 1), new Proof.None()));
        assertThat(cluster.refusal(FIRST)).isEqualTo(RefusalCode.STALE);
    }

    @Test
    void noVolumeGoesWhileAnyOtherNodeIsIncomplete() {
        for (int other = 1; other < 6; other++) {
            Cluster six = Cluster.running(6);
            six.apply(new DeclareLost(id(other), volume(100 + other), Cause.PERSON));

            assertThat(six.refusal(FIRST)).isEqualTo(RefusalCode.NOT_SAFE);
            assertThat(six.state.isCurrent(id(0), volume(100))).isTrue();
        }
    }

    @Test
    void writeThatMayLieOnOneReplicaKeepsTheVolume() {
        StateDraft weak = new StateDraft(cluster.state);
        weak.weakestWrite = 1;
        StateDraft sloppy = new StateDraft(cluster.state);
        sloppy.buckets.add(
                new BucketSettings("carts", Mode.QUORUM, Conflict.SIBLINGS, Level.QUORUM, Level.QUORUM, true));

        for (StateDraft draft : List.of(weak, sloppy)) {
            cluster.state = draft.toState();
            assertThat(cluster.refusal(FIRST)).isEqualTo(RefusalCode.NOT_SAFE);
        }
    }

    @Test
    void onlyVoterKeepsItsVolume() {
        Cluster two = Cluster.running(2);

        assertThat(two.refusal(FIRST)).isEqualTo(RefusalCode.NOT_SAFE);
        assertThat(two.apply(new DeclareLost(id(1), volume(101), Cause.IF_SAFE)))
                .isInstanceOf(Done.class);
    }
}
