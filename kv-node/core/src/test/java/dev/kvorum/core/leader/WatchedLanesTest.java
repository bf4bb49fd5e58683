package dev.kvorum.core.leader;

import static dev.kvorum.core.leader.ThreeLanes.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.watch.Selection;
import dev.kvorum.core.node.watch.Watch;
import dev.kvorum.core.node.watch.WatchConfig;
import dev.kvorum.core.node.watch.WatchCursor;
import dev.kvorum.core.node.watch.WatchEffect;
import dev.kvorum.core.node.watch.WatchInput;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs watches against real lanes, for what the simulator does not judge: their cost and their bounds. */
class WatchedLanesTest {
    private static final Selection PREFIX = Selection.ofPrefix(0, new byte[] {'k'});
    private static final int DOOR = 2;

    private final ThreeLanes nodes = new ThreeLanes(ThreeLanes.LED, Feature.MEDIAN_CLOCK);
    private final List<Client> clients = new ArrayList<>();
    private final List<Consumer<WatchMessage.Answer>> askers = new ArrayList<>();
    private long nowMs;
    private int shards = 8;
    private int scans;

    private final class Client {
        final Watch watch;
        final Map<Key, KvObject> keys = new HashMap<>();

        @Nullable
        WatchCursor cursor;

        @Nullable
        ErrorCode failure;

        int events;
        int resets;

        Client(Selection selection, @Nullable WatchCursor start) {
            watch = new Watch(selection, start, new WatchConfig(200, 1, 5_000));
        }

        void step(WatchInput input) {
            if (failure == null) {
                watch.step(nowMs, input, this::perform);
            }
        }

        private void perform(WatchEffect effect) {
            switch (effect) {
                case WatchEffect.Ask ask -> {
                    nodes.tell(DOOR, new ReplicationInput.AskLeader(askers.size(), 0, ask.poll()));
                    askers.add(answer -> step(new WatchInput.Answered(ask.id(), answer)));
                }
                case WatchEffect.Changed(var objects) -> {
                    events += objects.size();
                    objects.forEach(stored -> keys.put(stored.key(), stored.object()));
                    keys.values().removeIf(object -> object.newest(0) == null);
                }
                case WatchEffect.Progress progress -> cursor = progress.cursor();
                case WatchEffect.Reset() -> {
                    resets++;
                    keys.clear();
                }
                case WatchEffect.Heartbeat() -> {}
                case WatchEffect.Fail(var failed) -> failure = failed.code();
            }
        }
    }

    WatchedLanesTest() {
        nodes.others = this::perform;
    }

    private void perform(int node, ReplicationEffect effect) {
        if (effect instanceof ReplicationEffect.LeaderAnswered(long id, var answer)) {
            askers.get((int) id).accept(answer);
        } else if (effect instanceof ReplicationEffect.Scan scan) {
            scans++;
            nodes.answer(node, scan);
        }
    }

    private Client watch(Selection selection, @Nullable WatchCursor start) {
        clients.add(new Client(selection, start));
        run(Watch.TICK_MS);
        return clients.getLast();
    }

    private void run(int ms) {
        for (long endMs = nowMs + ms; nowMs < endMs; nowMs += Watch.TICK_MS) {
            clients.forEach(client -> client.step(new WatchInput.Tick(shards)));
            nodes.run(Watch.TICK_MS);
        }
    }

    private void write(String key, Operation operation) {
        assertThat(nodes.reply(nodes.submit(DOOR, key(key), operation)).failure())
                .isNull();
    }

    private void putMany(int count, Expiry expiry) {
        for (int i = 0; i < count; i++) {
            write("k" + i, ThreeLanes.put(20, expiry));
        }
    }

    @Test
    void listingFindsWritesThatTheNewLeadersStoreLacks() {
        nodes.disks.get(1).refusesObjects = true;
        putMany(100, Expiry.NEVER);
        write("other", new Operation.Add(1));
        write("k7", new Operation.Delete(Condition.NONE));
        run(1_000);
        nodes.kill(0);
        Client client = watch(PREFIX, null);
        run(3_000);
        assertThat(client.keys).hasSize(99);
        assertThat(client.events).isEqualTo(99);
        assertThat(client.cursor).isNotNull();
    }

    @Test
    void theEndOfATrackingLogWaitsIdlyForARoundThatCannotBeProposedYet() {
        write("k", new Operation.Add(1));
        nodes.lost = sent -> sent.message() instanceof LeaderMessage.Accepted;
        for (int round = 0; round < 3; round++) {
            nodes.submit(0, key("k"), new Operation.Add(1));
            nodes.run(0);
        }
        List<WatchMessage.Answer> answers = new ArrayList<>();
        var question = new WatchMessage.FindLogEnd(0, SlotRange.ofSlot(key("k").slot()), false);
        nodes.tell(DOOR, new ReplicationInput.AskLeader(askers.size(), 0, question));
        askers.add(answers::add);
        nodes.run(50);
        assertThat(answers).isEmpty();

        nodes.lost = _ -> false;
        nodes.run(1_000);
        assertThat(answers).singleElement().isInstanceOf(WatchMessage.LogPosition.class);
    }

    @Test
    void theSharedTrackingLogHasTheBucketsThatAreAskedForAndSaysWhenOneLapses() {
        SlotRange slots = SlotRange.ofSlot(key("k").slot());
        var both = new WatchMessage.FindSharedLogEnd(0, slots, BitSet.valueOf(new long[] {0b11}), new BitSet());
        var other = new WatchMessage.FindSharedLogEnd(0, slots, BitSet.valueOf(new long[] {0b10}), new BitSet());
        write("k", new Operation.Add(1));
        var start = (WatchMessage.LogPosition) askLeader(both);
        write("k", new Operation.Add(1));
        assertThat(readLog(slots, start))
                .extracting(WatchMessage.KeyChange::key)
                .containsExactly(key("k"));

        for (int seconds = 0; seconds < 45; seconds += 5) {
            askLeader(other);
            nodes.run(5_000);
        }
        write("k", new Operation.Add(1));
        assertThat(readLog(slots, start.plus(2))).isEmpty();
        assertThat(askLeader(both)).isEqualTo(start.plus(2));
    }

