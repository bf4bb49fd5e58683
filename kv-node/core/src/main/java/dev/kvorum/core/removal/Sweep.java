package dev.kvorum.core.removal;

import dev.kvorum.core.lane.ReplicationEffect;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage.DeadKey;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.ReplicationMessage.SweepDone;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.shard.MachineContext;
import dev.kvorum.core.shard.Settling;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes the deleted and expired keys of one shard; runs on the shard's first replica. It scans until it has a batch
 * of such keys, leads all replicas through three stages ({@link Steps}) for that batch, and scans on. The replicas
 * confirm that they hold the tombstones, then begin to refuse late writes of older values, and only then delete the
 * tombstones. Without the first two stages, a deleted value could come back.
 */
final class Sweep {
    private static final int BATCH_KEYS = 1_024;

    final int shard;
    private final MachineContext here;
    private final Steps own;
    private final Settling settling;
    private final long horizonMs;
    private final List<DeadKey> batch = new ArrayList<>();
    private final List<NodeId> awaited = new ArrayList<>();
    private SweepStep.Stage stage = SweepStep.Stage.CONFIRM;
    private @Nullable Key after;
    private boolean isRead;

    /**
     * The work that was in progress on the shard when this removal of tombstones began. The scan waits for it to end,
     * or it could miss a tombstone that is still being written.
     */
    private final Settling.Round earlierWork;

    /** The id of the scan or {@link SweepStep} whose answers are awaited; 0 if there is none. */
    long questionId;

    long askedMs;
    long readBytes;

    /**
     * The earliest time of deletion or expiry among the keys that this scan leaves on the disk. It decides when the
     * shard is scanned again.
     */
    long nextDeathMs = Long.MAX_VALUE;

    Sweep(MachineContext here, Steps own, Settling settling, int shard, long horizonMs) {
        this.here = here;
        this.own = own;
        this.settling = settling;
        this.earlierWork = settling.watch(shard);
        this.shard = shard;
        this.horizonMs = horizonMs;
    }

    boolean isDone() {
        return isRead && questionId == 0;
    }

    void goOn() {
        if (questionId == 0 && !isRead && here.throttle.isOpen(here.nowMs()) && settling.isOver(earlierWork)) {
            here.emit(new ReplicationEffect.Scan(nextQuestion(), SlotRange.of(here.ring(), shard), after));
        }
    }

    private long nextQuestion() {
        askedMs = here.nowMs();
        questionId = here.nextId();
        return questionId;
    }

    void onPage(Scanned page) {
        long bytes = StoredObject.sizeBytes(page.objects());
        here.throttle.spend(bytes, askedMs, here.nowMs());
        questionId = 0;
        readBytes += bytes;
        after = page.cursor();
        isRead = after == null;
        for (StoredObject stored : page.objects()) {
            long deadSinceMs = stored.object().deadSinceMs();
            if (deadSinceMs <= horizonMs) {
                batch.add(new DeadKey(stored.key(), stored.object().digest()));
            } else {
                nextDeathMs = Math.min(nextDeathMs, deadSinceMs);
            }
        }
        if (batch.size() >= (isRead ? 1 : BATCH_KEYS)) {
            ask(SweepStep.Stage.CONFIRM);
        }
    }

    private void ask(SweepStep.Stage next) {
        stage = next;
        List<DeadKey> keys = next == SweepStep.Stage.FENCE ? List.of() : List.copyOf(batch);
        var step = new SweepStep(nextQuestion(), here.entry(shard).epoch(), shard, next, horizonMs, keys);
        awaited.addAll(here.entry(shard).replicas());
        for (NodeId replica : List.copyOf(awaited)) {
            if (replica.equals(here.self)) {
                own.begin(here.self, step);
            } else {
                here.send(replica, step);
            }
        }
    }

    void onDone(NodeId replica, SweepDone done) {
        if (!awaited.remove(replica)) {
            return;
        }
        boolean narrows = stage == SweepStep.Stage.CONFIRM;
        if (narrows && batch.retainAll(new HashSet<>(done.held()))) {
            nextDeathMs = horizonMs;
        }
        if (!awaited.isEmpty()) {
            return;
        }
        if (batch.isEmpty() || stage == SweepStep.Stage.REMOVE) {
            batch.clear();
            questionId = 0;
        } else {
            boolean fences = stage == SweepStep.Stage.CONFIRM;
            ask(fences ? SweepStep.Stage.FENCE : SweepStep.Stage.REMOVE);
        }
    }
}
