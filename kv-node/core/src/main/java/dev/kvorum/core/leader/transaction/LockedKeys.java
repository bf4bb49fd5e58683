package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.command.ListedKeys;
import dev.kvorum.core.command.ListedKeys.Listing;
import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.PageCopies;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.request.TransactionAnswer.Listed;
import dev.kvorum.core.request.TransactionAnswer.Locked;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.TransactionMessage.ListKeys;
import dev.kvorum.core.request.TransactionMessage.Lock;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The objects and names that one attempt has locked and read, and those that it must still ask for (rule T3). */
final class LockedKeys {

    private static final int MAX_KEYS_OF_REQUEST = 1_024;

    /** About the heap for the bookkeeping of a key and of a shard. */
    private static final int KEY_BYTES = 128;

    private static final int SHARD_BYTES = 512;

    /** Reserved for the pages on their way, up to a limit. So few attempts of a lane list all shards at once. */
    private static final int LISTING_BYTES = 32 << 10;

    private static final int MAX_RESERVED_LISTINGS = 32;

    private static final int LATE_MS = 250;

    /** The attempt's part in one shard. */
    static final class Part {
        final SlotRange slots;
        long stamp;
        boolean wasAsked;

        /** Whether it has keys in the coordinator's slot, and in any other. */
        boolean hasOwnSlot;

        boolean hasOtherSlots;
        private long horizonMs;

        /** Falls to what one answer has taken, because the participant would load the further keys in vain. */
        private int maxKeys = MAX_KEYS_OF_REQUEST;

        private final List<Key> wanted = new ArrayList<>(2);
        private final ArrayDeque<Listing> toList = new ArrayDeque<>(0);

        Part(SlotRange slots) {
            this.slots = slots;
        }

        private boolean lacksNothing() {
            return wanted.isEmpty() && toList.isEmpty();
        }

        List<Key> nextKeys() {
            return List.copyOf(wanted.subList(0, Math.min(wanted.size(), maxKeys)));
        }
    }

    /** The shards as they were at the start. A leader with other slots refuses the attempt. */
    final Ring ring;

    final Map<Integer, Part> parts = new LinkedHashMap<>();
    final Map<Key, KvObject> objects = new HashMap<>();
    final Set<Integer> slots = new HashSet<>();

    /** The keys whose large strings are not fetched. */
    final Set<Key> withheld = new LinkedHashSet<>(0);

    final ListedKeys listed;
    final PageCopies copies;
    long bytes;
    long highestRevision;

    /** The part of {@link #bytes} that listed names take. */
    long listedBytes;

    /** The strings that participants have read and withheld. They take time, but no memory here. */
    long withheldBytes;

    /** The work that participants have done for listings. */
    long listedSteps;

    /** How many runs have asked for more. */
    int additions;

    private final Leadership leadership;
    private final int ownSlot;
    private final ArrayDeque<Part> toAsk = new ArrayDeque<>();

    /** By their slots, the pages that were read ahead. They may belong to a key that is not locked. */
    private final Map<Integer, List<Key>> readAhead = new HashMap<>(0);

    private int listings;
    private long begunTime;
    private long latestTime;

    LockedKeys(Leadership leadership, int ownSlot) {
        this.leadership = leadership;
        this.ownSlot = ownSlot;
        this.ring = leadership.here.ring();
        this.listed = new ListedKeys(ring, objects);
        LaneState here = leadership.here;
        this.copies = new PageCopies(
                here.table().has(Feature.PAGE_COPIES) ? here.charges.memory().copyBytes() : Long.MAX_VALUE);
    }

    long horizonMs(Key key) {
        return partOf(key).horizonMs;
    }

    /** The key must be locked. */
    Part partOf(Key key) {
        return Objects.requireNonNull(parts.get(ring.shardOf(key.slot())));
    }

    /** The object of a change as its participant gets it. */
    KvObject toPrepare(Key key, KvObject changed) {
        return !key.isHidden() && leadership.here.table().has(Feature.RENEWALS)
                ? WithheldStrings.toPrepare(objects.getOrDefault(key, KvObject.ABSENT), changed)
                : changed;
    }

    void onCopied(PageCopy copy) {
        objects.put(copy.anchor, copy.lockedAnchor());
        copies.onMade(copy.wanted, copy.random);
    }

