package dev.kvorum.core.repair;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.FetchAnswer;
import dev.kvorum.core.lane.ReplicationMessage.FetchRequest;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.AfterStore;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.LocalObjects.Merge;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Gets from another replica the objects in which it differs from this node, page by page. This node reads a page of its
 * own objects and sends their hashes. The other replica answers with those of its objects whose hashes are not among
 * them, and this node merges them.
 *
 * <p>A page begins in a slot that the hash trees showed to differ, and may run on through further slots of the shard.
 * With few keys in each slot, that saves most round trips.
 */
final class Fetch extends Exchange {

    /**
     * The slots whose keys are still to be compared, and a callback for each slot that is finished.
     *
     * @param onlyShrinks whether to skip all objects that free no space on this node
     */
    record Work(BitSet slots, IntConsumer done, boolean onlyShrinks) {

        Work(BitSet slots, IntConsumer done) {
            this(slots, done, false);
        }
    }

    private final LocalObjects objects;

    private final Work work;

    /** This node's objects of the present page, if the fetch only shrinks them. */
    private final Map<Key, KvObject> own = new HashMap<>();

    private SlotRange range = SlotRange.ALL;
    private @Nullable Key after;
    private long begunMs;
    private long bytes;
    private int unmerged;

    Fetch(LaneState here, NodeId peer, LocalObjects objects, Work work) {
        super(here, peer);
        this.objects = objects;

        this.work = work;
    }

    /**
     * Starts to compare the next batch of this node's objects with those of the other replica, by reading it from the
     * disk. Does nothing while a batch is in flight, or while the rate limit demands a pause.
     */
    void goOn() {
        if (waits() || isDone() || !here.throttle.isOpen(here.nowMs())) {
            return;
        }
        int first = work.slots.nextSetBit(0);
        int last = work.slots.previousSetBit(here.ring().lastSlot(here.ring().shardOf(first)));
        range = new SlotRange(first, last + 1);
        after = after != null && after.slot() == first ? after : null;
        begunMs = here.nowMs();
        here.emit(new ReplicationEffect.Scan(nextQuestion(), range, after));
    }

    /**
     * If this node is waiting for objects of the given shard from the other replica, ignores the coming answer and asks
     * again at the next timer tick. Called before tombstones are removed, because an answer sent earlier could bring a
     * deleted value back.
     */
    void askAgain(int shard) {
        if (unmerged == 0 && here.ring().shardOf(range.first()) == shard) {
            stopWaiting();
        }
    }

    void onOwnPage(Scanned page) {
        bytes = StoredObject.sizeBytes(page.objects());
        if (work.onlyShrinks) {
            own.clear();
            page.objects().forEach(stored -> own.put(stored.key(), stored.object()));
        }
        long epoch = here.entry(here.ring().shardOf(range.first())).epoch();
        List<Long> held = page.objects().stream().map(StoredObject::hash).toList();
        here.send(peer, new FetchRequest(nextQuestion(), epoch, range, after, page.cursor(), held));
    }

    void onAnswer(FetchAnswer answer) {
        if (!awaits(answer.id())) {
            return;
        }
        // A wrong clock may have left the peer's horizon far ahead of this node's, and it refuses writes before that.
        here.horizons.announce(here.ring().shardOf(range.first()), answer.horizonMs());
        after = answer.through();
        bytes += StoredObject.sizeBytes(answer.objects());
        List<StoredObject> wanted = work.onlyShrinks
                ? answer.objects().stream().filter(this::shrinks).toList()
                : answer.objects();
        unmerged = wanted.size();
        var count = new AfterStore.CountFetched(nextQuestion());
        for (StoredObject stored : wanted) {
            objects.modify(new Merge(stored.key(), stored.object(), Durability.FSYNC, Long.MAX_VALUE, count));
        }
        if (unmerged == 0) {
            endPage();
        }
    }

    private boolean shrinks(StoredObject stored) {
        KvObject held = own.getOrDefault(stored.key(), KvObject.ABSENT);
        return held.merge(stored.object()).valueBytes() < held.valueBytes();
    }

    void onMerged() {
        if (--unmerged == 0) {
            endPage();
        }
    }

    private void endPage() {
        stopWaiting();
        here.throttle.spend(bytes, begunMs, here.nowMs());
        int reached = after == null ? range.end() : after.slot();
        work.slots.get(0, reached).stream().forEach(work.done);
        work.slots.clear(0, reached);
        goOn();
    }

    @Override
    boolean isDone() {
        return work.slots.isEmpty();
    }
}
