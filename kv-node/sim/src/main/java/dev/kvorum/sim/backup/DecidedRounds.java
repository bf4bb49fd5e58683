package dev.kvorum.sim.backup;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.leader.journal.JournalRecords;
import dev.kvorum.core.leader.journal.StagedChange;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.Changes;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The history of all leader buckets, as the disks have decided it. It knows nothing of the log's intervals. Only a
 * single replica is believed, because its disk may skip a round.
 */
final class DecidedRounds {

    /** An intent of a transaction across slots, which was stored at this revision. */
    record Part(long revision, SlotRange slots, Map<Key, KvObject> changes) {

        /** The key of the mark that its commit puts; null if it clears nothing. */
        @Nullable
        Key mark() {
            return changes.keySet().stream()
                    .filter(ClearMarks::isRecord)
                    .findAny()
                    .orElse(null);
        }
    }

    static final class Transaction {
        final AttemptId id;

        /** By slot. */
        final TreeMap<Integer, Part> parts = new TreeMap<>();

        long decidedUs = Long.MAX_VALUE;
        long decisionRevision;

        Transaction(AttemptId id) {
            this.id = id;
        }
    }

    /** What the rounds of one shard have decided. A split leaves its history to both halves. */
    private static final class Shard {
        /** When the first round with each time was decided. */
        final TreeMap<Long, Long> decidedUs = new TreeMap<>();

        /** An empty round may have the time of the one before. */
        final TreeSet<Long> everyDecisionUs = new TreeSet<>();

        final TreeMap<Long, Integer> markedBuckets = new TreeMap<>();
    }

    private final World world;
    private final Map<SlotRange, Shard> shards = new LinkedHashMap<>();
    private final TreeMap<Integer, Map<Key, TreeMap<Long, KvObject>>> states = new TreeMap<>();
    private final Map<AttemptId, Transaction> transactions = new LinkedHashMap<>();

    /** The revision at which the staged change of each anchor was committed. No store gets that record. */
    private final Map<Key, Long> stagedRevisions = new HashMap<>();

    DecidedRounds(World world) {
        this.world = world;
    }

    void onDecided(SlotRange slots, Journal journal) {
        onRound(slots, journal.time());
        for (StoredObject stored : journal.objects()) {
            Sibling value = stored.object().newest(0);
            if (!JournalRecords.isRecord(stored.key())) {
                onState(stored);
            } else if (value != null) {
                onRecord(slots, stored.key(), value);
            }
        }
    }

    private void onRound(SlotRange slots, long time) {
        shard(slots).everyDecisionUs.add(world.schedule().nowUs());
        shard(slots).decidedUs.putIfAbsent(time, world.schedule().nowUs());
    }

    private Shard shard(SlotRange slots) {
        return shards.computeIfAbsent(slots, _ -> new Shard());
    }