    /**
     * Rule T17: whether the last keys came after a wait, or from a shard whose time is ahead. A time to live that the
     * run before has given them may then be over already.
     */
    boolean cameLate() {
        return latestTime > Hlc.plus(begunTime, LATE_MS);
    }

    /** Wants the named keys, and after them those of the likely pages that lie in their slots. */
    void begin(Set<Key> named, List<Key> likely) {
        named.forEach(key -> slots.add(key.slot()));
        List<Key> all = new ArrayList<>(withheld);
        named.stream().filter(key -> !withheld.contains(key)).forEach(all::add);
        for (Key page : likely) {
            if (slots.contains(page.slot())) {
                readAhead.computeIfAbsent(page.slot(), _ -> new ArrayList<>()).add(page);
                all.add(page);
            }
        }
        want(all);
    }

    /** Wants these further keys and pages, and the listings that the last run has lacked. */
    void add(Set<Key> keys) {
        additions += keys.isEmpty() ? 0 : 1;
        for (Key key : keys) {
            // Rule T3: its pages may have changed since they were read.
            List<Key> doubtful = Orphans.pageOf(key) == null ? readAhead.remove(key.slot()) : null;
            if (doubtful != null) {
                doubtful.forEach(objects::remove);
            }
        }
        want(keys);
        for (Listing listing : listed.takeWanted()) {
            Part part = partToAsk(listing.shard);
            part.toList.add(listing);
            part.hasOtherSlots = true;
            bytes += ++listings <= MAX_RESERVED_LISTINGS ? LISTING_BYTES : KEY_BYTES;
        }
    }

    private Part partToAsk(int shard) {
        Part part = parts.computeIfAbsent(shard, _ -> {
            bytes += SHARD_BYTES;
            return new Part(SlotRange.of(ring, shard));
        });
        if (part.lacksNothing()) {
            toAsk.add(part);
        }
        return part;
    }

    private void want(Collection<Key> keys) {
        begunTime = leadership.clock.nextExpiryTime();
        latestTime = begunTime;
        for (Key key : keys) {
            Part part = partToAsk(ring.shardOf(key.slot()));
            part.wanted.add(key);
            part.hasOwnSlot |= key.slot() == ownSlot;
            part.hasOtherSlots |= key.slot() != ownSlot;
            slots.add(key.slot());
            bytes += KEY_BYTES + key.bytes().length;
        }
    }

    boolean hasToAsk() {
        return !toAsk.isEmpty();
    }

    Part nextToAsk() {
        Part part = toAsk.remove();
        part.wasAsked = true;
        return part;
    }

    /** The request for the part's next keys; or if it lacks none, for the next page of a listing. */
    TransactionMessage request(Part part, Lock lock) {
        if (!lock.keys().isEmpty()) {
            int first = (int) lock.keys().stream().takeWhile(withheld::contains).count();
            return new Lock(
                    lock.attempt(), lock.slots(), lock.stamp(), lock.ageMs(), lock.isShared(), lock.keys(), first);
        }
        Listing listing = part.toList.element();
        return new ListKeys(lock, listing.filter, listing.time == 0 ? begunTime : listing.time, listing.next);
    }

    void askAgain(Part part) {
        toAsk.add(part);
    }

    void take(Part part, Listed page) {
        part.toList.element().add(page);
        if (!part.toList.element().lacksPages()) {
            part.toList.remove();
        }
        bytes += page.heapBytes();
        listedBytes += page.heapBytes();
        listedSteps += page.steps();
        take(part, page.locked());
    }

    void take(Part part, Locked locked) {
        part.stamp = locked.stamp();
        part.horizonMs = locked.horizonMs();
        leadership.clock.follow(locked.time());
        latestTime = Math.max(latestTime, locked.time());
        for (int at = 0; at < locked.objects().size(); at++) {
            objects.put(part.wanted.get(at), locked.objects().get(at));
            highestRevision = Math.max(highestRevision, locked.objects().get(at).highestHlc());
            bytes += locked.objects().get(at).aboutBytes();
            withheldBytes += Renewal.withheldBytes(locked.objects().get(at));
        }
        int shown = locked.objects().size();
        boolean wasCut = shown < Math.min(part.wanted.size(), part.maxKeys);
        part.maxKeys = Math.clamp(wasCut ? shown : 2L * part.maxKeys, 1, MAX_KEYS_OF_REQUEST);
        part.wanted.subList(0, shown).clear();
        if (!part.lacksNothing()) {
            toAsk.add(part);
        }
    }
}
