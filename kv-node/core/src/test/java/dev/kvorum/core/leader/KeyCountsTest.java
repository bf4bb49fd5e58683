package dev.kvorum.core.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.WatchMessage.Accuracy;
import dev.kvorum.core.lane.WatchMessage.CountKeys;
import dev.kvorum.core.lane.WatchMessage.KeyCount;
import dev.kvorum.core.lane.WatchMessage.KeysCounted;
import dev.kvorum.core.lane.WatchMessage.Unanswered;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader's counts in a single-shard Redis bucket, whose store gives ten objects a page. */
class KeyCountsTest {
    private static final BucketSettings REDIS = BucketSettings.redis("default");
    private static final SlotRange SLOT = REDIS.slots();
    private static final int DOOR = 2;
    private static final int PAGE = 10;

    private final ThreeLanes nodes = new ThreeLanes(REDIS, Feature.MEDIAN_CLOCK);
    private final Map<Long, WatchMessage.Answer> answers = new HashMap<>();
    private final ArrayDeque<Runnable> slowPages = new ArrayDeque<>();
    private boolean isFirstDatabaseSlow;
    private long questions;
    private int objectsRead;

    @BeforeEach
    void answerScans() {
        nodes.others = (node, effect) -> {
            if (effect instanceof ReplicationEffect.LeaderAnswered(long id, WatchMessage.Answer answer)) {
                answers.put(id, answer);
            } else if (effect instanceof ReplicationEffect.Scan scan && scan.onlyBucket() != null) {
                var page = read(node, scan, scan.onlyBucket());
                if (isFirstDatabaseSlow && scan.onlyBucket() == number(0)) {
                    slowPages.add(() -> nodes.tell(node, page));
                } else {
                    nodes.tell(node, page);
                }
            }
        };
    }

    @Test
    void onlyTheFirstCountReadsObjects() {
        fill(0, 35);
        fill(1, 3);
        assertThat(exact(0)).isEqualTo(35);
        assertThat(objectsRead).isEqualTo(35);

        write(key(0, 0), new Operation.Delete(Condition.NONE));
        write(key(0, 1), ThreeLanes.put(9));
        write(key(0, 50), ThreeLanes.put(1));
        write(key(0, 51), ThreeLanes.put(1));

        assertThat(exact(0)).isEqualTo(36);
        assertThat(objectsRead).isEqualTo(35);
    }

    @Test
    void anExpiryCausesNoScan() {
        fill(0, 35);
        fill(1, 3);
        write(key(1, 0), ThreeLanes.put(1, new Expiry.After(1_000)));
        assertThat(List.of(exact(0), exact(1))).containsExactly(35L, 3L);

        nodes.run(1_000);

        assertThat(List.of(exact(0), exact(1), exact(1))).containsExactly(35L, 2L, 2L);
        assertThat(objectsRead).isEqualTo(35 + 3);
    }

    @Test
    void anEstimateLeavesOutExpiredKeysWithoutAScan() {
        write(key(0, 0), ThreeLanes.put(1, new Expiry.After(1_000)));
        write(key(0, 1), ThreeLanes.put(1, new Expiry.After(60_000)));
        assertThat(exact(0)).isEqualTo(2);
        nodes.run(10_000);

        KeyCount count = counts(ask(estimate())).getFirst();

        assertThat(List.of(count.keys(), count.expiring())).containsExactly(1L, 1L);
        assertThat(count.meanTtlMs()).isBetween(49_000L, 50_000L);
        assertThat(objectsRead).isEqualTo(2);
    }

    @Test
    void keysThatAreWrittenAfterTheClocksWereAheadAreCounted() {
        fill(0, 3);
        assertThat(exact(0)).isEqualTo(3);
        nodes.clocksAheadMs = 3_600_000;
        nodes.run(12_000);
        assertThat(exact(0)).isEqualTo(3);
        nodes.clocksAheadMs = 0;
        nodes.run(12_000);

        write(key(0, 50), ThreeLanes.put(1, new Expiry.After(60_000)));

        assertThat(exact(0)).isEqualTo(4);
    }

    @Test
    void aLongScanEndsAlthoughValuesKeepExpiring() {
        IntStream.range(0, 50)
                .forEach(number -> write(key(0, number), ThreeLanes.put(1, new Expiry.After(1_000L * number + 500))));
        isFirstDatabaseSlow = true;
        long question = ask(new CountKeys(SLOT, number(0), Accuracy.EXACT, 0));

        for (int second = 0; second < 6 && !(answers.get(question) instanceof KeysCounted); second++) {
            if (answers.get(question) instanceof WatchMessage.StillCounting(long sinceMs)) {
                question = ask(new CountKeys(SLOT, number(0), Accuracy.EXACT, sinceMs));
            }
            readSlowPageAfter(1_100);
        }

        assertThat(questions).isGreaterThan(1);
        assertThat(counts(question)).extracting(KeyCount::keys).containsExactly(50L);
        assertThat(objectsRead).isEqualTo(50);
    }

