package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutOrder.Extent;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.lane.cut.CutResult.Refused;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CutsTest {
    private static final Key KEY = ThreeLanes.key("{slot}a");
    private static final Key OTHER = ThreeLanes.key("{slot}b");
    private static final Ring RING = ThreeLanes.ring(ThreeLanes.QUORUM, 1, 0).ring();
    private static final int SHARD = RING.shardOf(KEY.slot());

    private final List<ReplicationEffect.Pin> pins = new ArrayList<>();
    private final List<CutResult> results = new ArrayList<>();
    private long lastId;
    private int waits;

    @Test
    void sourceFetchesWhatTheOtherTwoHaveAcknowledgedAlsoWhileTheSlotNeverAgrees() {
        ThreeLanes nodes = cluster(ThreeLanes.QUORUM);
        nodes.lost = sent -> sent.to() == 2 && sent.isWrite();
        write(nodes, KEY);
        assertThat(nodes.disks.get(2).objects).isEmpty();

        ask(nodes, 2, 2, Extent.WHOLE);
        for (int tick = 0; tick < 10; tick++) {
            write(nodes, OTHER);
            nodes.run(10);
        }

        assertThat(nodes.disks.get(2).objects).containsKey(KEY);
        assertThat(extentAfterPin(nodes, 2)).isEqualTo(Extent.WHOLE);
    }

    @Test
    void equalReplicasReadNoObjectAndOneNodeMayBeAway() {
        ThreeLanes nodes = cluster(ThreeLanes.QUORUM);
        write(nodes, KEY);
        nodes.kill(0);

        ask(nodes, 2, 2, Extent.PARTIAL);

        assertThat(extentAfterPin(nodes, 2)).isEqualTo(Extent.WHOLE);
        assertThat(nodes.count(ReplicationMessage.HashRequest.class)).isOne();
        assertThat(nodes.count(ReplicationMessage.FetchRequest.class)).isZero();
    }

    @Test
    void writeQuorumOfOneNeedsAllReplicasOrGivesAPartialCut() {
        ThreeLanes nodes = cluster(ThreeLanes.QUORUM);
        nodes.kill(0);

        ask(nodes, 2, 1, Extent.WHOLE);
        assertThat(results).containsExactly(Refused.LACKS_REPLICAS);

        ask(nodes, 2, 1, Extent.PARTIAL);
        assertThat(extentAfterPin(nodes, 2)).isEqualTo(Extent.PARTIAL);
    }

    @Test
    void mergingNodeCountsNeitherAsSourceNorAsPeer() {
        ThreeLanes nodes = cluster(ThreeLanes.QUORUM);
        nodes.kill(0);
        nodes.tell(1, new ReplicationInput.StandingChanged(Standing.MERGING));

        ask(nodes, 2, 2, Extent.WHOLE);
        ask(nodes, 1, 2, Extent.WHOLE);

        assertThat(results).containsExactly(Refused.LACKS_REPLICAS, Refused.LACKS_REPLICAS);
    }

    @Test
    void equalHashesOfAReplicaWithALaterEpochDoNotCount() {
        ThreeLanes nodes = cluster(ThreeLanes.QUORUM);
        nodes.kill(0);
        nodes.tell(1, ThreeLanes.ring(ThreeLanes.QUORUM, 2, 0));

        ask(nodes, 2, 2, Extent.WHOLE);

        assertThat(results).containsExactly(Refused.LACKS_REPLICAS);
    }

    @Test
    void newEpochBeforeThePinInterruptsTheCut() {
        ThreeLanes nodes = cluster(ThreeLanes.QUORUM);
        ask(nodes, 2, 2, Extent.WHOLE);

        nodes.renewEpochs(0);
        pin(nodes, 2);

        assertThat(results).containsExactly(Refused.INTERRUPTED);
    }

    @Test
    void leaderPinsOnlyWhenItHasPublishedWhatItHasAnswered() {
        ThreeLanes nodes = cluster(ThreeLanes.LED);
        nodes.disks.forEach(disk -> disk.refusesObjects = true);
        write(nodes, KEY);

        ask(nodes, 0, 2, Extent.WHOLE);
        nodes.run(100);
        assertThat(pins).isEmpty();
        nodes.disks.forEach(disk -> disk.refusesObjects = false);
        nodes.run(1_000);

        assertThat(nodes.disks.getFirst().objects).containsKey(KEY);
        assertThat(extentAfterPin(nodes, 0)).isEqualTo(Extent.WHOLE);
    }

    @Test
    void leaderAnswersWritesDuringThePauseAndPublishesThemEvenIfNoPinComes() {
        ThreeLanes nodes = cluster(ThreeLanes.LED);
        ask(nodes, 0, 2, Extent.WHOLE);

        write(nodes, KEY);
        assertThat(nodes.disks).allMatch(disk -> disk.objects.isEmpty());
        nodes.run(2_100);

        assertThat(results).containsExactly(Refused.INTERRUPTED);
        assertThat(nodes.disks).allMatch(disk -> disk.objects.containsKey(KEY));
    }

    @Test
    void onlyALeaderThatAMajorityStillFollowsIsASource() {
        ThreeLanes nodes = cluster(ThreeLanes.LED);
        ask(nodes, 1, 2, Extent.WHOLE);
        ask(nodes, 0, 2, Extent.WHOLE);

        nodes.lost = sent -> sent.message() instanceof LeaderMessage;
        pin(nodes, 0);
        nodes.run(5_100);

        assertThat(results).containsExactly(Refused.NOT_SOURCE, Refused.INTERRUPTED);
    }

    @Test
    void partOfAJointCutPinsWhenItIsToldAndOutlastsItsClosing() {
        ThreeLanes nodes = drained();
        resume(nodes);
        nodes.run(1_500);

        assertThat(extentAfterPin(nodes, 0)).isEqualTo(Extent.WHOLE);
    }

    @Test
    void partOfAJointCutDoesNotPinAfterItsShardHasReopened() {
        ThreeLanes nodes = drained();
        nodes.run(1_000);
        resume(nodes);

        assertThat(pins).isEmpty();
        assertThat(results).containsExactly(Refused.REOPENED);
    }

    @Test
    void exportHoldsWritesButNotReadsUntilItsPauseAndThenKeepsThemOutOfThePin() {
        ThreeLanes nodes = drainedForExport();
        long write = nodes.submit(1, KEY, new Operation.Add(1));
        assertThat(nodes.reply(nodes.submit(1, KEY, new Operation.Read()))).isInstanceOf(ClientReply.Value.class);
        nodes.run(500);
        assertThat(nodes.isAnswered(write)).isFalse();

        resume(nodes);

        assertThat(nodes.reply(write)).isInstanceOf(ClientReply.Written.class);
        assertThat(nodes.disks).allMatch(disk -> disk.objects.isEmpty());
        assertThat(extentAfterPin(nodes, 0)).isEqualTo(Extent.WHOLE);
    }

    @Test
    void heldWritesSucceedWhenTheExportNeverGoesOn() {
        ThreeLanes nodes = drainedForExport();
        long write = nodes.submit(1, KEY, new Operation.Add(1));
        nodes.run(1_100);

        assertThat(results).containsExactly(Refused.REOPENED);
        assertThat(nodes.reply(write)).isInstanceOf(ClientReply.Written.class);
    }

    @Test
    void backupDisplacesTheCutOfAnExportButNotTheOtherWayRound() {
        ThreeLanes nodes = drainedForExport();
        ask(nodes, 0, 2, Extent.WHOLE);
        write(nodes, KEY);
        askForExport(nodes);
        nodes.run(0);

        assertThat(results).containsExactly(Refused.INTERRUPTED, Refused.INTERRUPTED);
        assertThat(extentAfterPin(nodes, 0)).isEqualTo(Extent.WHOLE);
    }

    private ThreeLanes drainedForExport() {
        ThreeLanes nodes = cluster(ThreeLanes.LED);
        askForExport(nodes);
        nodes.run(3_000);
        resume(nodes);
        assertThat(waits).isEqualTo(2);
        return nodes;
    }

    private void askForExport(ThreeLanes nodes) {
        var order = new CutOrder(SHARD, SlotRange.of(RING, SHARD), 1, 2, Extent.WHOLE, 1_000, false, KEY.baseBucket());
        nodes.tell(0, new ReplicationInput.CutAsked(++lastId, order));
    }

    private ThreeLanes drained() {
        ThreeLanes nodes = cluster(ThreeLanes.LED);
        var order = new CutOrder(SHARD, SlotRange.of(RING, SHARD), 1, 2, Extent.WHOLE, 1_000);
        nodes.tell(0, new ReplicationInput.CutAsked(++lastId, order));
        nodes.run(3_000);
        assertThat(waits).isOne();
        resume(nodes);
        assertThat(waits).isEqualTo(2);
        assertThat(pins).isEmpty();
        return nodes;
    }

    private void resume(ThreeLanes nodes) {
        nodes.tell(0, new ReplicationInput.CutResumed(lastId, SHARD));
        nodes.run(50);
    }

    private ThreeLanes cluster(BucketSettings bucket) {
        ThreeLanes nodes = new ThreeLanes(bucket);
        nodes.others = (node, effect) -> {
            switch (effect) {
                case ReplicationEffect.Pin pin -> pins.add(pin);
                case ReplicationEffect.CutEnded ended -> results.add(ended.result());
                case ReplicationEffect.CutWaits _ -> waits++;
                case ReplicationEffect.Scan scan -> nodes.answer(node, scan);
                default -> {}
            }
        };
        return nodes;
    }

    private static void write(ThreeLanes nodes, Key key) {
        assertThat(nodes.reply(nodes.submit(0, key, new Operation.Add(1)))).isInstanceOf(ClientReply.Written.class);
    }

    private void ask(ThreeLanes nodes, int node, int weakestWrite, Extent least) {
        var order = new CutOrder(SHARD, SlotRange.of(RING, SHARD), 1, weakestWrite, least);
        nodes.tell(node, new ReplicationInput.CutAsked(++lastId, order));
        nodes.run(0);
    }

    private void pin(ThreeLanes nodes, int node) {
        nodes.tell(node, new ReplicationInput.Pinned(pins.getLast().id(), SHARD));
        nodes.run(0);
    }

    private Extent extentAfterPin(ThreeLanes nodes, int node) {
        pin(nodes, node);
        return ((CutResult.Taken) results.getLast()).extent();
    }
}
