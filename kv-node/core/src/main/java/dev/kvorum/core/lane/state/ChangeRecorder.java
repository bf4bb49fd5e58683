package dev.kvorum.core.lane.state;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.lane.log.LogOrder;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Gathers one lane's records for the change log, merged by key, and hands them to the node in batches. It also keeps
 * the number of the lane's open interval, which must follow that of other nodes even while nothing is recorded.
 * {@code docs/internals/change-log.md} has the rules.
 */
public final class ChangeRecorder {

    /** What an entry takes on the heap besides its key and object, which counts for the size of the buffer. */
    private static final int ENTRY_BYTES = 64;

    private static final class Buffer {
        final Map<Key, KvObject> objects = new LinkedHashMap<>();
        final Map<Integer, Long> deleted = new TreeMap<>();
        final List<Deletions> flushes = new ArrayList<>(0);
        long bytes;
        boolean hasLedCopies;
    }

    private final LaneState here;
    private final TreeMap<Long, Buffer> byInterval = new TreeMap<>();
    private final TreeMap<NodeId, Buffer> bySender = new TreeMap<>();

    /** The shards whose leaders have nothing more to say about the closing interval. */
    private final BitSet finished = new BitSet();

    private final List<SlotRange> complete = new ArrayList<>();
    private LogOrder order = LogOrder.NONE;
    private @Nullable Pulse pulse;
    private long open;

    /** The node has been told that it has all records up to this interval, so later ones go into the next. */
    private long sealed;

    private boolean isClosing;
    private long closesByMs;
    private long bufferedBytes;

    ChangeRecorder(LaneState here) {
        this.here = here;
    }

    public long open() {
        return open;
    }

    /** Another node has opened this interval. */
    public void follow(long interval) {
        if (interval > open) {
            open = interval;
            if (pulse != null) {
                pulse.onOpened(here.lane.number(), interval);
            }
        }
    }

    public void share(Pulse ofNode) {
        pulse = ofNode;
    }

    /** Rule P11: the client of a new request may have got its last reply from any lane of this node. */
    public void followOtherLanes() {
        if (pulse != null && here.hasRing() && here.table().has(Feature.ORDERED_POINTS)) {
            follow(pulse.openInterval());
        }
    }

    /** Rule P11: what a forwarded request or its reply carries. */
    public long carried() {
        return open != 0 && here.hasRing() && here.table().has(Feature.ORDERED_POINTS) ? open : 0;
    }

    /** 0 while nothing is recorded. */
    public long session() {
        return order.session();
    }

    /** The interval about which the lane awaits the word of this shard's leader; otherwise 0. */
    public long closing(int shard) {
        return isClosing && !finished.get(shard) ? order.open() - 1 : 0;
    }

    public void onOrder(LogOrder next) {
        if (next.session() != order.session()) {
            byInterval.clear();
            bySender.clear();
            bufferedBytes = 0;
        }
        order = next;
        follow(next.open());
        finished.clear();
        complete.clear();
        isClosing = next.closes();
        closesByMs = here.nowMs() + next.patienceMs();
        if (!isClosing) {
            obey();
        }
    }

    /** The shard's leader has recorded all changes up to the end of the closing interval. */
    public void onComplete(int shard, SlotRange slots) {
        finished.set(shard);
        complete.add(slots);
    }

    /** The shard's leader never will, because it has adopted later ones. */
    public void onTooLate(int shard) {
        finished.set(shard);
    }

    /** Ends the closing when it can. The test says whether this node leads a shard, or stands for election. */
    public void onTick(IntPredicate leads) {
        if (isClosing && (here.nowMs() >= closesByMs || !awaitsLeader(leads))) {
            isClosing = false;
            sealed = order.open() - 1;
            obey();
        }
    }

    private boolean awaitsLeader(IntPredicate leads) {
        return here.hasRing()
                && here.table().hasLeaderBucket()
                && here.table().held().stream()
                        .anyMatch(shard ->
                                !finished.get(shard) && (leads.test(shard) || here.self.equals(here.home(shard))));
    }

    private void obey() {
        handOver();
        here.emit(new ReplicationEffect.Logged(
                new LogNews.Obeyed(order.serial(), here.lane.number(), List.copyOf(complete))));
    }

    // ---- records

    /** Records an object of this node's own. */
    public void record(long interval, Key key, KvObject object) {
        if (order.session() != 0) {
            add(own(interval), key, object);
        }
    }

    /** Records a client's change, and counts it if it is a deletion. */
    public void recordChange(long interval, Key key, KvObject object) {
        if (order.session() != 0) {
            Buffer buffer = own(interval);
            Sibling value = object.latest();
            if (value != null && value.kind() == Kind.TOMBSTONE && !key.isHidden()) {
                buffer.deleted.merge(key.baseBucket(), 1L, Long::sum);
            }
            add(buffer, key, object);
        }
    }

    public void recordFlush(long interval, int bucket) {
        if (order.session() != 0) {
            own(interval).flushes.add(new Deletions(bucket, 0));
        }
    }

    /** Records what repair spreads, whose home may have crashed before it could. A leader's changes are never lost. */
    public void recordRepair(Key key, KvObject object) {
        if (order.session() != 0 && !here.table().isLed(key)) {
            record(open, key, object);
        }
    }

    /** Keeps a copy of a write that this node acknowledges, in case that its sender's records are lost. */
    public void copy(NodeId sender, Key key, KvObject object) {
        if (order.session() != 0 && !object.isAbsent()) {
            Buffer buffer = bySender.computeIfAbsent(sender, _ -> new Buffer());
            // The sender may know of a bucket before this node does.
            buffer.hasLedCopies |=
                    !here.table().knowsBucket(key) || here.table().isLed(key);
            add(buffer, key, object);
        }
    }

    void onDurable(Key key, KvObject object, AfterStore after) {
        if (after instanceof AfterStore.AckTo ack) {
            copy(ack.node(), key, object);
        } else if (after instanceof AfterStore.CountFetched) {
            recordRepair(key, object);
        }
    }

    private Buffer own(long interval) {
        return byInterval.computeIfAbsent(Math.max(interval, sealed + 1), _ -> new Buffer());
    }

    private void add(Buffer buffer, Key key, KvObject object) {
        KvObject former = buffer.objects.putIfAbsent(key, object);
        long moreBytes;
        if (former == null) {
            moreBytes = (long) key.bytes().length + object.aboutBytes();
            bufferedBytes += ENTRY_BYTES;
        } else {
            KvObject merged = object.merge(former);
            buffer.objects.put(key, merged);
            moreBytes = (long) merged.aboutBytes() - former.aboutBytes();
        }
        buffer.bytes += moreBytes;
        bufferedBytes += moreBytes;
        if (bufferedBytes >= order.bufferBytes()) {
            handOver();
        }
    }

    private void handOver() {
        byInterval.forEach((interval, buffer) -> handOver(interval, null, buffer));
        bySender.forEach((sender, buffer) -> handOver(0, sender, buffer));
        byInterval.clear();
        bySender.clear();
        bufferedBytes = 0;
    }

    private void handOver(long interval, @Nullable NodeId sender, Buffer buffer) {
        List<Deletions> deletions = new ArrayList<>(buffer.flushes);
        buffer.deleted.forEach((bucket, keys) -> deletions.add(new Deletions(bucket, keys)));
        here.emit(new ReplicationEffect.Logged(new LogNews.Batch(
                order.session(), interval, sender, buffer.hasLedCopies, buffer.objects, buffer.bytes, deletions)));
    }
}