    private List<WatchMessage.KeyChange> readLog(SlotRange slots, WatchMessage.LogPosition after) {
        return ((WatchMessage.Logged) askLeader(new WatchMessage.ReadLog(0, slots, after, WatchMessage.Lag.SOME)))
                .changes();
    }

    private WatchMessage.Answer askLeader(WatchMessage.Question question) {
        List<WatchMessage.Answer> answers = new ArrayList<>();
        nodes.tell(DOOR, new ReplicationInput.AskLeader(askers.size(), 0, question));
        askers.add(answers::add);
        nodes.run(50);
        return answers.getFirst();
    }

    @Test
    void promptResumeScansNothingAndTellsOnlyTheNews() {
        putMany(20, Expiry.NEVER);
        WatchCursor cursor = watch(PREFIX, null).cursor;
        putMany(1, Expiry.NEVER);
        scans = 0;
        Client resumed = watch(PREFIX, cursor);
        assertThat(resumed.keys).containsOnlyKeys(key("k0"));
        assertThat(resumed.resets).isZero();
        assertThat(scans).isZero();
    }

    @Test
    void watchAndCursorOutliveASplit() {
        putMany(50, Expiry.NEVER);
        Client open = watch(PREFIX, null);
        WatchCursor before = open.cursor;
        nodes.renewEpochs(1);
        shards = 16;
        putMany(10, Expiry.NEVER);
        Client resumed = watch(PREFIX, before);
        assertThat(open.keys).isEqualTo(nodes.disks.getFirst().objects);
        assertThat(List.of(open.events, open.resets, resumed.events, resumed.resets))
                .containsExactly(60, 1, 10, 0);
    }

    @Test
    void clientThatDoesNotReadCostsNoPollsAndThenGetsTheLastStates() {
        Client slow = watch(PREFIX, null);
        slow.step(new WatchInput.Unsent(2));
        int polls = askers.size();
        putMany(200, Expiry.NEVER);
        putMany(200, Expiry.NEVER);
        run(8_000);
        assertThat(askers).hasSize(polls);
        assertThat(slow.events).isZero();
        scans = 0;
        slow.step(new WatchInput.Unsent(0));
        run(250);
        assertThat(slow.keys).isEqualTo(nodes.disks.getFirst().objects);
        assertThat(slow.events).isEqualTo(200);
        assertThat(scans).as("the feeds have overflowed").isPositive();
    }

    @Test
    void keysExpireUnreadThoughTheyAreMoreThanAFeedRemembers() {
        putMany(150, new Expiry.After(2_000));
        Client client = watch(PREFIX, null);
        assertThat(client.keys).hasSize(150);
        run(6_000);
        assertThat(client.keys).isEmpty();
        assertThat(client.resets).isOne();
    }

    @Test
    void keysExpireInAShardWhoseTimeIsAhead() {
        nodes.clocksAheadMs = 60_000;
        run(5_000);
        putMany(1, Expiry.NEVER);
        nodes.clocksAheadMs = 0;
        run(5_000);
        putMany(1, new Expiry.After(2_000));
        Client client = watch(PREFIX, null);
        assertThat(client.keys.values())
                .singleElement()
                .matches(object -> Hlc.millis(object.highestHlc()) > nowMs + 30_000);
        run(2_500);
        assertThat(client.keys).isEmpty();
    }

    @Test
    void watchesOfOneKeyShareAPoll() {
        IntStream.range(0, 20).forEach(i -> watch(Selection.ofKey(key("k1")), null));
        putMany(2, Expiry.NEVER);
        nodes.sent.clear();
        putMany(20, Expiry.NEVER);
        assertThat(clients).allMatch(client -> client.events == 2);
        assertThat(nodes.count(WatchMessage.class)).isEqualTo(2);
        assertThat(scans).isZero();
    }

    @Test
    void leaderRefusesFeedsBeyondItsMemoryUntilLeasesEnd() {
        for (int i = 0; i < 800; i++) {
            clients.add(new Client(Selection.ofKey(key("k".repeat(1_000) + i)), null));
        }
        run(250);
        assertThat(clients).extracting(client -> client.failure).containsOnly(null, ErrorCode.OVERLOADED);
        clients.forEach(client -> client.step(new WatchInput.Unsent(2)));
        run(21_000);
        assertThat(watch(PREFIX, null).cursor).isNotNull();
    }

    @Test
    void cursorOfIdleShardsKeepsUpWithTheClock() {
        Client client = watch(PREFIX, null);
        run(90_000);
        assertThat(Objects.requireNonNull(client.cursor).revisions()).allMatch(each -> Hlc.millis(each) > 40_000);
    }

    @Test
    void cursorFromTheFutureLeadsToAReset() {
        putMany(5, Expiry.NEVER);
        Client client = watch(PREFIX, new WatchCursor(List.of(Long.MAX_VALUE)));
        assertThat(client.resets).isOne();
        assertThat(client.keys).hasSize(5);
    }

    @Test
    void watchOnANodeThatIsCutOffFails() {
        Client client = watch(PREFIX, null);
        nodes.lost = sent -> sent.from() == DOOR || sent.to() == DOOR;
        run(8_000);
        assertThat(client.failure).isEqualTo(ErrorCode.QUORUM_UNAVAILABLE);
    }
}
