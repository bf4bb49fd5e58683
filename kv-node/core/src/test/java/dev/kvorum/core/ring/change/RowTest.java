package dev.kvorum.core.ring.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowTest {

    private static final List<NodeId> NODES = List.of(
            new NodeId(0, 0, 1), new NodeId(0, 0, 2), new NodeId(0, 0, 3), new NodeId(0, 0, 4), new NodeId(0, 0, 5));

    /**
     * For every N and W, a shard must report a possible data loss exactly when W or more replicas have lost their data.
     * Those could be all the replicas that acknowledged some write.
     */
    @Test
    void aLossIsPossibleOnceAsManyReplicasAreIncompleteAsAcknowledgeAWrite() {
        for (int replicas = 1; replicas <= NODES.size(); replicas++) {
            for (int write = 1; write <= replicas; write++) {
                Row row = Row.whole(new ShardEntry(0, 1, NODES.subList(0, replicas)));
                for (int lost = 1; lost <= replicas; lost++) {
                    row = row.without(NODES.get(lost - 1), write);
                    assertThat(row.loss()).isEqualTo(lost >= write ? Loss.POSSIBLE : Loss.NONE);
                    assertThat(row.incomplete()).containsExactlyElementsOf(NODES.subList(0, lost));
                }
            }
        }
    }

    /** A read of any N−W+1 replicas must include at least one of the W replicas that acknowledged a write. */
    @Test
    void thoseWhoReadToSeeAllMeetEveryWrite() {
        for (int write = 1; write <= 3; write++) {
            Row row = Row.whole(new ShardEntry(0, 1, NODES.subList(0, 3)));
            for (int holders = 0; holders < 8; holders++) {
                for (int readers = 0; readers < 8; readers++) {
                    boolean enough =
                            Integer.bitCount(holders) >= write && Integer.bitCount(readers) >= row.toSeeAll(write);
                    assertThat(!enough || (holders & readers) != 0).isTrue();
                }
            }
        }
    }

    @Test
    void afterAnAcceptedLossOnlyCompleteReplicasAreReadAndOneOfThemMustHoldAWrite() {
        Row row = Row.whole(new ShardEntry(0, 1, NODES.subList(0, 3)))
                .without(NODES.get(0), 2)
                .without(NODES.get(1), 2);
        assertThat(row.mostOthersToRead()).isEqualTo(2);

        Row accepted = row.with(Loss.ACCEPTED);

        assertThat(accepted.mostOthersToRead()).isZero();
        assertThat(accepted.isFoundOn(NODES.subList(0, 2))).isFalse();
        assertThat(accepted.isFoundOn(new ArrayList<>(NODES.subList(1, 3)))).isTrue();
    }

    @Test
    void whoIsLostTwiceChangesNothing() {
        Row row = Row.whole(new ShardEntry(0, 1, NODES.subList(0, 3))).without(NODES.get(0), 2);
        assertThat(row.without(NODES.get(0), 2)).isSameAs(row);
    }

    @Test
    void whileAShardMovesWritesAndHomesNeedEnoughOfBothSetsAndReadsUseTheFirst() {
        List<NodeId> all = IntStream.range(0, 4)
                .mapToObj(number -> new NodeId(number, 0, number))
                .toList();
        List<NodeId> old = all.subList(0, 3);
        Row moving = new Row(
                new ShardEntry(0, 2, all), all, Loss.NONE, new Move(all.get(0), all.get(3), Move.Stage.COPYING, 1));

        assertThat(moving.isEnoughToWrite(all.subList(1, 3), 2)).isTrue();
        assertThat(moving.isEnoughToTakeOver(all.subList(1, 3)::contains)).isTrue();
        for (List<NodeId> few : List.of(all.subList(0, 2), all.subList(2, 4), List.of(all.get(0), all.get(3)))) {
            assertThat(moving.isEnoughToWrite(few, 2)).isFalse();
            assertThat(moving.isEnoughToTakeOver(few::contains)).isFalse();
        }
        assertThat(moving.voters()).isEqualTo(old);
        assertThat(moving.toSeeAll(2)).isEqualTo(2);
        assertThat(moving.without(all.get(0), 2).without(all.get(1), 2).loss()).isEqualTo(Loss.POSSIBLE);
    }
}
