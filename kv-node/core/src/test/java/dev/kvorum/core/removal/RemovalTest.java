package dev.kvorum.core.removal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.Lane;
import dev.kvorum.core.lane.RepairLimits;
import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationMessage.End;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.Horizons;
import dev.kvorum.core.node.lane.LaneMachine;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sessions of 100 KB arrive in the only shard of a single node, which has a fake disk. */
class RemovalTest {
    private static final NodeId SELF = new NodeId(0, 0, 0);
    private static final byte[] VALUE = new byte[100_000];
    private static final int PAGE_OBJECTS = 10;
    private static final int TICK_MS = 20;

    private final TreeMap<Key, KvObject> disk = new TreeMap<>(Key.STORE_ORDER);
    private final ArrayDeque<ReplicationInput> inputs = new ArrayDeque<>();
    private LaneMachine machine = machine(1);
    private long nowMs = 1_000_000;
    private int written;
    private int countedAsExpired;
    private long scanned;
    private boolean scansFail;

    /** How far a wrong clock has left the horizon, and with it the timestamps of writes, ahead. */
    private long leadMs;

    @ParameterizedTest
    @CsvSource({"5000, 0, 120", "300000, 0, 4200", "5000, 2000, 2700"})
    void aMegabyteASecondOfShortSessionsTakesBoundedSpace(int removeAfterMs, int living, int mostKeys) {
        start(removeAfterMs);
        for (int i = 0; i < living; i++) {
            write(0);
        }
        assertThat(mostKeysDuring(900)).isLessThan(mostKeys);
        assertThat(scanned).as("objects that sweeps have read").isLessThan(5L * written);
    }

    @Test
    void lastSessionsGoWhenNoMoreCome() {
        start(60_000);
        mostKeysDuring(200);
        run(200_000);
        assertThat(disk).isEmpty();
        assertThat(countedAsExpired).isEqualTo(written);
        assertThat(machine.oldestDeadMs()).isZero();
    }

    @Test
    void fewDeadKeysDoNotMakeALargeShardBeReadAgainAndTheirWaitIsShown() {
        start(1_000);
        for (int i = 0; i < 100; i++) {
            write(0);
        }
        run(5_000);
        write(nowMs + 1_000);
        run(61_000);
        assertThat(scanned).isEqualTo(100);
        assertThat(machine.oldestDeadMs()).isBetween(59_500L, 60_000L);
        run(300_000);
        assertThat(disk).hasSize(100);
    }

    @Test
    void deadKeysStayDueWhenASweepFails() {
        start(300_000);
        mostKeysDuring(10);
        scansFail = true;
        run(340_000);
        assertThat(machine.removalObstacles()).containsExactly(Obstacle.ATTEMPT_FAILED);
        assertThat(machine.oldestDeadMs()).isBetween(347_000L, 348_000L);
        scansFail = false;
        run(6_000);
        assertThat(disk).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5000", "300000", "7200000"})
    void shardWhoseHorizonIsAYearAheadLosesItsDeadKeysAndKeepsTheLiving(int removeAfterMs) {
        leadMs = 365 * 86_400_000L;
        start(removeAfterMs);
        write(nowMs + 86_400_000);
        mostKeysDuring(10);
        run(removeAfterMs - 2_000);
        assertThat(disk.size()).isGreaterThan(1);
        run(Math.min(removeAfterMs, 1_800_000) + 30_000);
        assertThat(disk.values()).singleElement().matches(object -> object.newest(nowMs) != null);
    }

    private int mostKeysDuring(int seconds) {
        int most = 0;
        for (int tenth = 0; tenth < 10 * seconds; tenth++) {
            write(nowMs + 2_000);
            run(100);
            most = Math.max(most, disk.size());
        }
        return most;
    }

    private static LaneMachine machine(int removeAfterMs) {
        var limits = new RepairLimits(100 << 20, 0, 1, removeAfterMs, 0);
        return new LaneMachine(SELF, ReplicationConfig.standard().with(limits), Lane.WHOLE, new SplittableRandom(1));
    }

    private void start(int removeAfterMs) {
        machine = machine(removeAfterMs);
        if (leadMs > 0) {
            machine.restore(List.of(new Horizons().raise(0, nowMs + leadMs)));
        }
        var entry = new ShardEntry(0, 1, List.of(SELF));
        var node = new RingNode(SELF, "n", "z", 1, "h", new Ports(1, 2, 3, 4, 5));
        step(new ReplicationInput.RingChanged(
                Ring.at("c", 1, 1, List.of(node), List.of(entry)),
                List.of(BucketSettings.named("default")),
                List.of(new Row(entry, entry.replicas(), Loss.NONE)),
                new TreeSet<>(),
                EnumSet.of(Feature.REMOVAL)));
        step(new ReplicationInput.StandingChanged(Standing.VOTING));
        run(TICK_MS);
    }

    private void write(long expiresAtMs) {
        Key key = new Key(0, ("session:" + ++written).getBytes(StandardCharsets.UTF_8));
        var value = new Sibling(
                new Dot(7, written), Kind.BYTES, "", expiresAtMs, Hlc.next(nowMs + leadMs, 0), new byte[0], VALUE);
        var write = new WriteReplica(written, 1, key, KvObject.ABSENT.overwriteAll(value), Durability.FSYNC, 1_000);
        step(new ReplicationInput.Received(new NodeId(1, 0, 1), write));
    }

    private void run(int ms) {
        for (int passed = 0; passed < ms; passed += TICK_MS) {
            nowMs += TICK_MS;
            step(new ReplicationInput.Tick(nowMs));
        }
    }

    private void step(ReplicationInput input) {
        for (ReplicationInput next = input; next != null; next = inputs.poll()) {
            machine.step(nowMs, next, this::perform);
        }
    }

    private void perform(ReplicationEffect effect) {
        switch (effect) {
            case ReplicationEffect.Load(long id, Key key) ->
                inputs.add(new ReplicationInput.Loaded(id, disk.getOrDefault(key, KvObject.ABSENT)));
            case ReplicationEffect.Store store -> {
                disk.compute(store.key(), (key, former) -> store.object().isAbsent() ? null : store.object());
                inputs.add(new ReplicationInput.Stored(store.storeId()));
            }
            case ReplicationEffect.WriteNotes notes -> inputs.add(new ReplicationInput.NotesWritten(notes.id()));
            case ReplicationEffect.Scan scan ->
                inputs.add(scansFail ? new ReplicationInput.ScanFailed(scan.scanId()) : page(scan));
            case ReplicationEffect.Trace trace
            when trace.event() == ReplicationEffect.Event.KEY_EXPIRED -> countedAsExpired++;
            default -> {}
        }
    }

    private ReplicationInput page(ReplicationEffect.Scan scan) {
        Key after = scan.after();
        List<StoredObject> page = (after == null ? disk : disk.tailMap(after, false))
                .keySet().stream()
                        .limit(PAGE_OBJECTS)
                        .map(key -> new StoredObject(key, disk.getOrDefault(key, KvObject.ABSENT)))
                        .toList();
        scanned += page.size();
        return new ReplicationInput.Scanned(scan.scanId(), page, page.size() < PAGE_OBJECTS ? End.LAST : End.MORE);
    }
}
