package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class TakeOverReadsTest {

    private final OneOfThree home = new OneOfThree();

    /**
     * With W = 1 a write may be on any single replica, so a new home must read all three before it overwrites a key.
     * Here its own replica does not count, because it may have lost unsynced writes. The answers of the two others must
     * then be enough.
     */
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

    /**
     * Before a put-if-absent, the new home must read from nodes 3 and 4, which back it. Nodes 1 and 2 do not, so they
     * could answer "absent" and then acknowledge the former home's write of the same key.
     */
    @Test
    void newHomeOfFiveReplicasReadsOnlyItsBackersBeforeItGivesALock() {
        askForALockBackedByNodesThreeAndFour();

        assertThat(home.receivers(ReadReplica.class)).containsExactly(id(3), id(4));
    }

    @Test
    void readThatABackerRefusesWaitsForTheNextBacker() {
        long request = askForALockBackedByNodesThreeAndFour();
        long read = home.sent(ReadReplica.class).getFirst().message().id();
        home.effects.clear();

        home.hear(id(3), new Refused(read, Refused.Reason.NOT_COMPLETE, null));
        home.run(100);
        assertThat(home.sent(ReadReplica.class)).isEmpty();
        backs(2);
        home.run(100);

        assertThat(home.receivers(ReadReplica.class)).containsExactly(id(2));
        assertThat(home.replyTo(request)).isNull();
    }

    private long askForALockBackedByNodesThreeAndFour() {
        home.yielding = false;
        home.growToFive(2);
        backs(3);
        backs(4);
        home.effects.clear();
        var lock = new Operation.Put(Kind.BYTES, "", new byte[1], Expiry.NEVER, new Condition.Absent());
        return home.ask(SampleRequests.of(OneOfThree.KEY, lock, 3, 3));
    }

    private void backs(int peer) {
        home.hear(id(peer), new Yielded(home.claim().id(), 0));
    }
}
