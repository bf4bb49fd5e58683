package dev.kvorum.core.leader;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The patches that a leader has found in the adopted journal (rule 21). It applies those of a page when that is loaded,
 * and loads the pages that no request needs a few at a time. The results are published as changes of the first round.
 */
final class AdoptedPatches {

    private static final int MAX_LOADS = 64;

    private final Leader leader;
    private final Map<Key, List<Patch>> unapplied = new LinkedHashMap<>(0);
    private final ArrayDeque<Key> toLoad = new ArrayDeque<>(0);
    private final Set<Key> loading = new LinkedHashSet<>(0);
    private @Nullable Round first;

    AdoptedPatches(Leader leader) {
        this.leader = leader;
    }

    boolean isEmpty() {
        return unapplied.isEmpty();
    }

    boolean has(Key key) {
        return unapplied.containsKey(key);
    }

    Set<Key> keys() {
        return unapplied.keySet();
    }

    long sizeBytes() {
        return unapplied.values().stream()
                .flatMap(List::stream)
                .mapToLong(Patch::sizeBytes)
                .sum();
    }

    void adopt(Journal journal) {
        for (Patch patch : journal.patches()) {
            unapplied.computeIfAbsent(patch.key(), _ -> new ArrayList<>(1)).add(patch);
        }
        toLoad.addAll(unapplied.keySet());
    }

    /** The patches for a whole round. */
    List<Patch> patchesFor(Round round) {
        if (round.number == 1) {
            first = round;
            round.unpublished += unapplied.size();
        }
        return isEmpty()
                ? List.of()
                : unapplied.values().stream().flatMap(List::stream).toList();
    }

    void loadMore() {
        while (!toLoad.isEmpty() && loading.size() < MAX_LOADS && leader.publishing.hasRoom()) {
            Key key = toLoad.remove();
            if (has(key)) {
                loading.add(key);
                leader.keys.loadForJournal(key);
            }
        }
    }

    /** Called with each key that was loaded, before a request sees it. */
    void onLoaded(Held held) {
        List<Patch> patches = isEmpty() ? null : unapplied.remove(held.key);
        if (patches == null) {
            return;
        }
        KvObject page = Objects.requireNonNull(held.object);
        for (Patch patch : patches) {
            page = patch.applyTo(page);
        }

        loading.remove(held.key);
        leader.becomeDue();
        if (page.isAbsent()) {
            held.round = 0;
            leader.rounds.onSettled(Objects.requireNonNull(first));
            leader.keys.dropIfUnused(held);
        } else {
            var stored = new StoredObject(held.key, page);
            leader.keys.adopt(stored, 1);
            leader.publishing.publishAdopted(stored, Objects.requireNonNull(first));
        }
    }

    /** Repeats the loads that the disk has failed. */
    void onTick() {
        if (!isEmpty() && leader.serves()) {
            List.copyOf(loading).forEach(leader.keys::loadForJournal);
            loadMore();
        }
    }
}
