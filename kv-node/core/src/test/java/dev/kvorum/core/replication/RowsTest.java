package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.KEY;
import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.Detour;
import dev.kvorum.core.lane.ReplicationMessage.End;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.ReplicationMessage.PageRequest;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused.Reason;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests reads and writes of a shard in three unusual states. Some replicas are incomplete, or acknowledged writes may
 * have been lost, or the replica set changes during a request.
 */
class RowsTest {

    private static final KvObject OBJECT =
            KvObject.ABSENT.overwriteAll(Sibling.tombstone(new Dot(9, 4), 5, new byte[0]));

    private final OneOfThree home = new OneOfThree();

    private Failed failure(long request) {
        return home.reply(request, Failed.class);
    }

    // ---- incomplete replicas

    @Test
    void incompleteReplicaIsNotAskedForItsVote() {
        home.become(2, Loss.NONE, 1);
        home.get();
        home.run(200);
        assertThat(home.receivers(ReadReplica.class)).containsExactly(id(2));
    }

    @Test
    void tooFewCompleteReplicasAreSaidAtOnce() {
        home.become(2, Loss.NONE, 1, 2);
        Failed read = failure(home.get());
        assertThat(read.code()).isEqualTo(ErrorCode.QUORUM_UNAVAILABLE);
        assertThat(read.outcome()).isEqualTo(Outcome.NOT_APPLIED);
        assertThat(failure(home.put("value", null)).outcome()).isEqualTo(Outcome.NOT_APPLIED);
        assertThat(home.sent(WriteReplica.class)).isEmpty();
    }

