package dev.kvorum.core.removal;

import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationInput.NotesWritten;
import dev.kvorum.core.lane.ReplicationInput.OfNotes;
import dev.kvorum.core.lane.ReplicationInput.Scanned;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.SweepDone;
import dev.kvorum.core.lane.ReplicationMessage.SweepStep;
import dev.kvorum.core.lane.ReplicationMessage.Sweeping;
import dev.kvorum.core.lane.state.Fetching;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.lane.state.LocalObjects;
import dev.kvorum.core.lane.state.Settling;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Schedules sweeps, the scans that remove a shard's deleted and expired keys from all its replicas. Each lane has one
 * instance, which sweeps one shard at a time. A shard is scanned only if it may have a tombstone that is old enough.
 * This node knows that from its last sweep and the writes since; after a start it scans each shard once.
 */
public final class Removal {
    private static final int LOOK_EVERY_MS = 250;

    /** A stand-in must read the whole shard, which is not worth it for a first replica that is only warming up. */
    private static final int STAND_IN_AFTER_MS = 30_000;

    public final Steps steps;
    private final LaneState here;
    private final Leading leading;
    private final Settling settling;
    private final PageDeletion pages;
    private final TreeMap<Integer, SweepPlan> plans = new TreeMap<>();

    /** For each shard that this node leads in place of the first replica: when it first did so with all of them up. */
    private final TreeMap<Integer, Long> ledSinceMs = new TreeMap<>();

    private @Nullable Sweep sweep;
    private long nextLookMs = Long.MIN_VALUE;
    private volatile List<Obstacle> obstacles = List.of();
    private volatile long oldestDeadMs;

    public Removal(LaneState here, LocalObjects objects, Settling settling, Fetching fetching, Leading leading) {
        this.here = here;
        this.leading = leading;
        this.settling = settling;
        this.pages = new PageDeletion(here, leading);
        this.steps = new Steps(here, objects, settling, fetching, this::answer);
    }

    /**
     * For each shard whose tombstones this node should remove but cannot, the reason. May be called from any thread.
     */
    public List<Obstacle> obstacles() {
        return obstacles;
    }

    /** For how long the oldest dead key of the shards that this node sweeps has been dead. Any thread may call this. */
    public long oldestDeadMs() {
        return oldestDeadMs;
    }

    public void onStoring(Key key, KvObject object) {
        pages.onChanged(key, object);
        long fieldsMs = Sweep.fieldsDueMs(here, key, object);
        if (Math.min(fieldsMs, object.deadSinceMs()) != Long.MAX_VALUE) {
            int shard = here.shardOf(key);
            // A stand-in's plan outlives a short gap between two of its terms.
            if (plans.containsKey(shard) || leads(shard)) {
                long deathMs = Math.min(fieldsMs, Sweep.deathMs(object, here.wallMs(), leadMs(shard)));
                plan(shard).onWritten(deathMs, key.bytes().length + object.sizeBytes(), horizonMs());
            }
        }
    }

    private SweepPlan plan(int shard) {
        return plans.computeIfAbsent(shard, first -> new SweepPlan(here.nowMs() + removeAfterMs()));
    }

    private long horizonMs() {
        return here.wallMs() - removeAfterMs();
    }

    /** A replica that lacks this node's far horizon refuses one beyond it, so the next attempt has no lead. */
    private long leadMs(int shard) {
        SweepPlan plan = plan(shard);
        if (plan.lastFailure == Obstacle.CLOCK_BEHIND) {
            return 0;
        }
        return plan.shardLeadMs != 0
                ? plan.shardLeadMs
                : here.horizons.sweepLeadMs(shard, here.wallMs(), removeAfterMs());
    }

    /** A greater lead, such as that of quorum buckets, would raise the shard's time with each sweep. */
    private long shardLeadMs(int shard) {
        Leading.OwnStore store = here.table().has(Feature.MEDIAN_CLOCK) ? leading.ownStore(shard) : null;
        long shardMs = store == null ? 0 : store.revisionMs();
        return Hlc.leadMs(here.wallMs(), shardMs) == 0 ? 0 : shardMs - here.wallMs();
    }

    private long removeAfterMs() {
        return here.config.repair().removeAfterMs();
    }

    public void onTick() {
        steps.onTick();
        pages.onTick();
        if (sweep != null) {
            goOn(sweep);
        }
        if (here.hasRing() && here.nowMs() >= nextLookMs) {
            nextLookMs = here.nowMs() + LOOK_EVERY_MS;
            look();
        }
    }

    /** Records the metrics. If no sweep runs, begins one in the shard that is due and was swept longest ago. */
    private void look() {
        long horizonMs = horizonMs();
        List<Obstacle> found = new ArrayList<>();
        long oldestMs = here.wallMs();
        int next = -1;
        noteLedShards();
        List.copyOf(plans.keySet()).stream().filter(shard -> !leads(shard)).forEach(this::giveUp);
        for (int shard : here.table().held()) {
            if (leads(shard)) {
                SweepPlan plan = plan(shard);
                plan.shardLeadMs = shardLeadMs(shard);
                oldestMs = Math.min(oldestMs, plan.oldestDeathMs());
                if (isDue(shard, horizonMs, found)
                        && (next < 0 || plan.begunMs() < plan(next).begunMs())) {
                    next = shard;
                }
            }
        }
        obstacles = found;
        oldestDeadMs = here.wallMs() - oldestMs;
        if (sweep == null && next >= 0) {
            plan(next).onBegun(here.nowMs(), horizonMs);
            sweep = new Sweep(
                    here, steps, settling, leading, new Sweep.Task(next, horizonMs, leadMs(next), plan(next)));
        }
    }

