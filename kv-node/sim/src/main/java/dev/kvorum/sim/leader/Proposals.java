package dev.kvorum.sim.leader;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.LeaderMessage.ProposeByReference;
import dev.kvorum.core.lane.LeaderMessage.ProposePart;
import dev.kvorum.core.lane.LeaderMessage.ShardTerm;
import dev.kvorum.core.lane.PartialRound;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.leader.journal.CommitReferences;
import dev.kvorum.core.leader.journal.JournalRecords;
import dev.kvorum.core.leader.journal.StagedChange;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.sim.engine.Violation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells from the leaders' messages what each round proposes, as a whole journal with whole pages. */
final class Proposals {

    private record Version(Key key, long revision) {}

    private final Map<Version, KvObject> pages = new HashMap<>();

    /** The only value that a chunk ever has. */
    private final Map<Key, byte[]> firstValues = new HashMap<>();

    private final Map<StoredObject, StoredObject> replaced = new HashMap<>();

    /** For each term, the rounds from its last whole one on. */
    private final Map<ShardTerm, TreeMap<Long, Journal>> rounds = new HashMap<>();

    /** The last value of each record in any proposal. */
    private final Map<Key, KvObject> records = new HashMap<>();

    /** Notes an object to which later patches may apply. */
    void remember(Key key, KvObject object) {
        if (JournalRecords.isRecord(key) && object.newest(0) != null) {
            records.put(key, object);
        }
        if (key.isHidden() || object.valueBytes() >= Renewal.MIN_BYTES) {
            pages.put(new Version(key, object.highestHlc()), object);
        }
        if (key.isHidden()) {
            object.live(0).forEach(value -> firstValues.putIfAbsent(key, value.value()));
        }
    }

    /**
     * Applies the patches, and adds the objects of staged changes. With a single replica, a base may be unknown here,
     * and its page is then left out.
     */
    Journal withPages(Journal journal) {
        Map<Key, StoredObject> objects = new LinkedHashMap<>();
        for (StoredObject stored : journal.objects()) {
            remember(stored.key(), stored.object());
            objects.put(stored.key(), stored);
        }
        for (Patch patch : journal.patches()) {
            KvObject base = pages.get(new Version(patch.key(), patch.base()));
            if (base != null) {
                KvObject page = patch.applyTo(base);
                remember(patch.key(), page);
                objects.put(patch.key(), new StoredObject(patch.key(), page));
            }
        }
        journal.objects().stream().filter(StagedChange::isCommit).forEach(commit -> addStaged(commit, objects));
        return new Journal(journal.term(), journal.round(), journal.time(), List.copyOf(objects.values()));
    }

    private void addStaged(StoredObject commit, Map<Key, StoredObject> objects) {
        var reader = new StagedChange.Reader(commit);
        for (Key key : StagedChange.chunksOf(commit)) {
            byte[] chunk = firstValues.get(key);
            if (chunk == null) {
                return;
            }
            for (StoredObject stored : reader.read(chunk)) {
                remember(stored.key(), stored.object());
                StoredObject earlier = objects.put(stored.key(), stored);
                if (earlier != null && !earlier.equals(stored)) {
                    replaced.put(stored, earlier);
                }
            }
        }
    }

    /** The journal's objects, and those that it has beside a staged change of the same keys. */
    Stream<StoredObject> allOf(Journal journal) {
        return journal.objects().stream()
                .flatMap(stored -> Stream.concat(Stream.ofNullable(replaced.get(stored)), Stream.of(stored)));
    }

    Journal onWhole(int shard, Journal proposed) {
        Journal whole = withPages(proposed);
        NavigableMap<Long, Journal> known = roundsOf(shard, whole);
        if (known.isEmpty() || known.lastKey() < whole.round()) {
            known.clear();
            known.put(whole.round(), whole);
        }
        return whole;
    }

    ProposePart restore(ProposeByReference propose) {
        ProposePart restored = CommitReferences.restore(propose, records::get);
        if (restored == null) {
            throw new Violation("rule 32: no intent that the round deletes has the objects of " + propose);
        }
        return restored;
    }

    Journal onPart(int shard, PartialRound part) {
        Journal changes = withPages(part.decode());
        NavigableMap<Long, Journal> known = roundsOf(shard, changes);
        known.put(part.round(), changes);
        known.headMap(part.published(), true).clear();
        Map<Key, StoredObject> objects = new LinkedHashMap<>();
        known.values().forEach(round -> round.objects().forEach(stored -> objects.put(stored.key(), stored)));
        return new Journal(part.term(), part.round(), changes.time(), List.copyOf(objects.values()));
    }

    private NavigableMap<Long, Journal> roundsOf(int shard, Journal journal) {
        return rounds.computeIfAbsent(new ShardTerm(shard, journal.term()), _ -> new TreeMap<>());
    }
}
