package dev.kvorum.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.ring.Loss;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class TakeOverReadsTest {

    private final OneOfThree home = new OneOfThree();

    /** Its own copy does not count yet, and there are only two others. */
    @Test
    void homeThatStillMergesReadsBothOthersWhereOneReplicaMayHoldAWrite() {
        home.buckets = List.of(OneOfThree.bucket("default", 1));
        home.become(1, Loss.NONE);
        home.step(new ReplicationInput.StandingChanged(Standing.MERGING));
        home.effects.clear();
        home.put("value", null);
        assertThat(home.sent(ReadReplica.class)).hasSize(2);
        home.answerReads(KvObject.ABSENT);
        assertThat(home.stored().siblingCount()).isEqualTo(1);
    }
}