    /** Whether a sweep of the shard may begin. Adds to {@code found} what keeps its dead keys on the disk. */
    private boolean isDue(int shard, long horizonMs, List<Obstacle> found) {
        SweepPlan plan = plan(shard);
        if (!plan.mayHaveDead(horizonMs)) {
            return false;
        }
        Obstacle obstacle = obstacle(shard);
        // The first replica becomes the leader as soon as it is steady.
        boolean canFlush = !here.table().hasLeaderBucket() || leading.leads(shard);
        Optional.ofNullable(obstacle == null && canFlush ? plan.lastFailure : obstacle)
                .ifPresent(found::add);
        boolean isUrgent =
                here.entry(shard).replicas().stream().anyMatch(here::isDiskFull) && plan.mayHurry(here.nowMs());
        return obstacle == null && canFlush && (isUrgent || plan.hasRested(here.nowMs(), horizonMs));
    }

    /**
     * Only the leader can flush. So it stands in for a first replica that has given up its homes: at once if that one
     * is full, and after a while if it is slow, or was full a moment ago.
     */
    private boolean leads(int shard) {
        NodeId first = first(shard);
        if (first.equals(here.self)) {
            return true;
        }
        return leading.leads(shard)
                && (here.isDiskFull(first)
                        || here.nowMs() - ledSinceMs.getOrDefault(shard, here.nowMs()) >= STAND_IN_AFTER_MS);
    }

    private NodeId first(int shard) {
        return here.entry(shard).replicas().getFirst();
    }

    private void noteLedShards() {
        ledSinceMs.keySet().removeIf(shard -> !leadsInPlaceOfFirst(shard));
        for (int shard : here.table().held()) {
            if (leadsInPlaceOfFirst(shard) && obstacle(shard) == null) {
                ledSinceMs.putIfAbsent(shard, here.nowMs());
            }
        }
    }

    private boolean leadsInPlaceOfFirst(int shard) {
        return leading.leads(shard) && !first(shard).equals(here.self);
    }

    private @Nullable Obstacle obstacle(int shard) {
        Row row = here.table().row(shard);
        if (!here.table().has(Feature.REMOVAL)) {
            return Obstacle.FEATURE_LEVEL;
        }
        if (row.move() != null) {
            return Obstacle.REPLICA_MOVING;
        }
        if (row.complete().size() < row.replicas().size()) {
            return Obstacle.REPLICA_INCOMPLETE;
        }
        for (NodeId replica : row.replicas()) {
            if (!(replica.equals(here.self) ? here.votes() : here.view().isOpenVoting(replica))) {
                return Obstacle.REPLICA_AWAY;
            }
        }
        return here.disks.isExhausted() ? Obstacle.REPLICA_FULL : null;
    }

    private void goOn(Sweep running) {
        SweepPlan plan = plan(running.shard);
        if (running.isDone()) {
            plan.onDone(here.nowMs(), running.stayedBytes, removeAfterMs());
            end();
        } else if (obstacle(running.shard) != null || running.hasFailedFlush) {
            abort(running);
        } else if (running.questionId != 0 && here.nowMs() - running.askedMs > plan.patienceMs()) {
            plan.onTimedOut();
            fail(running.questionId, Obstacle.ATTEMPT_FAILED);
        } else {
            running.goOn();
        }
    }

    private void abort(Sweep running) {
        plan(running.shard).onAborted(here.nowMs(), running.stayedBytes, removeAfterMs());
        end();
    }

    private void end() {
        sweep = null;
        nextLookMs = here.nowMs();
    }

    private void fail(long questionId, Obstacle why) {
        if (sweep != null && sweep.questionId == questionId) {
            plan(sweep.shard).lastFailure = why;
            abort(sweep);
        }
    }

    /**
     * Aborts the sweep of a shard whose replicas have changed. The new replicas have not confirmed that they hold its
     * tombstones. If another node sweeps the shard from now on, what is known here gets outdated.
     */
    public void onEntryChanged(int shard) {
        pages.search.onEntryChanged();
        if (sweep != null && sweep.shard == shard) {
            abort(sweep);
        }
        if (!leads(shard)) {
            giveUp(shard);
        }
    }

    private void giveUp(int shard) {
        if (sweep != null && sweep.shard == shard) {
            end();
        }
        plans.remove(shard);
    }

    public void onScanned(Scanned page) {
        pages.search.onScanned(page);
        if (sweep != null && sweep.questionId == page.scanId()) {
            sweep.onPage(page, pages);
        }
    }

    public void onScanFailed(long scanId) {
        pages.search.onScanFailed(scanId);
        fail(scanId, Obstacle.ATTEMPT_FAILED);
    }

    public void onNotes(OfNotes answer) {
        if (answer instanceof NotesWritten) {
            steps.onDurable(answer.id());
        } else {
            steps.onFailed(answer.id());
        }
    }

    public void onMessage(NodeId from, Sweeping message) {
        switch (message) {
            case SweepStep step -> steps.begin(from, step, leading.journalTime(step.shard()));
            case SweepDone done -> {
                if (sweep != null && sweep.questionId == done.id()) {
                    sweep.onDone(from, done);
                }
            }
        }
    }

    public void onRefused(Refused refused) {
        fail(
                refused.id(),
                switch (refused.reason()) {
                    case CLOCK_BEHIND -> Obstacle.CLOCK_BEHIND;
                    case STORAGE_FULL -> Obstacle.REPLICA_FULL;
                    default -> Obstacle.ATTEMPT_FAILED;
                });
    }

    private void answer(NodeId leader, ReplicationMessage answer) {
        if (!leader.equals(here.self)) {
            here.send(leader, answer);
        } else if (answer instanceof Refused refused) {
            onRefused(refused);
        } else {
            onMessage(leader, (SweepDone) answer);
        }
    }
}
