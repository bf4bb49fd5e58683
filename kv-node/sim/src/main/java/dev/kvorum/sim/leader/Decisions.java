package dev.kvorum.sim.leader;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What has been decided in one slot, according to the journals on the disks. No leader is believed. */
final class Decisions {
    final int slot;
    private final int majority;
    private final Set<StoredObject> objects = new HashSet<>();
    private final Map<String, Integer> values = new HashMap<>();

    /** The shard's time by virtual time. */
    private final TreeMap<Long, Long> times = new TreeMap<>();

    /** For each key, the highest revision that each node has acknowledged to another one. */
    private final Map<Key, Map<Integer, Long>> acknowledged = new HashMap<>();

    /** For each node, when it last accepted a round, or when the last Confirm that it has answered was sent. */
    private final Map<Integer, Long> vouchedUs = new TreeMap<>();

    private final Map<Key, Long> removed = new HashMap<>();
    private Journal latest = Journal.NONE;

    Decisions(int slot, int majority) {
        this.slot = slot;
        this.majority = majority;
    }

    void onDecided(Journal whole, long nowUs) {
        Journal journal = whole.within(SlotRange.ofSlot(slot));
        if (journal.isAfter(latest)) {
            requireContinues(journal);
            latest = journal;
            times.put(nowUs, journal.time());
        }
        for (StoredObject stored : journal.objects()) {
            Sibling only = stored.object().siblings().getFirst();
            String value = Errand.text(only);
            if (objects.add(stored) && value != null) {
                values.merge(value, only.expiresAtMs() == 0 ? 1 : 0, Integer::sum);
            }
        }
    }

    private void requireContinues(Journal next) {
        Violation.unless(next.time() >= latest.time(), "L3: the time falls from %s to %s", latest, next);
        for (StoredObject stored : next.objects()) {
            Violation.unless(
                    objects.contains(stored) || stored.object().highestHlc() > latest.time(),
                    "L1: %s is decided in a later round than the rest of its transaction",
                    stored);
        }
        for (StoredObject stored : latest.objects()) {
            boolean stays = next.objects().stream().anyMatch(any -> any.key().equals(stored.key()));
            Violation.unless(
                    stays || isPublished(stored), "L2: %s leaves the journal before a majority has it", stored);
        }
    }

    private boolean isPublished(StoredObject stored) {
        return isMajority(
                acknowledged.getOrDefault(stored.key(), Collections.emptyMap()),
                stored.object().highestHlc());
    }

    /** The leader counts too, though it sends itself no message. */
    private boolean isMajority(Map<Integer, Long> reached, long least) {
        return 1 + reached.values().stream().filter(one -> one >= least).count() >= majority;
    }

    void onAcknowledged(Node node, Key key, KvObject object) {
        acknowledged.computeIfAbsent(key, first -> new TreeMap<>()).merge(node.index(), object.highestHlc(), Math::max);
    }

    void onVouched(Node node, long atUs) {
        vouchedUs.merge(node.index(), atUs, Math::max);
    }

    boolean isVouchedSince(long us) {
        return isMajority(vouchedUs, us);
    }

    void onFence(long horizonMs) {
        Violation.unless(times.isEmpty() || horizonMs <= Hlc.millis(time()), "rule 10: the horizon passes %s", latest);
    }

    void onRemoved(Key key, KvObject object) {
        removed.merge(key, object.highestHlc(), Math::max);
    }

    void onStored(Key key, Sibling only) {
        Violation.unless(
                only.hlc() >= removed.getOrDefault(key, 0L) || !only.isLive(Hlc.millis(time())),
                "I7: %s is back as %s after its removal",
                key,
                only);
    }

    long time() {
        return latest.time();
    }

    /** At least as much as the shard's time has advanced since this virtual time. */
    long passedMsSince(long us) {
        Long fromUs = times.lowerKey(us);
        return times.tailMap(fromUs == null ? us : fromUs).values().stream()
                .filter(time -> Hlc.millis(time) > 0)
                .findFirst()
                .map(then -> Hlc.millis(time()) - Hlc.millis(then))
                .orElse(0L);
    }

    boolean has(String value) {
        return values.containsKey(value);
    }

    int timesWithoutExpiry(String value) {
        return values.getOrDefault(value, 0);
    }

    boolean hasEmptyJournal() {
        return latest.objects().isEmpty();
    }
}
