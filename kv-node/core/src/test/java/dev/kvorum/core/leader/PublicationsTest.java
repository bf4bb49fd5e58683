package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationMessage.WriteByReference;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SampleRequests;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Rules 30 to 32. The keys a and b lie in different shards. */
class PublicationsTest {
    private static final Key A = ThreeLanes.key("a");
    private static final BucketSettings SHARDED = ThreeLanes.LED.with(
            new BucketTraits(false, false, BucketTraits.MAX_PIECE_BYTES, false).with(CrossSlot.ORDER_BY_CONNECTION));

    private final ThreeLanes nodes = new ThreeLanes(SHARDED, Feature.PUBLICATION_BY_REFERENCE, Feature.DEFERRED_SYNCS);

    /** Fails if the request waits for time to pass, as it would for a deferred write. */
    private ClientReply atOnce(long request) {
        nodes.run(0);
        assertThat(nodes.isAnswered(request)).as("answered without a tick").isTrue();
        assertThat(nodes.reply(request).failure()).isNull();
        return nodes.reply(request);
    }

    private void put(int bytes) {
        atOnce(nodes.submit(0, A, ThreeLanes.put(bytes)));
    }

    private void assertAllStore(int bytes) {
        assertThat(nodes.disks).allMatch(disk -> disk.read(A).valueBytes() == bytes);
    }

    private void assertAllDefer() {
        assertThat(nodes.disks).noneMatch(disk -> disk.deferred.isEmpty());
    }

    @Test
    void aValueGoesOnlyOnceToEachReplica() {
        put(1_000);
        nodes.run(100);

        assertAllStore(1_000);
        assertThat(nodes.writes()).isEmpty();
        assertThat(nodes.count(WriteByReference.class)).isEqualTo(2);
        assertThat(nodes.leaders(0).journalBytes()).isZero();
    }

    @Test
    void aReplicaThatHasMissedTheRoundGetsTheValueAndDoesNotTakeAnOlderOne() {
        put(1_000);
        nodes.lost = sent -> sent.to() == 2 && sent.message().valueBytes() > 0 && !sent.isWrite();
        put(2_000);
        nodes.run(10);

        assertAllStore(2_000);
        assertThat(nodes.writes()).hasSize(1);
    }

    private long bytesSentTo(int node) {
        return nodes.sent.stream()
                .filter(sent -> sent.to() == node)
                .mapToLong(sent -> sent.message().valueBytes())
                .sum();
    }

    @Test
    void aValueOfATransactionAcrossSlotsGoesOnlyOnceToEachReplica() {
        long before = bytesSentTo(2);
        atOnce(nodes.submit(0, "MSET b 1 a " + "x".repeat(10_000)));
        nodes.run(100);

        assertAllStore(10_000);
        assertThat(bytesSentTo(2) - before).isBetween(10_000L, 12_000L);
    }

    @Test
    void theNextLeaderFindsAValueThatACommitHasOnlyNamed() {
        nodes.lost = ThreeLanes.Sent::isWrite;
        atOnce(nodes.submit(0, "MSET b 1 a " + "x".repeat(10_000)));
        nodes.run(50);
        assertThat(nodes.count(LeaderMessage.ProposeByReference.class)).isEqualTo(2);
        nodes.kill(0);

        assertThat(nodes.answerTo(nodes.submit(2, "STRLEN a"))).isEqualTo(new Answer.Int(10_000));
    }

    @Test
    void aReplicaThatHasMissedTheIntentGetsTheWholeJournal() {
        nodes.lost = sent -> sent.to() == 2 && sent.message().valueBytes() > 10_000 && nodes.count(LeaderMessage.Lagging.class) == 0;
        atOnce(nodes.submit(0, "MSET b 1 a " + "x".repeat(10_000)));
        nodes.run(50);

        assertAllStore(10_000);
        assertThat(nodes.count(LeaderMessage.Lagging.class)).isEqualTo(1);
        assertThat(nodes.writes()).isEmpty();
    }

    @Test
    void nodesOfAnEarlierLevelGetWholeValuesAndDeferNothing() {
        var older = new ThreeLanes(SHARDED);
        older.answerTo(older.submit(0, "MSET a 1 b 2"));
        assertThat(older.disks).allMatch(disk -> disk.deferred.isEmpty());
        older.run(10);

        assertThat(older.disks).allMatch(disk -> disk.deferred.isEmpty());
        assertThat(older.writes()).hasSize(4);
        assertThat(older.count(WriteByReference.class) + older.count(LeaderMessage.SyncDeferred.class))
                .isZero();
    }

    @Test
    void aPublicationSharesTheSyncOfTheNextWrite() {
        put(1_000);
        nodes.run(10);
        assertAllDefer();

        atOnce(nodes.submit(0, "SET b 1"));
        assertThat(nodes.disks).allMatch(disk -> disk.deferred.isEmpty());
    }

    @Test
    void aReadOfOneReplicaDoesNotWaitForTheDeferral() {
        put(1_000);
        nodes.run(10);
        assertAllDefer();

        var value = (ClientReply.Value) atOnce(nodes.submit(2, SampleRequests.of(A, new Operation.Read(), 1, 2)));
        assertThat(value.object().valueBytes()).isEqualTo(1_000);
    }

    @Test
    void aReadOfACommittedKeyDoesNotWaitForTheDeferral() {
        atOnce(nodes.submit(2, "MSET a 1 b 2"));
        assertAllDefer();

        var answered = (ClientReply.Answered) atOnce(nodes.submit(2, "GETRANGE b 0 0"));
        assertThat(((Answer.Bulk) answered.answer()).bytes()).isEqualTo("2".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void noTransactionWaitsForTheDeferredCommitsOfOthers() {
        for (int times = 0; times < 10; times++) {
            atOnce(nodes.submit(times % 3, "MSET a 1 b " + times));
            atOnce(nodes.submit(times % 3, "MSET c" + times + " 1 {b}" + times + " 1"));
            atOnce(nodes.submit(times % 3, times % 2 == 0 ? "MGET a b" : "MSETNX a 1 {b}" + times + " 1"));
        }
    }

    @Test
    void noWriteWaitsForRoomThatDeferredPublicationsTake() {
        for (int times = 0; times < 200; times++) {
            atOnce(nodes.submit(0, ThreeLanes.key("{a}" + times), ThreeLanes.put(times % 7 * 100_000)));
        }
    }
}
