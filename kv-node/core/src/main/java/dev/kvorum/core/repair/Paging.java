package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.FetchRequest;
import dev.kvorum.core.lane.ReplicationMessage.PageRequest;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LocalObjects.Merge;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges some or all slots of a shard from one source, page by page. With each request this node sends the hashes of
 * its own objects, and gets only the other objects. So objects that have already arrived are not sent again.
 */
final class Paging extends CopyStep {

    /** The slots that are left. A page begins in the first, and may run on through slots that are not among them. */
    private final BitSet slots;

    private @Nullable Key after;
    private int unmerged;
    private long askedMs;
    private long pageBytes;

    /** While the shard moves to this node: the earliest time at which the move's rate limit allows the next page. */
    private long notBeforeMs = Long.MIN_VALUE;

    private boolean rests = true;

    Paging(Copy copy, NodeId source, BitSet slots) {
        super(copy, source);
        this.slots = slots;
    }

    /** Whether it is between two pages, and waits until the rate limits allow the next one. */
    boolean rests() {
        return rests;
    }

    @Override
    void begin() {
        wake();
    }

    @Override
    void onTick() {
        super.onTick();
        wake();
    }

    private void wake() {
        if (!rests || here.nowMs() < notBeforeMs) {
            return;
        }
        if (slots.isEmpty()) {
            copy.onMerged(source);
        } else if (mayAsk()) {
            askNextPage();
        }
    }

    /**
     * While clients are active, only one page of the lane is in flight. Merging after a kernel restart is not
     * throttled: after a power failure of all nodes, no read succeeds until it is over.
     */
    private boolean mayAsk() {
        if (here.standing() == Standing.MERGING) {
            return true;
        }
        return here.throttle.isOpen(here.nowMs())
                && (!here.throttle.hasClients(here.nowMs()) || !copy.copies.hasPageInFlight());
    }

    private void askNextPage() {
        rests = false;
        askedMs = here.nowMs();
        pageBytes = 0;
        id = here.nextId();
        after = after != null && slots.get(after.slot()) ? after : null;
        if (here.table().has(Feature.ANTI_ENTROPY)) {
            here.emit(new ReplicationEffect.Scan(id, range(), after));
        } else {
            ask(new PageRequest(id, epoch(), copy.shard, after));
        }
    }

    private SlotRange range() {
        return new SlotRange(slots.nextSetBit(0), slots.length());
    }

    void onOwnPage(Scanned page) {
        pageBytes = StoredObject.sizeBytes(page.objects());
        List<Long> held = page.objects().stream().map(StoredObject::hash).toList();
        ask(new FetchRequest(id, epoch(), range(), after, page.cursor(), held));
    }

    void onAnswer(NodeId from, FetchAnswer page) {
        if (!takeAnswer(from)) {
            return;
        }
        long received = StoredObject.sizeBytes(page.objects());
        pageBytes = Math.max(pageBytes, received);
        copy.copies.count(page.objects().size(), received);
        copy.onHorizon(page.horizonMs());
        after = page.through();
        unmerged = page.objects().size();
        var count = new AfterStore.CountPage(id);
        for (StoredObject stored : page.objects()) {
            copy.copies.objects.modify(
                    new Merge(stored.key(), stored.object(), Durability.FSYNC, Long.MAX_VALUE, count));
        }
        if (unmerged == 0) {
            endPage();
        }
    }

    void onObjectMerged() {
        if (--unmerged == 0) {
            endPage();
        }
    }

    private void endPage() {
        here.trace(Event.PAGE_MERGED, copy.shard);
        if (here.standing() != Standing.MERGING) {
            here.throttle.spend(copy.kind(), pageBytes, askedMs, here.nowMs());
        }
        Row row = here.table().row(copy.shard);
        Move move = row.move();
        if (move != null && row.isArrivingAt(here.self)) {
            notBeforeMs = askedMs + pageBytes * copy.copies.sharersOfRate() * 1_000 / move.bytesPerSecond();
        }
        slots.clear(0, after == null ? slots.length() : after.slot());
        rests = true;
        wake();
    }
}
