package dev.kvorum.core.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.kvorum.core.ring.Traffic.Cluster;
import dev.kvorum.core.ring.Traffic.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the rules, which hold whatever the measured constants are. */
class TrafficTest {

    private static final Cluster THREE = new Cluster(3, 3, 3);
    private static final Cluster NINE = new Cluster(9, 3, 3);

    @ParameterizedTest
    @CsvSource(textBlock = """
            # kind, percentage of writes, zones, factor, crossings
            QUORUM,       100, 3, 3, 2.667
            ONE_SLOT,     100, 3, 3, 2.667
            TRANSACTIONS, 100, 3, 3, 5.333
            QUORUM,       100, 2, 3, 1.833
            QUORUM,       100, 3, 5, 3.867
            QUORUM,       100, 3, 1, 0.667
            QUORUM,       100, 1, 3, 0
            QUORUM,         0, 3, 3, 0
            QUORUM,         0, 4, 3, 0.25
            LEADER,         0, 3, 3, 0.667
            CROSS_SLOT,    50, 3, 3, 1.667
            """)
    void aValueCrossesOnceToEachRemoteReplicaAndOnceIfItIsForwarded(
            Kind kind, int writePercent, int zones, int factor, double crossings) {
        var cluster = new Cluster(12, zones, factor);
        long ofLargerValues = of(kind, 1_100, 1_000, writePercent, cluster).zoneBytes();
        long ofSmallerValues = of(kind, 100, 1_000, writePercent, cluster).zoneBytes();

        assertThat((ofLargerValues - ofSmallerValues) / 1e6).isCloseTo(crossings, within(0.002));
    }

    @Test
    void writesShareSyncsOnceTheVolumeIsAlwaysSyncing() {
        assertThat(of(Kind.LEADER, 100, 100, 100, THREE).syncs()).isEqualTo(100);
        assertThat(of(Kind.TRANSACTIONS, 100, 100, 100, THREE).syncs()).isBetween(200L, 300L);
        assertThat(of(Kind.LEADER, 100, 100_000, 100, THREE).syncs()).isEqualTo(500);
    }

    @Test
    void requestsSharePacketsUnderLoad() {
        long idle = of(Kind.QUORUM, 100, 0, 0, THREE).zoneBytes();
        long ofHundred = of(Kind.QUORUM, 100, 100, 0, THREE).zoneBytes() - idle;

        assertThat(of(Kind.QUORUM, 100, 1_000, 0, THREE).zoneBytes() - idle).isEqualTo(10 * ofHundred);
        assertThat(of(Kind.QUORUM, 100, 100_000, 0, THREE).zoneBytes() - idle).isLessThan(800 * ofHundred);
    }

    @Test
    void largeValuesNeedMoreIopsThanTheirSyncs() {
        Traffic small = of(Kind.QUORUM, 100, 100, 100, THREE);
        Traffic large = of(Kind.QUORUM, 1 << 20, 100, 100, THREE);

        assertThat(large.syncs()).isEqualTo(small.syncs());
        assertThat(large.writeIops()).isGreaterThan(small.writeIops() + 100 * 4);
        assertThat(large.uncachedReadIops()).isGreaterThanOrEqualTo(4 * small.uncachedReadIops());
    }

    @Test
    void moreNodesRelieveEachVolumeExceptInASingleShard() {
        assertThat(of(Kind.CROSS_SLOT, 100, 300, 100, NINE).syncs()).isEqualTo(100);
        assertThat(of(Kind.ONE_SLOT, 100, 300, 100, NINE).syncs()).isEqualTo(300);
        assertThat(of(Kind.QUORUM, 100, 900, 0, NINE).uncachedReadIops()).isEqualTo(200);
        assertThat(of(Kind.CROSS_SLOT, 100, 900, 0, NINE).uncachedReadIops()).isEqualTo(100);
        assertThat(of(Kind.ONE_SLOT, 100, 900, 0, NINE).uncachedReadIops()).isEqualTo(900);
    }

    @Test
    void anIdleClusterSendsBytesOnlyIfItSpansZones() {
        assertThat(of(Kind.QUORUM, 100, 0, 0, THREE).zoneBytes()).isPositive();
        assertThat(of(Kind.QUORUM, 100, 0, 0, new Cluster(3, 1, 3))).isEqualTo(new Traffic(0, 0, 0, 0));
    }

    @Test
    void oneNodeHasOneReplicaInOneZone() {
        Traffic traffic = of(Kind.QUORUM, 100, 100, 100, new Cluster(1, 3, 3));

        assertThat(traffic.syncs()).isEqualTo(100);
        assertThat(traffic.zoneBytes()).isZero();
    }

    @Test
    void aMonthHasThirtyDays() {
        assertThat(new Traffic(0, 0, 0, 1_000_000).zoneGbPerMonth()).isEqualTo(2_592);
    }

    @ParameterizedTest
    @EnumSource
    void theLargestFiguresDoNotOverflow(Kind kind) {
        Traffic traffic = of(kind, 1 << 30, 1_000_000_000, 100, new Cluster(100_000, 18, 7));

        assertThat(traffic.zoneBytes()).isGreaterThan(7L << 59);
        assertThat(traffic.zoneGbPerMonth()).isPositive();
        assertThat(traffic.writeIops()).isPositive();
    }

    /** Without {@code nodes} the estimate counts, which tiny volumes or cores raise to trillions. */
    @ParameterizedTest
    @EnumSource
    void theLargestEstimatesOfNodesDoNotOverflow(Kind kind) {
        Traffic former = of(kind, 1 << 30, 1_000_000_000, 100, new Cluster(100_000, 18, 7));
        long smallBytes =
                of(kind, 100, 1_000_000_000, 100, new Cluster(100_000, 18, 7)).zoneBytes();
        for (long nodes = 200_000; nodes < 20_000_000_000_000L; nodes *= 2) {
            var cluster = new Cluster(nodes, 18, 7);
            Traffic traffic = of(kind, 1 << 30, 1_000_000_000, 100, cluster);

            assertThat(traffic.writeIops())
                    .isBetween(kind == Kind.ONE_SLOT ? former.writeIops() : 0, former.writeIops());
            assertThat(traffic.zoneBytes()).isGreaterThanOrEqualTo(former.zoneBytes());
            assertThat(of(kind, 100, 1_000_000_000, 100, cluster).zoneBytes()).isGreaterThan(smallBytes);
            former = traffic;
        }
    }

    private static Traffic of(Kind kind, long valueBytes, long ops, long writePercent, Cluster cluster) {
        return Traffic.of(kind, new Capacity.Stock(1, 16, valueBytes), new Capacity.Load(ops, writePercent), cluster);
    }
}
