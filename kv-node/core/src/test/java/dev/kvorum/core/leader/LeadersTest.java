package dev.kvorum.core.leader;

import static dev.kvorum.core.leader.ThreeLanes.KEY;
import static dev.kvorum.core.leader.ThreeLanes.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.LeaderMessage.Accepted;
import dev.kvorum.core.lane.LeaderMessage.Confirm;
import dev.kvorum.core.lane.LeaderMessage.Confirmed;
import dev.kvorum.core.lane.LeaderMessage.Outbid;
import dev.kvorum.core.lane.LeaderMessage.Prepare;
import dev.kvorum.core.lane.LeaderMessage.Propose;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.HashedRead;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.leader.journal.KeptJournal;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CacheLimit;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.ShardLayout;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeadersTest {
    private static final Operation READ = new Operation.Read();
    private static final Operation INCREMENT = new Operation.Add(1);
    private static final List<Key> KEYS =
            IntStream.range(0, 100).mapToObj(i -> key("k" + i)).toList();

    private final ThreeLanes nodes = new ThreeLanes(ThreeLanes.LED, Feature.MEDIAN_CLOCK);

    private long increment(int node, Key key) {
        return nodes.number(nodes.submit(node, key, INCREMENT));
    }

    private Failed failure(long request) {
        return Objects.requireNonNull(nodes.reply(request).failure());
    }

    private void refuseObjects(boolean refuses) {
        nodes.disks.forEach(disk -> disk.refusesObjects = refuses);
    }

    @Test
    void clusterWithoutLeaderBucketHoldsNoElections() {
        var quorum = new ThreeLanes(ThreeLanes.QUORUM);
        assertThat(quorum.reply(quorum.submit(0, KEY, INCREMENT)).failure()).isNull();
        assertThat(quorum.count(LeaderMessage.class)).isZero();
        assertThat(quorum.disks).allMatch(disk -> disk.notes.isEmpty());
    }

    @Test
    void writesBetweenTwoTicksShareOnePublication() {
        increment(1, KEY);
        nodes.run(1_000);
        nodes.sent.clear();
        IntStream.range(0, 10).forEach(_ -> increment(1, KEY));
        assertThat(nodes.count(WriteAck.class)).isZero();
        nodes.run(10);
        assertThat(nodes.count(WriteAck.class)).isEqualTo(2);
        assertThat(nodes.leaders(0).journalBytes()).isZero();
    }

    @Test
    void largeWritesArePublishedWithoutATick() {
        increment(1, KEY);
        nodes.run(1_000);
        nodes.sent.clear();
        for (String name : List.of("{key}a", "{key}b")) {
            nodes.reply(nodes.submit(1, key(name), new Operation.Append(new byte[9_000])));
        }
        assertThat(nodes.count(WriteAck.class)).isEqualTo(4);
    }

    @Test
    void cachesArePublishedWithoutATick() {
        var limit = new CacheLimit(1 << 20, EvictionPolicy.ALLKEYS_LRU);
        assertPublishesAtOnce(new ThreeLanes(ThreeLanes.LED.with(BucketTraits.STANDARD.limitedTo(limit))));
    }

    @Test
    void writesArePublishedWithoutATickBelowTheLevelOfPartialRounds() {
        ReplicationInput.RingChanged former = ThreeLanes.ring(ThreeLanes.LED, 2, 0);
        former.features().remove(Feature.PARTIAL_ROUNDS);
        IntStream.range(0, 3).forEach(node -> nodes.tell(node, former));
        nodes.run(3_000);
        assertPublishesAtOnce(nodes);
    }

    private static void assertPublishesAtOnce(ThreeLanes lanes) {
        lanes.number(lanes.submit(1, KEY, INCREMENT));
        lanes.run(1_000);
        lanes.sent.clear();
        lanes.number(lanes.submit(1, KEY, INCREMENT));
        assertThat(lanes.count(WriteAck.class)).isEqualTo(2);
    }

    @Test
    void idleClusterEmptiesItsJournalsAndThenWritesNothing() {
        increment(1, KEY);
        nodes.run(1_000);
        nodes.sent.clear();
        nodes.disks.forEach(disk -> disk.writes = 0);
        nodes.run(5_000);
        assertThat(nodes.count(LeaderMessage.class)).isZero();
        for (ThreeLanes.Disk disk : nodes.disks) {
            assertThat(disk.writes).isZero();
            assertThat(disk.objects).containsOnlyKeys(KEY);
            assertThat(disk.notes.values())
                    .hasSize(8)
                    .allMatch(note ->
                            KeptJournal.read(List.of(note)).journal().objects().isEmpty());
        }
    }

    @Test
    void readsOfOneTurnShareOneConfirmOnceTheShardsAgree() {
        KEYS.forEach(key -> nodes.reply(nodes.submit(0, key, READ)));
        assertThat(nodes.count(HashedRead.class))
                .as("one for each shard and peer")
                .isEqualTo(16);
        nodes.sent.clear();
        List<Long> reads = KEYS.stream().map(key -> nodes.submit(0, key, READ)).toList();
        assertThat(reads).allMatch(read -> nodes.reply(read) instanceof ClientReply.Value);
        assertThat(nodes.sent)
                .extracting(ThreeLanes.Sent::message)
                .hasExactlyElementsOfTypes(Confirm.class, Confirmed.class);
    }

    @Test
    void forwarderConfirmsItsOwnReadUnlessItHasPromisedAHigherTerm() {
        nodes.lost = sent -> sent.message() instanceof Confirm || sent.message() instanceof Outbid;
        assertThat(nodes.reply(nodes.submit(1, KEY, READ)).failure()).isNull();
        var higher = new Prepare(1, new ShardLayout(8, 0).shardOf(KEY.slot()), new Term(1, 1_000, 0));
        nodes.tell(1, new ReplicationInput.Received(ThreeLanes.id(2), higher));
        assertThat(failure(nodes.submit(1, KEY, READ)).outcome()).isEqualTo(Outcome.NOT_APPLIED);
    }

    @Test
    void readTurnsToAnotherReplicaAndFailsWithoutAny() {
        nodes.reply(nodes.submit(0, KEY, READ));
        nodes.lost = sent -> sent.message() instanceof Confirm && sent.to() == 1;
        assertThat(nodes.reply(nodes.submit(0, KEY, READ)).failure()).isNull();
        nodes.lost = sent -> sent.message() instanceof Confirm;
        assertThat(failure(nodes.submit(0, KEY, READ)).outcome()).isEqualTo(Outcome.NOT_APPLIED);
    }

    @Test
    void undecidedWriteIsNeitherShownNorStored() {
        nodes.lost = sent -> sent.message() instanceof Propose;
        long write = nodes.submit(0, KEY, INCREMENT);
        long read = nodes.submit(0, KEY, READ);
        assertThat(failure(write).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(failure(read).code()).isEqualTo(ErrorCode.TIMEOUT);
        assertThat(nodes.disks).allMatch(disk -> disk.objects.isEmpty());
    }

    @Test
    void successorFindsAWriteThatItsOwnStoreLacks() {
        nodes.disks.get(1).refusesObjects = true;
        increment(0, KEY);
        nodes.run(1_000);
        nodes.kill(0);
        assertThat(increment(2, KEY)).isEqualTo(2);
    }

    @Test
    void unpublishedWritesOutliveASplitAndRestarts() {
        refuseObjects(true);
        KEYS.forEach(key -> increment(0, key));
        nodes.lost = sent -> sent.message() instanceof Prepare prepare && prepare.shard() >= 8;
        nodes.renewEpochs(1);
        nodes.run(100);
        IntStream.range(0, 3).forEach(nodes::kill);
        nodes.lost = sent -> false;
        nodes.start(1);
        nodes.start(2);
        assertThat(KEYS).allMatch(key -> increment(2, key) == 2);
    }

    @Test
    void writesInFlightAtANewEpochCountOnce() {
        nodes.lost = sent -> sent.message() instanceof Accepted;
        List<Long> writes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            writes.add(nodes.submit(1, KEY, INCREMENT));
            nodes.run(10);
        }
        assertThat(writes).noneMatch(nodes::isAnswered);
        nodes.lost = sent -> false;
        nodes.renewEpochs(0);
        assertThat(writes).extracting(nodes::number).containsExactly(1L, 2L, 3L);
    }

    @Test
    void writeInFlightIsAnsweredAlthoughTheNextTermEndsInItsFirstRound() {
        nodes.lost = sent -> sent.message() instanceof Accepted;
        long write = nodes.submit(1, KEY, INCREMENT);
        nodes.run(10);
        nodes.renewEpochs(0);
        nodes.run(50);
        assertThat(nodes.isAnswered(write)).isFalse();
        nodes.lost = sent -> false;
        nodes.renewEpochs(0);

        assertThat(nodes.number(write)).isEqualTo(1);
        assertThat(increment(1, KEY)).isEqualTo(2);
    }

    @Test
    void writesWaitWhileTheJournalsAreFullAndReadsGoOn() {
        refuseObjects(true);
        var put = ThreeLanes.put(10_000);
        List<Long> writes = IntStream.range(0, 800)
                .mapToObj(i -> nodes.submit(0, key("k" + i), put))
                .toList();
        nodes.run(50);
        assertThat(nodes.leaders(0).journalBytes()).isBetween(6_200_000L, (6L << 20) + 11_000);
        assertThat(nodes.reply(nodes.submit(0, KEY, READ)).failure()).isNull();
        refuseObjects(false);
        assertThat(writes).allMatch(write -> nodes.reply(write) instanceof ClientReply.Written);
        nodes.run(10);
        assertThat(nodes.leaders(0).journalBytes()).isZero();
    }

    @Test
    void expiryIsRightAgainAfterAllClocksWereADayAheadAndRevisionsRise() {
        nodes.clocksAheadMs = 86_400_000;
        nodes.run(12_000);
        long revision = nodes.reply(nodes.submit(
                        0,
                        KEY,
                        new Operation.Put(Kind.BYTES, "", new byte[1], new Expiry.After(1_000), new Condition.None())))
                .revision();
        assertThat(Hlc.millis(revision)).isGreaterThan(86_400_000);
        nodes.run(1_100);
        assertThat(nodes.reply(nodes.submit(0, KEY, READ)).failure()).isNull();
        nodes.clocksAheadMs = 0;
        nodes.run(12_000);
        var lock = new Operation.Put(
                Kind.BYTES, "", new byte[1], new Expiry.At(nodes.nowMs() + 1_000), new Condition.Absent());
        assertThat(nodes.reply(nodes.submit(0, KEY, lock)).revision()).isGreaterThan(revision);
        nodes.run(900);
        assertThat(nodes.reply(nodes.submit(0, KEY, lock))).isInstanceOf(ClientReply.ConditionFailed.class);
        nodes.run(200);
        assertThat(nodes.reply(nodes.submit(0, KEY, lock))).isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void fullDisksRefuseWritesButElectALeaderForReads() {
        increment(0, KEY);
        IntStream.range(0, 3).forEach(node -> nodes.tell(node, new ReplicationInput.DiskFull()));
        nodes.kill(0);
        assertThat(failure(nodes.submit(2, KEY, INCREMENT)).code()).isEqualTo(ErrorCode.STORAGE_FULL);
        assertThat(nodes.reply(nodes.submit(2, KEY, READ)).revision()).isPositive();
    }
}