    @Test
    void incompleteReplicaTakesWritesAndCounts() {
        home.become(2, Loss.NONE, 1);
        long put = home.put("value", Version.EMPTY);
        assertThat(home.receivers(WriteReplica.class)).containsExactly(id(1), id(2));
        var asked = home.sent(WriteReplica.class).getFirst();
        home.hear(asked.to(), new WriteAck(asked.message().id(), 2));
        assertThat(home.replyTo(put)).isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void homeThatTakesOverReadsCompleteReplicasOnly() {
        home.become(2, Loss.NONE, 2);
        home.put("value", null);
        home.run(200);
        assertThat(home.receivers(ReadReplica.class)).containsExactly(id(1));
        assertThat(home.sent(WriteReplica.class)).isEmpty();
    }

    @Test
    void incompleteNodeForwardsWhatItsDoorsTake() {
        home.become(2, Loss.NONE, 0);
        home.put("value", null);
        home.get();
        assertThat(home.receivers(Forward.class)).containsExactly(id(1), id(1));
        assertThat(home.sent(WriteReplica.class)).isEmpty();
        assertThat(home.sent(ReadReplica.class)).isEmpty();
    }

    @Test
    void incompleteNodeNeitherVotesNorCoordinatesNorIsMergedFrom() {
        home.become(2, Loss.NONE, 0);
        home.hear(id(1), new ReadReplica(77, 2, KEY, Detail.OBJECT, 1_000));
        home.hear(id(1), new PageRequest(78, 2, 0, null));
        home.hear(id(1), new Forward(79, 5, 1, Detour.NONE, OneOfThree.request(new Operation.Read(), null)));
        assertThat(home.refusals()).containsExactly(Reason.NOT_COMPLETE, Reason.NOT_COMPLETE, Reason.NOT_COMPLETE);
    }

    @Test
    void incompleteNodeAcknowledgesWhatItStored() {
        home.become(2, Loss.NONE, 0);
        home.hear(id(1), new WriteReplica(77, 2, KEY, OBJECT, Durability.FSYNC, 1_000));
        assertThat(home.stored()).isEqualTo(OBJECT);
        assertThat(home.sent(WriteAck.class)).hasSize(1);
    }

    @Test
    void nodeThatMergesIsNotDoneWithoutEnoughCompleteReplicas() {
        home.become(2, Loss.NONE, 1);
        home.step(new ReplicationInput.StandingChanged(Standing.MERGING));
        var asked = home.sent(PageRequest.class).getLast();
        home.hear(asked.to(), new PageAnswer(asked.message().id(), 0, List.of(), End.LAST));
        home.run(2_000);
        assertThat(home.receivers(PageRequest.class)).containsOnly(id(2));
        assertThat(home.effects).noneMatch(ReplicationEffect.Merged.class::isInstance);
    }

    @Test
    void voteIsNotCastAnyMoreWhenTheNodeTurnedIncompleteMeanwhile() {
        home.readsWait = true;
        home.hear(id(1), new ReadReplica(77, 1, KEY, Detail.OBJECT, 1_000));
        home.become(2, Loss.NONE, 0);
        home.finishOne();
        assertThat(home.refusals()).containsExactly(Reason.NOT_COMPLETE);
    }

    // ---- loss

    @Test
    void shardThatMayHaveLostWritesStopsUntilAPersonAccepts() {
        home.become(2, Loss.POSSIBLE, 1, 2);
        for (long request : List.of(home.get(), home.put("value", null))) {
            assertThat(failure(request).code()).isEqualTo(ErrorCode.POSSIBLE_LOSS);
            assertThat(failure(request).outcome()).isEqualTo(Outcome.NOT_APPLIED);
        }
        home.become(2, Loss.ACCEPTED, 1, 2);
        long put = home.put("value", null);
        home.acknowledgeWrites();
        assertThat(home.replyTo(put)).isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void afterAnAcceptedLossIncompleteReplicasAloneHoldNothing() {
        home.become(2, Loss.ACCEPTED, 1, 2);
        home.storesWait = true;
        long put = home.put("value", null);
        home.acknowledgeWrites();
        assertThat(home.replyTo(put)).isNull();
        home.finishOne();
        assertThat(home.replyTo(put)).isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void writeThatHasLeftIsUnknownWhenTheShardStops() {
        long put = home.put("value", Version.EMPTY);
        home.become(2, Loss.POSSIBLE, 1, 2);
        assertThat(failure(put).code()).isEqualTo(ErrorCode.POSSIBLE_LOSS);
        assertThat(failure(put).outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void writeOfAHomeThatTurnedIncompleteIsNotAcknowledged() {
        long put = home.put("value", Version.EMPTY);
        home.become(2, Loss.NONE, 0);
        home.acknowledgeWrites();
        assertThat(failure(put).outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    // ---- replicas that change during a request

    @Test
    void acknowledgementOfAFormerRowDoesNotCountUnderTheNextOne() {
        home.storesWait = true;
        long put = home.put("value", Version.EMPTY);
        home.acknowledgeWrites();
        var early = home.sent(WriteReplica.class).getLast();
        assertThat(home.replyTo(put)).isInstanceOf(ClientReply.Written.class);

        long next = home.put("next", Version.EMPTY);
        var asked = home.sent(WriteReplica.class).getLast();
        assertThat(asked.message().id()).isNotEqualTo(early.message().id());
        home.hear(id(1), new WriteAck(asked.message().id(), 1));
        home.become(2, Loss.NONE, 1);
        home.finishOne();
        home.finishOne();
        home.hear(id(2), new WriteAck(asked.message().id(), 1));
        assertThat(home.replyTo(next)).isNull();
        home.hear(id(1), new WriteAck(asked.message().id(), 2));
        assertThat(home.replyTo(next)).isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void readRepairIsNotWaitedForAcrossAChangeOfTheRow() {
        home.storesWait = true;
        long get = home.get();
        home.answerReads(OBJECT);
        home.answerReads(OBJECT);
        assertThat(home.replyTo(get)).isNull();
        home.become(2, Loss.NONE, 2);
        assertThat(home.replyTo(get)).isInstanceOfSatisfying(ClientReply.Value.class, value -> {
            assertThat(value.object()).isEqualTo(OBJECT);
            assertThat(value.achieved().repair()).isEqualTo(Achieved.Repair.PENDING);
        });
    }

    @Test
    void bucketIsKnownFromTheMomentItIsTold() {
        Key other = new Key(1, KEY.bytes());
        var read = SampleRequests.of(other, new Operation.Read(), 2, 2);
        Failed early = failure(home.ask(read));
        assertThat(early.code()).isEqualTo(ErrorCode.BUCKET_UNKNOWN);
        assertThat(early.outcome()).isEqualTo(Outcome.NOT_APPLIED);

        home.buckets = List.of(OneOfThree.bucket("default", 2), OneOfThree.bucket("more", 2));
        home.become(1, Loss.NONE);
        long late = home.ask(read);
        home.answerReads(KvObject.ABSENT);
        assertThat(home.replyTo(late)).isInstanceOf(ClientReply.Value.class);
    }

    @Test
    void ringOfAnOlderEpochIsIgnored() {
        home.become(3, Loss.NONE);
        home.effects.clear();
        home.become(2, Loss.POSSIBLE, 1, 2);
        assertThat(home.settled()).isEmpty();
        home.epoch = 3;
        long get = home.get();
        home.answerReads(KvObject.ABSENT);
        assertThat(home.replyTo(get)).isInstanceOf(ClientReply.Value.class);
    }

    @Test
    void homeReadsAgainOnceWritesMayBeOnFewerReplicas() {
        home.runUntilIdle();
        home.buckets = List.of(OneOfThree.bucket("default", 1));
        home.become(1, Loss.NONE);
        home.put("value", null);
        assertThat(home.receivers(ReadReplica.class)).containsExactlyInAnyOrder(id(1), id(2));
    }

    // ---- reporting that work of an earlier epoch has ended

    @Test
    void idleMachineIsSettledAtOnceAtEachRing() {
        home.become(2, Loss.NONE, 1);
        home.become(3, Loss.NONE);
        assertThat(home.settled()).containsExactly(2L, 3L);
    }

    @Test
    void machineIsSettledWhenTheStoresOfFormerRowsAreDurable() {
        home.storesWait = true;
        home.hear(id(1), new WriteReplica(77, 1, KEY, OBJECT, Durability.FSYNC, 1_000));
        home.become(2, Loss.NONE, 1);
        home.run(100);
        assertThat(home.settled()).isEmpty();
        home.finishOne();
        home.run(10);
        assertThat(home.settled()).containsExactly(2L);
    }

    @Test
    void machineIsSettledWhenWhatWaitedForItsTurnHasEnded() {
        home.readsWait = true;
        home.hear(id(1), new WriteReplica(77, 1, KEY, OBJECT, Durability.FSYNC, 1_000));
        home.hear(id(1), new WriteReplica(78, 1, KEY, OBJECT, Durability.FSYNC, 1_000));
        home.become(2, Loss.NONE, 1);
        home.finishOne();
        home.run(10);
        assertThat(home.settled()).isEmpty();
        home.finishOne();
        home.run(10);
        assertThat(home.refusals()).containsExactly(Reason.EPOCH_BEHIND, Reason.EPOCH_BEHIND);
        assertThat(home.settled()).containsExactly(2L);
    }

    @Test
    void machineIsSettledWhenItsRequestsHaveEndedAndInOrder() {
        long put = home.put("value", Version.EMPTY);
        home.become(2, Loss.NONE, 1);
        home.become(3, Loss.NONE, 1);
        home.run(100);
        assertThat(home.settled()).isEmpty();
        home.acknowledgeWrites();
        assertThat(home.replyTo(put)).isInstanceOf(ClientReply.Written.class);
        home.run(10);
        assertThat(home.settled()).containsExactly(2L, 3L);
    }

    @Test
    void whatBeginsUnderTheNewRowIsNotWaitedFor() {
        long put = home.put("value", Version.EMPTY);
        home.become(2, Loss.NONE, 1);
        home.acknowledgeWrites();
        long later = home.put("later", Version.EMPTY);
        home.run(10);
        assertThat(home.replyTo(put)).isInstanceOf(ClientReply.Written.class);
        assertThat(home.replyTo(later)).isNull();
        assertThat(home.settled()).containsExactly(2L);
    }
}
