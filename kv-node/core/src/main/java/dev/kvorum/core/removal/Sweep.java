package dev.kvorum.core.removal;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.DeadKey;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.SweepDone;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.redis.tree.PagedTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Removes the deleted and expired keys of one shard; runs on the shard's first replica. It scans until it has a batch
 * of such keys, leads all replicas through three stages ({@link Steps}) for that batch, and scans on. The replicas
 * confirm that they hold the tombstones, then begin to refuse late writes of older values, and only then delete the
 * tombstones. Without the first two stages, a deleted value could come back.
 */
final class Sweep {
    private static final int BATCH_KEYS = 1_024;

    /** Each replica reads all objects of a batch at once, so large objects make for smaller batches. */
    private static final int BATCH_BYTES = 8 << 20;

    /**
     * @param horizonMs by the cluster's clock
     * @param leadMs how far the shard's timestamps are ahead of that clock; the replicas store the sum as the horizon
     * @param plan is told of each dead or expiring key that the sweep leaves on the disk
     */
    record Task(int shard, long horizonMs, long leadMs, SweepPlan plan) {}

    final int shard;
    private final LaneState here;
    private final Steps own;
    private final Leading leading;
    private final Settling settling;
    private final long horizonMs;
    private final long leadMs;
    private final SweepPlan plan;
    private final List<DeadKey> batch = new ArrayList<>();
    private final List<NodeId> awaited = new ArrayList<>();
    private SweepStep.Stage stage = SweepStep.Stage.CONFIRM;
    private @Nullable Key after;
    private boolean isRead;
    private long batchBytes;
    private long batchDeathMs = Long.MAX_VALUE;

    /**
     * The work that was in progress on the shard when this sweep began. The scan waits for it to end, or it could miss
     * a tombstone that is still being written.
     */
    private final Settling.Round earlierWork;

    /** The id of the scan or {@link SweepStep} whose answers are awaited; 0 if there is none. */
    long questionId;

    long askedMs;

    boolean hasFailedFlush;
    private boolean isFlushed;

    /** The size of the keys that were read and are alive, or died after the horizon. */
    long stayedBytes;

    Sweep(LaneState here, Steps own, Settling settling, Leading leading, Task task) {
        this.here = here;
        this.own = own;
        this.leading = leading;
        this.settling = settling;
        this.earlierWork = settling.watch(task.shard);
        this.shard = task.shard;
        this.horizonMs = task.horizonMs;
        this.leadMs = task.leadMs;
        this.plan = task.plan;
    }

    /** When the object is dead by the cluster's clock, if timestamps that are ahead of it have this lead. */
    static long deathMs(KvObject object, long wallMs, long leadMs) {
        return object.deadSinceMs(Hlc.millis(object.highestHlc()) > wallMs ? leadMs : 0);
    }

    /**
     * When a hash in a leader bucket has fields to remove; {@link Long#MAX_VALUE} for any other object. A sweep is
     * planned for it as for a dead key, because {@link PageDeletion} may have forgotten it by then.
     */
    static long fieldsDueMs(LaneState here, Key key, KvObject object) {
        Sibling value = object.latest();
        return value != null && PageDeletion.losesFields(here, key, value) ? value.dueMs() : Long.MAX_VALUE;
    }

    boolean isDone() {
        return isRead && questionId == 0;
    }

    void goOn() {
        if (isFlushed) {
            isFlushed = false;
            ask(SweepStep.Stage.FENCE);
        }
        if (questionId == 0 && !isRead && here.throttle.isOpen(here.nowMs()) && settling.isOver(earlierWork)) {
            here.emit(new ReplicationEffect.Scan(nextQuestion(), SlotRange.of(here.ring(), shard), after));
        }
    }

    private long nextQuestion() {
        askedMs = here.nowMs();
        questionId = here.nextId();
        return questionId;
    }

    void onPage(Scanned page, PageDeletion pages) {
        if (2 * page.objects().stream().filter(this::isDeadOrNewPage).count()
                <= page.objects().size()) {
            here.throttle.spend(StoredObject.sizeBytes(page.objects()), askedMs, here.nowMs());
        }
        questionId = 0;
        after = page.cursor();
        isRead = after == null;
        page.objects().forEach(stored -> sort(stored, pages));
        if (batch.size() >= (isRead ? 1 : BATCH_KEYS) || batchBytes >= BATCH_BYTES) {
            ask(SweepStep.Stage.CONFIRM);
        }
    }