    private void onState(StoredObject stored) {
        if (StagedChange.isCommit(stored)) {
            stagedRevisions.put(stored.key(), stored.object().highestHlc());
        } else if (!stored.object().isAbsent()) {
            states.computeIfAbsent(stored.key().slot(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(stored.key(), _ -> new TreeMap<>())
                    .putIfAbsent(stored.object().highestHlc(), stored.object());
        }
    }

    private void onRecord(SlotRange slots, Key key, Sibling value) {
        if (ClearMarks.isRecord(key)) {
            shard(slots).markedBuckets.put(value.hlc(), ClearMarks.bucketOf(key));
        } else if (key.bytes()[0] != JournalRecords.REPLY) {
            var in = new WireReader(value.value());
            Transaction transaction = transactions.computeIfAbsent(AttemptId.read(in), Transaction::new);
            if (key.bytes()[0] != JournalRecords.DECISION) {
                SlotRange own = ClearMarks.isIntent(key) ? slots : SlotRange.ofSlot(key.slot());
                transaction.parts.computeIfAbsent(own.first(), _ -> new Part(value.hlc(), own, Changes.read(in)));
            } else if (transaction.decisionRevision == 0) {
                transaction.decisionRevision = value.hlc();
                transaction.decidedUs = world.schedule().nowUs();
            }
        }
    }

    void onStore(Key key, KvObject object) {
        if (world.settings().factor() == 1) {
            onState(new StoredObject(key, object));
        }
    }

    void follow(Node node) {
        if (world.settings().factor() > 1) {
            return;
        }
        var listener = new Leading.Listener() {
            @Override
            public void onDecided(int shard, long time, List<StoredObject> objects) {
                onRound(SlotRange.of(node.ring(), shard), time);
                objects.forEach(DecidedRounds.this::onState);
            }

            @Override
            public void onTermEnded(int shard) {
                // What it has decided stays.
            }
        };
        node.machines().forEach(lane -> lane.leaders().listen(listener));
    }

    // ---- queries

    private Stream<Shard> covering(SlotRange slots) {
        return shards.entrySet().stream()
                .filter(each -> each.getKey().contains(slots.first()))
                .map(Map.Entry::getValue);
    }

    /** The times of the last round that was decided before the first virtual time, and of those up to the second. */
    SortedSet<Long> timesBetween(SlotRange slots, long fromUs, long toUs) {
        long owed = 0;
        TreeSet<Long> times = new TreeSet<>();
        for (Shard shard : covering(slots).toList()) {
            for (var round : shard.decidedUs.descendingMap().entrySet()) {
                if (round.getValue() < fromUs) {
                    owed = Math.max(owed, round.getKey());
                    break;
                } else if (round.getValue() <= toUs) {
                    times.add(round.getKey());
                }
            }
        }
        times.headSet(owed).clear();
        times.add(owed);
        return times;
    }

    boolean hasDecidedBetween(SlotRange slots, long fromUs, long toUs) {
        return covering(slots)
                .anyMatch(shard ->
                        !shard.everyDecisionUs.subSet(fromUs, true, toUs, true).isEmpty());
    }

    long latestTime(SlotRange slots) {
        return covering(slots)
                .mapToLong(shard -> shard.decidedUs.isEmpty() ? 0 : shard.decidedUs.lastKey())
                .max()
                .orElse(0);
    }

    ClearMarks marksAt(SlotRange slots, long time) {
        ClearMarks marks = ClearMarks.NONE;
        for (Shard shard : covering(slots).toList()) {
            for (var mark : shard.markedBuckets.headMap(time, true).entrySet()) {
                marks = marks.with(mark.getValue(), mark.getKey());
            }
        }
        return marks;
    }

    Stream<Key> keysIn(SlotRange slots) {
        return states.subMap(slots.first(), slots.end()).values().stream().flatMap(keys -> keys.keySet().stream());
    }

    /** By revision. */
    NavigableMap<Long, KvObject> statesOf(Key key) {
        TreeMap<Long, KvObject> known =
                states.getOrDefault(key.slot(), Collections.emptyMap()).get(key);
        return known == null ? Collections.emptyNavigableMap() : known;
    }

    Collection<Transaction> transactions() {
        return transactions.values();
    }

    /** The revision by which the participant had applied all of a committed part; the largest long until then. */
    long appliedRevision(Part part, SlotRange slots) {
        Key mark = part.mark();
        if (mark != null) {
            return covering(slots)
                    .flatMap(shard -> shard.markedBuckets.tailMap(part.revision).entrySet().stream())
                    .filter(each -> each.getValue() == ClearMarks.bucketOf(mark))
                    .mapToLong(Map.Entry::getKey)
                    .min()
                    .orElse(Long.MAX_VALUE);
        }
        long last = 0;
        for (var change : part.changes.entrySet()) {
            Long next = StagedChange.isCommit(new StoredObject(change.getKey(), change.getValue()))
                    ? stagedRevisions.get(change.getKey())
                    : statesOf(change.getKey()).higherKey(part.revision);
            last = Math.max(last, next == null ? Long.MAX_VALUE : next);
        }
        return last;
    }

    /** The objects that a committed part gives its keys, at any revision. Its intent lacks the large ones. */
    Map<Key, KvObject> resultOf(Part part, SlotRange slots) {
        Map<Key, KvObject> result = new LinkedHashMap<>();
        Key mark = part.mark();
        if (mark != null) {
            int bucket = ClearMarks.bucketOf(mark);
            ClearMarks marks = ClearMarks.NONE.with(bucket, part.revision);
            keysIn(slots).filter(key -> Key.covers(bucket, key.bucket())).forEach(key -> {
                var state = statesOf(key).floorEntry(part.revision);
                result.put(key, state == null ? KvObject.ABSENT : marks.shown(key, state.getValue()));
            });
            return result;
        }
        part.changes.forEach((key, object) -> {
            if (StagedChange.isCommit(new StoredObject(key, object))) {
                long revision = stagedRevisions.getOrDefault(key, 0L);
                keysIn(SlotRange.ofSlot(key.slot()))
                        .filter(staged -> statesOf(staged).containsKey(revision))
                        .forEach(staged -> result.put(staged, statesOf(staged).get(revision)));
            } else {
                result.put(key, Renewal.isWithheld(object) ? renewed(key, part.revision, object) : object);
            }
        });
        return result;
    }

    /** The key's next state would not do, because a later write may have replaced it within the commit's round. */
    private KvObject renewed(Key key, long revision, KvObject withheld) {
        var former = statesOf(key).floorEntry(revision);
        Sibling value = former == null ? null : former.getValue().latest();
        Sibling head = Objects.requireNonNull(withheld.latest());
        return value == null ? withheld : Renewal.of(value, head.hlc(), head.expiresAtMs());
    }
}
