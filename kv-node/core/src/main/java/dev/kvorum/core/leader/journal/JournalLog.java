package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.PartialRound;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.Term;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A journal in the form in which it was proposed: one whole round, and the partial rounds of its term after it. */
final class JournalLog {

    private final ArrayDeque<PartialRound> parts = new ArrayDeque<>(0);
    private Journal base = Journal.NONE;

    /** The rounds up to this one have been searched for marks. */
    private long searchedRound;

    private long lastMarkedRound;
    private long published;

    private record Indexed(long round, Supplier<KvObject> object) {}

    /** The newest object of each key up to {@link #indexedRound}, in the order of the rounds. */
    private LinkedHashMap<Key, Indexed> index = new LinkedHashMap<>(0);

    private long indexedRound;

    Term term() {
        return base.term();
    }

    long round() {
        return parts.isEmpty() ? base.round() : parts.getLast().round();
    }

    boolean isBefore(Term term, long round) {
        return term.equals(term()) ? round > round() : term.isAfter(term());
    }

    boolean isDirectlyBefore(PartialRound part) {
        return part.term().equals(term()) && part.round() == round() + 1;
    }

    /** Null if the last round was a whole one. */
    @Nullable
    PartialRound lastPart() {
        return parts.peekLast();
    }

    List<PartialRound> partsAfter(long round) {
        List<PartialRound> later = new ArrayList<>(2);
        for (var each = parts.descendingIterator(); each.hasNext(); ) {
            PartialRound part = each.next();
            if (part.round() <= round) {
                break;
            }
            later.add(part);
        }
        return later.reversed();
    }

    void replace(Journal whole) {
        base = whole;
        parts.clear();
        searchedRound = 0;
        lastMarkedRound = 0;
        published = 0;
        // A cleared map would keep the table of its largest burst, and would wipe all of it for each whole round.
        index = new LinkedHashMap<>(0);
        indexedRound = 0;
    }

    /** Rule 19. */
    void add(PartialRound part) {
        parts.add(part);
        published = part.published();
        while (parts.element().round() <= part.published()) {
            parts.remove();
        }
        if (base.round() <= part.published()) {
            base = new Journal(base.term(), base.round(), base.time(), List.of());
        }
        while (!index.isEmpty() && index.firstEntry().getValue().round <= published) {
            index.pollFirstEntry();
        }
    }

    /** The key's last whole object. It passes over each round at most once, and decodes only this object. */
    @Nullable
    KvObject newest(Key key) {
        if (indexedRound == 0) {
            base.objects().forEach(stored -> index.put(stored.key(), new Indexed(base.round(), stored::object)));
        }
        if (indexedRound < round()) {
            for (PartialRound part : partsAfter(indexedRound)) {
                part.forEachObject((each, object) -> index.putLast(each, new Indexed(part.round(), object)));
            }
            indexedRound = round();
        }
        Indexed found = index.get(key);
        return found == null ? null : found.object.get();
    }

    /** Whether a round has a mark, decided or not. It decodes each round at most once. */
    boolean hasMarks() {
        if (searchedRound < round()) {
            if (searchedRound == 0) {
                search(base);
            }
            partsAfter(searchedRound).forEach(part -> search(part.decode()));
            searchedRound = round();
        }
        return lastMarkedRound > published;
    }

    private void search(Journal round) {
        lastMarkedRound = round.marks().equals(ClearMarks.NONE) ? lastMarkedRound : round.round();
    }

    /** Joins the rounds. A page has either an object or patches in the result. */
    long time() {
        return parts.isEmpty() ? base.time() : parts.getLast().time();
    }

    Journal whole() {
        if (parts.isEmpty()) {
            return base;
        }
        Map<Key, KvObject> objects = new LinkedHashMap<>();
        Map<Key, List<Patch>> patches = new LinkedHashMap<>();
        Journal last = base;
        join(last, objects, patches);
        for (PartialRound part : parts) {
            last = part.decode();
            join(last, objects, patches);
        }
        List<StoredObject> stored = new ArrayList<>(objects.size());
        objects.forEach((key, object) -> stored.add(new StoredObject(key, object)));
        return new Journal(
                last.term(),
                last.round(),
                last.time(),
                stored,
                List.of(),
                last.senders(),
                patches.values().stream().flatMap(List::stream).toList(),
                last.interval());
    }

    private static void join(Journal round, Map<Key, KvObject> objects, Map<Key, List<Patch>> patches) {
        for (StoredObject stored : round.objects()) {
            KvObject former = objects.put(stored.key(), stored.object());
            patches.remove(stored.key());
            if (former != null && endsStagedChange(stored, former)) {
                dropOvertaken(stored.key(), former.highestHlc(), objects, patches);
            }
        }
        for (Patch patch : round.patches()) {
            if (objects.computeIfPresent(patch.key(), (_, object) -> patch.applyTo(object)) == null) {
                patches.computeIfAbsent(patch.key(), _ -> new ArrayList<>(1)).add(patch);
            }
        }
    }

    private static boolean endsStagedChange(StoredObject stored, KvObject former) {
        return StagedChange.isCommit(new StoredObject(stored.key(), former)) && !StagedChange.isCommit(stored);
    }

    /**
     * Rule 33. The objects of a staged change are in no round, so an earlier round that another slot has kept in the
     * journal would hide them. All that preceded the commit record in its slot is published before that is deleted.
     */
    private static void dropOvertaken(
            Key commit, long revision, Map<Key, KvObject> objects, Map<Key, List<Patch>> patches) {
        Predicate<Key> isInSlot = key ->
                key.slot() == commit.slot() && key.baseBucket() == commit.baseBucket() && !JournalRecords.isRecord(key);
        objects.entrySet()
                .removeIf(
                        each -> isInSlot.test(each.getKey()) && each.getValue().highestHlc() < revision);
        patches.forEach((key, all) -> all.removeIf(patch -> isInSlot.test(key) && patch.revision() < revision));
    }
}
