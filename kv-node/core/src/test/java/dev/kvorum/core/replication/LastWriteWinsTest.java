package dev.kvorum.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketSettings.Conflict;
import dev.kvorum.core.ring.BucketSettings.Mode;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.version.Version;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastWriteWinsTest {

    private final OneOfThree home = new OneOfThree();

    @Test
    void aWriteAlsoReplacesWhatItsClientHasNotSeen() {
        keep(Conflict.LWW);
        home.runUntilIdle();
        home.put("second", Version.EMPTY);
        assertThat(home.stored().siblings())
                .singleElement()
                .satisfies(only -> assertThat(only.value()).asString().isEqualTo("second"));
    }

    @Test
    void elsewhereSuchAWriteLeavesBoth() {
        keep(Conflict.SIBLINGS);
        home.runUntilIdle();
        home.put("second", Version.EMPTY);
        assertThat(home.stored().siblingCount()).isEqualTo(2);
    }

    /**
     * In a last-write-wins bucket, a node that has just become the home must read the key from other replicas before
     * writing. That holds even if the client sends a context. Otherwise the node could miss a value with a later
     * timestamp, which would win over the new write.
     */
    @Test
    void aContextDoesNotSpareANewHomeTheRead() {
        keep(Conflict.LWW);
        home.put("first", Version.EMPTY);
        assertThat(home.sent(ReadReplica.class)).isNotEmpty();
    }

    private void keep(Conflict conflict) {
        home.buckets = List.of(
                new BucketSettings("default", Mode.QUORUM, conflict, Level.exactly(2), Level.exactly(2), false));
        home.become(1, Loss.NONE);
        home.effects.clear();
    }
}