    /**
     * These are not throttled. Each collection leaves several tombstones, and new pages lie at the end of their slot,
     * so a sweep that yields to busy writers would never reach that end.
     */
    private boolean isDeadOrNewPage(StoredObject stored) {
        KvObject object = stored.object();
        return Orphans.pageOf(stored.key()) != null
                && (object.valueBytes() == 0 || Hlc.millis(object.highestHlc()) > horizonMs + leadMs);
    }

    private void sort(StoredObject stored, PageDeletion pages) {
        long deadSinceMs = deathMs(stored.object(), here.wallMs(), leadMs);
        int bytes = stored.key().bytes().length + stored.object().sizeBytes();
        // Without the value, nothing would lead to its pages any more.
        boolean namesPages = pages.note(stored.key(), stored.object());
        if (deadSinceMs <= horizonMs && !namesPages && !owesEvent(stored)) {
            batch.add(new DeadKey(stored.key(), stored.object().digest()));
            // A key counts eight times, because it is also sent to each replica and kept there.
            batchBytes += bytes + 7 * stored.key().bytes().length;
            batchDeathMs = Math.min(batchDeathMs, deadSinceMs);
            return;
        }
        stayedBytes += bytes;
        long dueMs = Math.min(deadSinceMs, fieldsDueMs(here, stored.key(), stored.object()));
        if (dueMs != Long.MAX_VALUE) {
            // The pages were counted as bytes that stay, and would put off the sweep of their own tombstones.
            long pageBytes = namesPages && dueMs == deadSinceMs
                    ? PagedTree.bytesInPages(
                            Objects.requireNonNull(stored.object().latest()).value())
                    : 0;
            plan.onLeft(dueMs, bytes + pageBytes, horizonMs);
        }
    }

    /** Only the leader's deletion of an expired value makes its event. A later sweep removes the tombstone. */
    private boolean owesEvent(StoredObject stored) {
        Key key = stored.key();
        return here.announcesAnyExpiries()
                && here.table().isLed(key)
                && !key.isHidden()
                && stored.object().newest(0) != null
                && here.announcesExpiries(key.baseBucket());
    }

    private void ask(SweepStep.Stage next) {
        stage = next;
        List<DeadKey> keys = next == SweepStep.Stage.FENCE ? List.of() : List.copyOf(batch);
        var step = new SweepStep(nextQuestion(), here.entry(shard).epoch(), shard, next, horizonMs + leadMs, keys);
        awaited.addAll(here.entry(shard).replicas());
        for (NodeId replica : List.copyOf(awaited)) {
            if (replica.equals(here.self)) {
                own.begin(here.self, step, leading.journalTime(shard));
            } else {
                here.send(replica, step);
            }
        }
    }

    /**
     * The fence would refuse a decided write that is still in the journal. This node has announced the horizon when it
     * confirmed, so the flush has a later time, and so have the writes of all later leaders. An intent may renew a
     * value that has expired since (rule N4).
     */
    private void flush() {
        nextQuestion();
        leading.flushAfterIntents(shard, time -> {
            isFlushed = time.isPresent();
            hasFailedFlush = time.isEmpty();
        });
    }

    void onDone(NodeId replica, SweepDone done) {
        if (!awaited.remove(replica)) {
            return;
        }
        boolean narrows = stage == SweepStep.Stage.CONFIRM;
        if (narrows && batch.retainAll(new HashSet<>(done.held()))) {
            plan.onLeft(batchDeathMs, 0, horizonMs);
        }
        if (!awaited.isEmpty()) {
            return;
        }
        if (batch.isEmpty() || stage == SweepStep.Stage.REMOVE) {
            batch.clear();
            batchBytes = 0;
            batchDeathMs = Long.MAX_VALUE;
            questionId = 0;
        } else if (narrows && here.table().hasLeaderBucket()) {
            flush();
        } else {
            boolean fences = stage == SweepStep.Stage.CONFIRM;
            ask(fences ? SweepStep.Stage.FENCE : SweepStep.Stage.REMOVE);
        }
    }
}
