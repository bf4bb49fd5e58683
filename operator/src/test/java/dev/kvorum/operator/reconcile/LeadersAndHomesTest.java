package dev.kvorum.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.node.BootstrapDocument.Bucket;
import dev.kvorum.operator.node.RingOrder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeadersAndHomesTest {

    private final Ground ground = Ground.ofThree().runUntilIdle();

    @Test
    void aLeaderBucketIgnoresTheClustersLevelsAndTwoBucketsCanSwapTheirNumbers() {
        assertThat(Serialization.asJson(ground.nodes.authority().buckets())).doesNotContain("database");
        for (int number : new int[] {1, 2}) {
            ground.apply("replication: {read: one}\nbuckets: [{name: default, database: " + (3 - number)
                    + "}, {name: locks, mode: leader, database: " + number + "}]");
            assertThat(ground.nodes.authority().buckets())
                    .containsExactlyInAnyOrder(
                            new Bucket("default", "quorum", "siblings", "one", "quorum", false, 3 - number),
                            new Bucket("locks", "leader", "siblings", "quorum", "quorum", false, number));
        }
    }

    @Test
    void traitsAtTheirDefaultsAreNotSentToTheNodes() {
        ground.apply("buckets: [{name: default}, {name: a, oneSlot: false, scripts: false, maxPairBytes: 10240}]");
        assertThat(Serialization.asJson(ground.nodes.authority().buckets()))
                .contains("\"a\"")
                .doesNotContain(
                        "oneSlot", "splitTransactions", "maxPairBytes", "scripts", "maxBytes", "evictionPolicy");
    }

    @Test
    void traitsChangeExceptThatOneSlotStaysAndPairsDoNotShrink() {
        askFor("oneSlot: true, scripts: true");
        var held = new Bucket(
                "redis",
                "leader",
                "siblings",
                "quorum",
                "quorum",
                false,
                null,
                true,
                true,
                20_000,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
        for (String traits : List.of(
                "oneSlot: true, splitTransactions: true, maxPairBytes: 20000",
                "oneSlot: true",
                "maxPairBytes: 20000")) {
            askFor(traits);
            assertThat(ground.nodes.authority().buckets()).as(traits).contains(held);
        }
        assertThat(Serialization.unmarshal(Serialization.asJson(held), Bucket.class))
                .isEqualTo(held);
    }

    @Test
    void settingsOfRedisAreDeclaredChangedAndRemoved() {
        askFor("config: {notify-keyspace-events: Ex, slowlog-max-len: 7}");
        assertThat(sentBuckets()).contains("\"notify-keyspace-events\":\"Ex\"", "\"slowlog-max-len\":7");
        askFor("config: {notify-keyspace-events: ''}");
        assertThat(sentBuckets()).contains("\"config\":{\"notify-keyspace-events\":\"\"}");
        askFor("config: {}");
        assertThat(sentBuckets()).doesNotContain("config");
    }

    @Test
    void aCacheLimitIsSetChangedAndRemoved() {
        askFor("maxBytes: 1.5Gi");
        assertThat(sentBuckets()).contains("\"maxBytes\":1610612736", "\"evictionPolicy\":\"allkeys-lru\"");
        askFor("maxBytes: 200M, evictionPolicy: volatile-lru");
        assertThat(sentBuckets()).contains("\"maxBytes\":200000000", "\"evictionPolicy\":\"volatile-lru\"");
        askFor("scripts: false");
        assertThat(sentBuckets()).doesNotContain("maxBytes", "evictionPolicy");
    }

    private String sentBuckets() {
        return Serialization.asJson(ground.nodes.authority().buckets());
    }

    private void askFor(String traits) {
        ground.apply("buckets: [{name: default}, {name: redis, mode: leader, " + traits + "}]");
    }

    @Test
    void aBusyNodeGivesAHomeAwayAndAnEventSaysWhy() {
        assertThat(loadFirstNode()).singleElement().isInstanceOf(RingOrder.MoveHome.class);
        assertThat(ground.api.all(Event.class).filter(event -> event.getReason().equals("HomeMoved")))
                .map(Event::getMessage)
                .singleElement()
                .asString()
                .contains("shard 3 to demo-zone-b-0: it had 600 of the 1000 requests/s of demo-zone-a-0");
    }

    @Test
    void noHomeMovesUnderManualApproval() {
        ground.apply("rebalance: {approval: Manual}");
        assertThat(loadFirstNode()).isEmpty();
    }

    private List<RingOrder> loadFirstNode() {
        String busy = ground.ring().id("demo-zone-a-0");
        for (long seconds = 0; seconds < 450; seconds += 30) {
            ground.nodes.homeRequests.put(busy, Map.of("0", 400 * seconds, "3", 600 * seconds));
            ground.sample(30);
        }
        return ground.ring().orders();
    }
}
