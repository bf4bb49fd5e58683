package dev.kvorum.core.replication;

import static dev.kvorum.core.replication.OneOfThree.KEY;
import static dev.kvorum.core.replication.OneOfThree.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Load;
import dev.kvorum.core.lane.ReplicationEffect.ReadHashes;
import dev.kvorum.core.lane.ReplicationEffect.Rehash;
import dev.kvorum.core.lane.ReplicationEffect.Store;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.HashesRead;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.HashedWrite;
import dev.kvorum.core.lane.ReplicationMessage.RangeHash;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Same;
import dev.kvorum.core.lane.ReplicationMessage.Scope;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.Claims;
import dev.kvorum.core.lane.state.Horizons;
import dev.kvorum.core.lane.state.Links;
import dev.kvorum.core.lane.state.WarmUp;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Limits;
import dev.kvorum.core.version.Sibling;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AgreementTest {

    private static final KvObject THEIRS = value(1, 10);
    private static final KvObject OTHER = value(2, 10);
    private static final Key OF_THE_SLOT = key("{key}2");
    private static final Key ELSEWHERE = key("elsewhere");

    private final OneOfThree node = new OneOfThree();

    @BeforeEach
    void switchOn() {
        node.features.add(Feature.SLOT_AGREEMENT);
        node.become(1, Loss.NONE);
        learnHashes();
    }

    /** Whether an assertion of these tests fails. The simulator's tests call this on code with a planted bug. */
    static boolean findsABug() throws ReflectiveOperationException {
        for (Method test : AgreementTest.class.getDeclaredMethods()) {
            if (test.isAnnotationPresent(Test.class) && fails(test)) {
                return true;
            }
        }
        return false;
    }

    private static boolean fails(Method test) throws ReflectiveOperationException {
        AgreementTest fresh = new AgreementTest();
        fresh.switchOn();
        try {
            test.invoke(fresh);
            return false;
        } catch (InvocationTargetException failed) {
            return failed.getCause() instanceof AssertionError;
        }
    }

    // ---- the replica

    @Test
    void replicaWithTheHomesHashStoresAWriteWithoutALookUp() {
        node.storesWait = true;
        node.hear(id(1), new HashedWrite(write(THEIRS), 0, hash(THEIRS), 17));

        assertThat(node.of(Load.class)).isEmpty();
        assertThat(node.of(Store.class).getFirst())
                .extracting(Store::object, Store::hashChange, Store::deletedBytes)
                .containsExactly(THEIRS, hash(THEIRS), 17);
        assertThat(node.sent(WriteAck.class)).isEmpty();
        node.finishOne();
        assertThat(node.sent(WriteAck.class)).hasSize(1);
    }

    @Test
    void replicaKeepsAValueThatTheHomeLacks() {
        node.hear(id(1), write(OTHER));
        node.hear(id(1), firstWrite(THEIRS));

        assertThat(node.stored().siblingCount()).isEqualTo(2);
    }

    @Test
    void writeWaitsBehindAMergeOfItsKey() {
        node.readsWait = true;
        node.hear(id(1), write(OTHER));
        node.hear(id(1), firstWrite(THEIRS));
        node.finishOne();

        assertThat(node.stored().siblingCount()).isEqualTo(2);
    }

    @Test
    void equalHashesDoNotLiftTheSizeLimit() {
        node.hear(id(1), firstWrite(value(1, Limits.MAX_OBJECT_BYTES)));

        assertThat(node.refusals()).containsExactly(Refused.Reason.TOO_LARGE);
    }

    @Test
    void equalHashesDoNotBringBackAValueFromBeforeTheHorizon() {
        var horizon = new Horizons().raise(0, 2_000);
        node.notes.put(horizon.name(), horizon);
        node.restart(RepairLimits.STANDARD, new ReplicationInput.RingChanged(OneOfThree.ring(1), node.buckets));
        learnHashes();
        assertThat(agreesOn(0)).isTrue();
        node.hear(id(1), firstWrite(THEIRS));

        assertThat(node.refusals()).containsExactly(Refused.Reason.BEFORE_HORIZON);
    }

    @Test
    void equalHashesDoNotPassTheFence() {
        node.become(2, Loss.NONE);
        node.hear(id(1), firstWrite(THEIRS));
        node.hear(id(1), read(0));

        assertThat(node.refusals()).containsExactly(Refused.Reason.EPOCH_BEHIND, Refused.Reason.EPOCH_BEHIND);
    }

    @Test
    void replicaAnswersTheSameWithoutALookUpOnlyForADurableObject() {
        node.storesWait = true;
        node.hear(id(1), firstWrite(THEIRS));
        node.hear(id(1), read(hash(THEIRS)));
        assertThat(node.sent(Same.class)).isEmpty();

        node.finishOne();
        node.hear(id(1), read(hash(THEIRS)));
        assertThat(node.sent(Same.class)).hasSize(1);
        assertThat(node.of(Load.class)).isEmpty();
    }

    @Test
    void replicaTellsWhetherTheWholeShardIsTheSame() {
        assertThat(scopeForNewHome(0)).isEqualTo(Scope.SHARD);
        assertThat(scopeForNewHome(5)).isEqualTo(Scope.SLOT);
    }

    @Test
    void replicaAgreesOnlyOnTheKeyUntilASilentHomeMustHaveStopped() {
        node.peers = Pace.STEADY;
        node.run(WarmUp.SHORTEST_MS);
        node.step(new ReplicationInput.WasAway());
        node.hear(id(1), new Yield(77, 1, 0));
        node.deaf.add(id(1));
        node.run(Links.SILENT_MS + 200);
        node.hear(id(2), new Yield(88, 1, 0));
        assertThat(scopeForNewHome(0)).isEqualTo(Scope.KEY);

        node.run(Claims.MAX_WAIT_MS);
        assertThat(scopeForNewHome(0)).isEqualTo(Scope.SHARD);
    }

    @Test
    void replicaAgreesOnlyOnTheKeyWhileAWriteOfTheShardWaitsForItsLookUp() {
        node.readsWait = true;
        node.hear(id(1), new WriteReplica(77, 1, ELSEWHERE, THEIRS, Durability.FSYNC, 1_000));

        assertThat(scopeForNewHome(0)).isEqualTo(Scope.KEY);
    }

    @Test
    void mergingReplicaDoesNotVoteByItsHash() {
        node.step(new ReplicationInput.StandingChanged(Standing.MERGING));
        node.hear(id(1), read(0));

        assertThat(node.refusals()).containsExactly(Refused.Reason.NOT_COMPLETE);
    }

    // ---- when a hash is unknown

    @Test
    void hashIsReadAgainAfterAFailedWrite() {
        node.storesFail = true;
        node.hear(id(1), firstWrite(THEIRS));
        assertThat(agreesOn(hash(THEIRS))).isFalse();
        assertThat(agreesOn(0)).isFalse();

        learnHashes();
        assertThat(agreesOn(hash(node.stored()))).isTrue();
    }

    @Test
    void hashThatWasReadWhileTheSlotWasWrittenIsNotUsed() {
        node.become(1, Loss.NONE, 0);
        node.become(1, Loss.NONE);
        node.run(10);
        ReadHashes asked = node.of(ReadHashes.class).getFirst();
        node.hear(id(1), write(THEIRS));
        node.step(new HashesRead(asked.id(), new HashTree().hashes(asked.ranges())));

        assertThat(agreesOn(0)).isFalse();
    }

    @Test
    void hashIsNotReadWhileAnObjectOfTheSlotIsOnItsWayToTheDisk() {
        node.become(1, Loss.NONE, 0);
        node.become(1, Loss.NONE);
        node.storesWait = true;
        node.hear(id(1), write(THEIRS));
        node.run(10);

        assertThat(node.of(ReadHashes.class).getFirst().ranges()).noneMatch(slots -> slots.contains(KEY.slot()));
    }

    @Test
    void hashIsUnknownWhileTheStoreComputesItAnew() {
        node.step(new ReplicationInput.CheckAsked());
        Rehash piece = nextRehash();
        while (!piece.slots().contains(KEY.slot())) {
            node.step(new ReplicationInput.Rehashed(piece.id(), 0));
            piece = nextRehash();
        }
        learnHashes();
        assertThat(agreesOn(0)).isFalse();

        node.step(new ReplicationInput.Rehashed(piece.id(), 0));
        learnHashes();
        assertThat(agreesOn(0)).isTrue();
    }

    @Test
    void incompleteReplicaDoesNotAgree() {
        node.become(1, Loss.NONE, 0);
        learnHashes();
        node.hear(id(1), firstWrite(THEIRS));

        assertThat(node.effects).contains(new ReplicationEffect.Trace(ReplicationEffect.Event.WRITE_LOOKED_UP, 0));
    }

    @Test
    void noHashIsSentBelowTheFeatureLevel() {
        node.features.clear();
        node.become(1, Loss.NONE);
        learnHashes();
        node.put("value", null);
        node.answerReads(KvObject.ABSENT);
        node.get();

        assertThat(node.sent(WriteReplica.class)).hasSize(2);
        assertThat(node.sent(ReplicationMessage.Agreeing.class)).isEmpty();
    }

    // ---- the coordinator of a read

    @Test
    void readTakesOneLookUpEvenIfTheReplicaAnswersFirst() {
        node.hear(id(1), firstWrite(THEIRS));
        long request = readWithSlowLookUp();
        assertThat(node.replyTo(request)).isNull();
        node.finishOne();

        assertThat(node.reply(request, ClientReply.Value.class).object()).isEqualTo(THEIRS);
        assertThat(node.of(Load.class)).hasSize(1);
        assertThat(node.sent(ReadReplica.class)).isEmpty();
    }

    @Test
    void theSameDoesNotCountForAnObjectThatWasWrittenDuringTheLookUp() {
        long request = readWithSlowLookUp();
        node.hear(id(1), firstWrite(THEIRS));
        node.finishOne();

        assertThat(node.replyTo(request)).isNull();
        assertThat(node.sent(ReadReplica.class)).hasSize(1);
    }

    @Test
    void readDoesNotWaitForItsOwnStalledDisk() {
        long request = readWithSlowLookUp();
        node.run(60);
        node.answerReads(THEIRS);

        assertThat(node.replyTo(request)).isInstanceOf(ClientReply.Value.class);
    }

    @Test
    void readWhoseOwnLookUpFailsAsksForTheObjects() {
        node.readsFail = true;
        long request = readWithSlowLookUp();
        node.finishOne();
        node.answerReads(THEIRS);

        assertThat(node.replyTo(request)).isInstanceOf(ClientReply.Value.class);
    }

    // ---- take-overs

    @Test
    void homeThatAgreesOnTheShardReadsNoFurtherKey() {
        takeOver(Scope.SHARD);

        assertThat(readsBeforeWriting(ELSEWHERE)).isZero();
        assertThat(node.sent(HashedWrite.class)).hasSize(2);
    }

    @Test
    void homeThatAgreesOnOneSlotStillReadsTheOthers() {
        takeOver(Scope.SLOT);

        assertThat(readsBeforeWriting(OF_THE_SLOT)).isZero();
        assertThat(readsBeforeWriting(ELSEWHERE)).isOne();
    }

    @Test
    void homeThatDiffersInTheSlotReadsEachKey() {
        node.put("value", null);
        var asked = node.sent(HashedRead.class).getFirst();
        node.hear(asked.to(), new ReadAnswer(asked.message().id(), 1, THEIRS.digest(), THEIRS));

        assertThat(node.stored().version().covers(THEIRS.version())).isTrue();
        assertThat(readsBeforeWriting(OF_THE_SLOT)).isOne();
    }

    @Test
    void agreementEndsWithTheNextTakeOver() {
        takeOver(Scope.SHARD);
        node.become(2, Loss.NONE);

        assertThat(readsBeforeWriting(ELSEWHERE)).isOne();
    }

    @Test
    void agreementWithOneReplicaIsTooLittleForABucketWithALowerW() {
        node.buckets = List.of(OneOfThree.bucket("default", 2), OneOfThree.bucket("weak", 1));
        node.become(1, Loss.NONE);
        takeOver(Scope.SHARD);

        assertThat(readsBeforeWriting(new Key(1, ELSEWHERE.bytes()))).isEqualTo(2);
    }

    @Test
    void agreementWithAReplicaThatBacksAnotherHomeCountsForItsKeyAlone() {
        node.yielding = false;
        node.hear(id(1), new ReplicationMessage.NotHome(node.claim().id(), id(1)));
        takeOver(Scope.SHARD);

        assertThat(node.sent(HashedRead.class).getFirst().to()).isEqualTo(id(1));
        assertThat(readsBeforeWriting(ELSEWHERE)).isOne();
    }

    @Test
    void writeDoesNotBuildOnAnObjectThatWasRefusedDuringItsTakeOverRead() {
        node.storesWait = true;
        node.storesFail = true;
        node.hear(id(1), write(THEIRS));
        node.put("value", null);
        node.finishOne();
        node.effects.removeIf(Load.class::isInstance);
        answerSame(Scope.SLOT);

        assertThat(node.of(Load.class)).hasSize(1);
    }

    /** The append must win over an unacknowledged value of a former home, as it does after a read of its key. */
    @Test
    void appendInAnAgreedShardIsStampedNoEarlierThanTheAgreement() {
        node.hear(id(1), write(THEIRS));
        readsBeforeWriting(ELSEWHERE);
        answerSame(Scope.SHARD);
        long agreedHlc = node.of(Store.class).getFirst().object().highestHlc();
        node.run(500);
        node.ask(OneOfThree.request(new Operation.Append(new byte[1]), null));

        assertThat(Hlc.millis(node.stored().highestHlc())).isEqualTo(Hlc.millis(agreedHlc));
    }

    private void takeOver(Scope scope) {
        node.put("value", null);
        answerSame(scope);
    }

    private int readsBeforeWriting(Key key) {
        node.effects.clear();
        var put = new Operation.Put(Kind.BYTES, "", new byte[1], Expiry.NEVER, Condition.NONE);
        node.ask(SampleRequests.of(key, put, 2, 2));
        return node.sent(HashedRead.class).size() + node.sent(ReadReplica.class).size();
    }

    /** Begins a read, which the other replica answers with "the same" while this node's look-up has not returned. */
    private long readWithSlowLookUp() {
        node.readsWait = true;
        long request = node.get();
        answerSame(Scope.SLOT);
        return request;
    }

    private void answerSame(Scope scope) {
        node.sent(HashedRead.class)
                .forEach(asked -> node.hear(asked.to(), new Same(asked.message().id(), node.epoch, scope)));
    }

    /** How far the node agrees with a take-over read of node 2, whose slot of the key is empty. */
    private Scope scopeForNewHome(long shardHash) {
        var read = new ReadReplica(78, 1, KEY, Detail.OBJECT, 1_000);
        node.hear(id(2), new HashedRead(read, 0, new RangeHash(SlotRange.ALL, shardHash)));
        return node.sent(Same.class).getLast().message().scope();
    }

    private boolean agreesOn(long slotHash) {
        int before = node.sent(Same.class).size();
        node.hear(id(1), read(slotHash));
        return node.sent(Same.class).size() > before;
    }

    /** Lets the node ask for the hashes that it lacks, and answers as its store would. */
    private void learnHashes() {
        HashTree tree = new HashTree();
        tree.apply(KEY.slot(), hash(node.stored()));
        for (int tick = 0; tick < 2; tick++) {
            node.run(10);
            node.of(ReadHashes.class)
                    .forEach(asked -> node.step(new HashesRead(asked.id(), tree.hashes(asked.ranges()))));
            node.effects.clear();
        }
    }

    private Rehash nextRehash() {
        int before = node.of(Rehash.class).size();
        while (node.of(Rehash.class).size() == before) {
            node.run(10);
        }
        return node.of(Rehash.class).getLast();
    }

    /** The write of a home whose slot was empty. */
    private static HashedWrite firstWrite(KvObject object) {
        return new HashedWrite(write(object), 0, hash(object), 0);
    }

    private static WriteReplica write(KvObject object) {
        return new WriteReplica(77, 1, KEY, object, Durability.FSYNC, 1_000);
    }

    private static HashedRead read(long slotHash) {
        return new HashedRead(new ReadReplica(78, 1, KEY, Detail.DIGEST, 1_000), slotHash, null);
    }

    private static long hash(KvObject object) {
        return HashTree.hashOf(KEY, object);
    }

    private static KvObject value(long actor, int bytes) {
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(actor, 1), Kind.BYTES, "", 0, Hlc.next(500, 0), new byte[0], new byte[bytes]));
    }

    private static Key key(String name) {
        return new Key(0, name.getBytes(StandardCharsets.UTF_8));
    }
}
