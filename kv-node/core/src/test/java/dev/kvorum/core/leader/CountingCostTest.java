package dev.kvorum.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.RingChanged;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Accuracy;
import dev.kvorum.core.lane.WatchMessage.CountKeys;
import dev.kvorum.core.lane.WatchMessage.KeysCounted;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.overload.BackgroundScheduler;
import dev.kvorum.core.overload.ClientMeter;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What counts cost a lane that leads eight shards, each of which is one page. */
class CountingCostTest {
    private static final RingChanged RING = ThreeLanes.ring(ThreeLanes.LED, 1, 0);
    private static final int SHARDS = 8;
    private static final int DOOR = 2;

    private final ThreeLanes nodes = new ThreeLanes(ThreeLanes.LED);
    private final Map<Long, WatchMessage.Answer> answers = new HashMap<>();
    private ReplicationEffect.@Nullable Scan page;
    private long pageAskedMs;
    private int pageMs = 20;
    private int pagesRead;
    private long questions;

    @BeforeEach
    void noteScans() {
        nodes.others = (_, effect) -> {
            if (effect instanceof ReplicationEffect.LeaderAnswered(long id, WatchMessage.Answer answer)) {
                answers.put(id, answer);
            } else if (effect instanceof ReplicationEffect.Scan scan && scan.onlyBucket() != null) {
                page = scan;
                pageAskedMs = nodes.nowMs();
            }
        };
    }

    @Test
    void frequentEstimatesOfAFewExpiringKeysCauseNoFurtherScan() {
        long begunMs = nodes.nowMs();
        while (nodes.nowMs() < begunMs + 20_000) {
            for (int shard = 0; shard < SHARDS; shard++) {
                write(shard, new Expiry.After(100));
                ask(shard, Accuracy.ESTIMATE);
            }
            run(250);
        }

        assertThat(pagesRead).isEqualTo(SHARDS);
    }

    @Test
    void frequentEstimatesOfManyExpiringKeysTakeATwentiethOfTheLanesTime() {
        pageMs = 50;
        List<Key> keys = keysOf(0).limit(1_100).toList();
        long begunMs = nodes.nowMs();
        for (int turn = 0; turn < 12; turn++) {
            keys.forEach(key -> nodes.submit(DOOR, key, ThreeLanes.put(1, new Expiry.After(100))));
            run(200);
            ask(0, Accuracy.ESTIMATE);
            run(100);
        }

        assertThat((long) pagesRead).isBetween(2L, 1 + (nodes.nowMs() - begunMs) / 20 / pageMs);
    }

    @ParameterizedTest
    @EnumSource
    void aFirstCountRestsForTheClientsOfOtherLanes(Accuracy accuracy) {
        pageMs = 400;
        var scheduler = new BackgroundScheduler(BackgroundScheduler.DEFAULT_MIN_PER_MILLE);
        nodes.machine(0).paceBy(scheduler);
        IntStream.range(0, SHARDS).forEach(shard -> write(shard, 40 << 10, Expiry.NEVER));
        run(1_000);

        IntStream.range(0, SHARDS).forEach(shard -> ask(shard, accuracy));
        for (int turn = 0; turn < SHARDS; turn++) {
            scheduler.onClients(nodes.nowMs(), new ClientMeter.Sample(0, 0, 0));
            run(pageMs);
        }

        assertThat(pagesRead).isEqualTo(SHARDS / 2);
    }

    @Test
    void smallShardsAreCountedWithoutARestBesideClients() {
        IntStream.range(0, SHARDS).forEach(shard -> write(shard, Expiry.NEVER));

        IntStream.range(0, SHARDS).forEach(shard -> ask(shard, Accuracy.EXACT));
        for (int turn = 0; turn < SHARDS; turn++) {
            write(0, Expiry.NEVER);
            run(pageMs);
        }

        assertThat(pagesRead).isEqualTo(SHARDS);
    }

    @Test
    void anEstimateDoesNotWaitForAScanThatIsKnownToBeSlow() {
        pageMs = 400;
        write(0, new Expiry.After(2_000));
        ask(0, Accuracy.ESTIMATE);
        run(10_000);

        assertThat(answers).containsKey(ask(0, Accuracy.ESTIMATE));
        run(500);

        assertThat(keys(ask(0, Accuracy.ESTIMATE))).isZero();
    }

    @Test
    void onlyTheFirstOfFrequentEstimatesFlushes() {
        ask(0, Accuracy.ESTIMATE);
        run(2_000);
        write(0, Expiry.NEVER);
        assertThat(keys(ask(0, Accuracy.ESTIMATE))).isEqualTo(1);
        run(250);
        write(0, Expiry.NEVER);
        long rounds = rounds();

        assertThat(keys(ask(0, Accuracy.ESTIMATE))).isEqualTo(1);

        assertThat(rounds()).isEqualTo(rounds);
    }

    @Test
    void theCountsOfADeletedBucketAreDropped() {
        List<Long> waiting = List.of(ask(0, Accuracy.EXACT), ask(1, Accuracy.EXACT), ask(2, Accuracy.EXACT));
        List<BucketSettings> buckets = List.of(ThreeLanes.LED.deleted(), BucketSettings.led("other"));

        nodes.tell(0, new RingChanged(RING.ring(), buckets, RING.rows(), new TreeSet<>(), RING.features()));
        run(500);

        assertThat(nodes.leaders(0).serves(0)).isTrue();
        assertThat(waiting).map(answers::get).containsOnly(Unanswered.UNAVAILABLE);
        assertThat(pagesRead).isEqualTo(1);
    }

    private static SlotRange slots(int shard) {
        return SlotRange.of(RING.ring(), shard);
    }

    private void write(int shard, Expiry expiry) {
        write(shard, 1, expiry);
    }

    private static Stream<Key> keysOf(int shard) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> ThreeLanes.key("k" + number))
                .filter(one -> slots(shard).contains(one.slot()));
    }

    private void write(int shard, int bytes, Expiry expiry) {
        Key key = keysOf(shard).findFirst().orElseThrow();
        assertThat(nodes.reply(nodes.submit(DOOR, key, ThreeLanes.put(bytes, expiry)))
                        .failure())
                .isNull();
    }

    private long ask(int shard, Accuracy accuracy) {
        nodes.tell(DOOR, new ReplicationInput.AskLeader(++questions, 0, new CountKeys(slots(shard), 0, accuracy, 0)));
        nodes.run(0);
        return questions;
    }

    private long keys(long question) {
        return answers.get(question) instanceof KeysCounted counted
                ? counted.databases().getFirst().keys()
                : -1;
    }

    private long rounds() {
        return nodes.count(LeaderMessage.Propose.class) + nodes.count(LeaderMessage.ProposePart.class);
    }

    private void run(int ms) {
        for (int passed = 0; passed < ms; passed += 10) {
            nodes.run(10);
            ReplicationEffect.Scan due = page;
            if (due != null && nodes.nowMs() >= pageAskedMs + pageMs) {
                page = null;
                pagesRead++;
                nodes.answer(0, due);
                nodes.run(0);
            }
        }
    }
}