    @Test
    void writesDuringTheScanCountOnce() {
        fill(0, 30);
        isFirstDatabaseSlow = true;
        long question = ask(new CountKeys(SLOT, number(0), Accuracy.EXACT, 0));
        readSlowPageAfter(10);

        for (int number : List.of(5, 15, 25)) {
            write(key(0, number), new Operation.Delete(Condition.NONE));
            write(key(0, number + 1), ThreeLanes.put(2));
        }
        nodes.run(100);
        readSlowPageAfter(300);
        readSlowPageAfter(300);

        assertThat(counts(question)).extracting(KeyCount::keys).containsExactly(27L);
    }

    @Test
    void anEstimateHasAPartOfALargeDatabaseAndAllOfASmallOne() {
        fill(0, 50);
        write(key(7, 0), ThreeLanes.put(1, new Expiry.After(60_000)));
        isFirstDatabaseSlow = true;
        long question = ask(estimate());

        readSlowPageAfter(100);
        nodes.run(300);

        List<KeyCount> shown =
                counts(question).stream().filter(count -> count.keys() > 0).toList();
        assertThat(shown).extracting(KeyCount::database).containsExactly(0, 7);
        assertThat(shown.getFirst().keys()).isEqualTo(PAGE);
        assertThat(shown.getLast().expiring()).isEqualTo(1);
        assertThat(shown.getLast().meanTtlMs()).isBetween(59_000L, 60_000L);
    }

    @Test
    void anEstimateMakesNoIdleShardWrite() {
        fill(3, 2);
        nodes.run(2_000);
        long rounds = nodes.count(LeaderMessage.Propose.class) + nodes.count(LeaderMessage.ProposePart.class);

        assertThat(counts(ask(estimate())).get(3).keys()).isEqualTo(2);

        assertThat(nodes.count(LeaderMessage.Propose.class) + nodes.count(LeaderMessage.ProposePart.class))
                .isEqualTo(rounds);
    }

    @Test
    void aLeaderThatLacksAWriteNeitherCountsNorIsReadAlone() {
        var flush = new WatchMessage.FlushToList(SLOT, number(0));
        fill(0, 1);
        assertThat(await(ask(flush))).isInstanceOf(WatchMessage.Complete.class);
        nodes.lost = sent -> sent.to() == 1 && sent.isWrite();
        write(key(0, 1), ThreeLanes.put(1));
        nodes.run(1_000);

        nodes.kill(0);
        nodes.run(3_000);

        assertThat(await(ask(flush))).isInstanceOf(WatchMessage.Flushed.class);
        assertThat(await(ask(new CountKeys(SLOT, number(0), Accuracy.EXACT, 0))))
                .isEqualTo(Unanswered.UNAVAILABLE);
    }

    @Test
    void anObjectThatTheDiskHasRefusedCountsOnce() {
        fill(0, 2);
        assertThat(exact(0)).isEqualTo(2);

        nodes.disks.getFirst().refusesObjects = true;
        write(key(0, 2), ThreeLanes.put(1));
        nodes.run(100);
        nodes.disks.getFirst().refusesObjects = false;
        nodes.run(3_000);

        assertThat(exact(0)).isEqualTo(3);
    }

    private static int number(int database) {
        return Key.inDatabase(REDIS.keyNumber(0), database);
    }

    private static Key key(int database, int number) {
        return new Key(number(database), ("k" + (100 + number)).getBytes(UTF_8));
    }

    private static CountKeys estimate() {
        return new CountKeys(SLOT, REDIS.keyNumberOfAll(0), Accuracy.ESTIMATE, 0);
    }

    private void fill(int database, int keys) {
        IntStream.range(0, keys).forEach(number -> write(key(database, number), ThreeLanes.put(1)));
    }

    private void write(Key key, Operation operation) {
        assertThat(nodes.reply(nodes.submit(DOOR, key, operation)).failure()).isNull();
    }

    private long ask(WatchMessage.Question question) {
        nodes.tell(DOOR, new ReplicationInput.AskLeader(++questions, 0, question));
        nodes.run(0);
        return questions;
    }

    private WatchMessage.Answer await(long question) {
        for (int ticks = 0; ticks < 300 && !answers.containsKey(question); ticks++) {
            nodes.run(10);
        }
        return Objects.requireNonNull(answers.get(question), "no answer");
    }

    private List<KeyCount> counts(long question) {
        return ((KeysCounted) await(question)).databases();
    }

    private long exact(int database) {
        return counts(ask(new CountKeys(SLOT, number(database), Accuracy.EXACT, 0)))
                .getFirst()
                .keys();
    }

    private void readSlowPageAfter(int ms) {
        nodes.run(ms);
        slowPages.remove().run();
        nodes.run(20);
    }

    private ReplicationInput.Scanned read(int node, ReplicationEffect.Scan scan, int bucket) {
        Key after = scan.after();
        List<StoredObject> rest = nodes.disks.get(node).objects.entrySet().stream()
                .filter(one -> Key.covers(bucket, one.getKey().bucket()))
                .filter(one -> after == null || one.getKey().compareTo(after) > 0)
                .sorted(Map.Entry.comparingByKey())
                .map(one -> new StoredObject(one.getKey(), one.getValue()))
                .toList();
        List<StoredObject> page = rest.subList(0, Math.min(PAGE, rest.size()));
        objectsRead += page.size();
        var end = rest.size() > PAGE ? ReplicationMessage.End.MORE : ReplicationMessage.End.LAST;
        return new ReplicationInput.Scanned(scan.scanId(), page, end);
    }
}
