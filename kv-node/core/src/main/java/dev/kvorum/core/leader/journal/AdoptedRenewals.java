package dev.kvorum.core.leader.journal;

import dev.kvorum.core.lane.Journal;
import dev.kvorum.core.lane.Patch;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The renewals in a journal that a leader is about to adopt. It loads their values before its first round (rule N2),
 * so that no listing, count or watch has to know of them.
 */
final class AdoptedRenewals {

    private static final int MAX_WAIT_MS = 5_000;

    private final long untilMs;
    private final Journal found;
    private final HeldKeys keys;
    private final List<Patch> renewals;
    private final Map<Key, Held> pinned = new LinkedHashMap<>(0);
    private int missing;

    AdoptedRenewals(Journal found, HeldKeys keys, long nowMs) {
        this.untilMs = nowMs + MAX_WAIT_MS;
        this.found = found;
        this.keys = keys;
        this.renewals = found.patches().stream().filter(Patch::isRenewal).toList();
        renewals.forEach(patch -> pinned.computeIfAbsent(patch.key(), keys::pin));
        missing =
                (int) pinned.values().stream().filter(one -> one.object == null).count();
    }

    void onLoaded(Held one) {
        missing -= pinned.containsKey(one.key) ? 1 : 0;
    }

    /** The disk may have failed a load. */
    void onTick() {
        pinned.values().forEach(keys::loadIfMissing);
    }

    /** A load may need a merging voter, which waits for a rebuild, which waits for the first round (rule 12). */
    boolean isOverdue(long nowMs) {
        return nowMs >= untilMs;
    }

    /** Returns the journal as it is. Its renewals are then applied later, like the patches of pages. */
    Journal takeUnapplied() {
        pinned.values().forEach(keys::unpin);
        return found;
    }

    boolean areLoaded() {
        return missing == 0;
    }

    /** Returns the journal with objects in place of its renewals, and frees their keys. */
    Journal takeApplied() {
        Map<Key, KvObject> renewed = new LinkedHashMap<>();
        pinned.forEach((key, one) -> renewed.put(key, Objects.requireNonNull(one.object)));
        pinned.values().forEach(keys::unpin);
        renewals.forEach(patch -> renewed.computeIfPresent(patch.key(), (_, object) -> patch.applyTo(object)));
        renewed.values().removeIf(KvObject::isAbsent);
        List<StoredObject> objects = new ArrayList<>(found.objects());
        renewed.forEach((key, object) -> objects.add(new StoredObject(key, object)));
        List<Patch> ofPages =
                found.patches().stream().filter(patch -> !patch.isRenewal()).toList();
        return new Journal(
                found.term(), found.round(), found.time(), objects, found.ancestors(), found.senders(), ofPages);
    }

    /** Returns the first round with the renewals in place of their objects again. */
    Journal compact(Journal first) {
        List<StoredObject> objects = first.objects().stream()
                .filter(stored -> !pinned.containsKey(stored.key()))
                .toList();
        List<Patch> patches = new ArrayList<>(first.patches());
        patches.addAll(renewals);
        return new Journal(
                first.term(), first.round(), first.time(), objects, first.ancestors(), first.senders(), patches);
    }
}
