package dev.kvorum.core.node.backup;

import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.JointCut;
import dev.kvorum.core.backup.job.JointCut.Stage;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * This node's part of one {@link JointCut}: it takes the cuts of the shards that it leads through the stages, and asks
 * for a new joint cut when one is lost.
 *
 * <p>It begins cuts only before the closing, and sees only durable states. So not even a restarted process can replace
 * a cut that was reported as drained (rule T15).
 */
final class OwnCuts {
    private static final int FAILURES_PER_DOUBLING = 4;
    private static final int MAX_DISK_FAILURES = 3;
    private static final long NEVER = Long.MAX_VALUE;

    private enum Step {
        NONE,
        CATCHING_UP,
        CAUGHT_UP,
        DRAINING,
        DRAINED,
        PINNING,
        PINNED,
        UPLOADED
    }

    /** What this process knows of its cut of one shard. */
    private static final class Part {
        final int shard;
        Step step = Step.NONE;
        long task = Desk.NO_TASK;
        long epoch;
        int refusals;
        int diskFailures;
        long nextAtMs = Long.MIN_VALUE;
        long lacksSinceMs = NEVER;
        String whyLost = "lost its snapshot in a restart";

        Part(int shard) {
            this.shard = shard;
        }
    }

    final int number;

    private final Desk desk;
    private final Assignment assignment;
    private final Map<Integer, Part> parts = new TreeMap<>();
    private final Map<Long, Part> byTask = new TreeMap<>();
    private final ArrayDeque<Part> queue = new ArrayDeque<>();
    private final SortedSet<Integer> unreported = new TreeSet<>();
    private final Map<NodeId, Long> absentSinceMs = new TreeMap<>();

    /** How many cuts the lanes are working on. */
    private int busy;

    private Stage stage = Stage.CATCHING_UP;
    private long stageSinceMs;
    private long lookAtMs;
    private long report = Desk.NO_TASK;
    private long reportAtMs = Long.MIN_VALUE;
    private long givingUp = Desk.NO_TASK;

    OwnCuts(Desk desk, Assignment assignment) {
        this.desk = desk;
        this.assignment = assignment;
        number = joint().number();
        // Transactions and moves get time between two closings.
        long restMs = joint().failures() == 0 ? 0 : 4 * (desk.retryAtMs(joint().failures()) - desk.nowMs());
        lookAtMs = desk.nowMs() + restMs;
    }

    private JointCut joint() {
        return desk.jobs().cut();
    }

    private Part part(int shard) {
        return parts.computeIfAbsent(shard, Part::new);
    }

    boolean hasPinned(int shard) {
        return parts.containsKey(shard) && part(shard).step == Step.PINNED;
    }

    long taskOf(int shard) {
        return part(shard).task;
    }

    void advance() {
        if (!joint().applies()) {
            return;
        }
        if (stage != joint().stage()) {
            onStage();
        }
        if (desk.nowMs() >= lookAtMs) {
            look();
        }
        while (!queue.isEmpty() && busy < desk.config.atOnce()) {
            begin(queue.remove());
        }
        // Each report is an entry of the log. During the long first stage, reports also show progress.
        boolean isDue = busy == 0 || (stage == Stage.CATCHING_UP && assignment.quietMs() >= desk.config.awaitMs());
        if (isDue && !unreported.isEmpty() && !desk.isRunning(report) && desk.nowMs() >= reportAtMs) {
            report();
        }
    }

    private void onStage() {
        stage = joint().stage();
        stageSinceMs = desk.nowMs();
        lookAtMs = desk.nowMs();
        reportAtMs = desk.nowMs();
        queue.clear();
        unreported.clear();
        desk.abandon(report);
        if (desk.seen().leads() && joint().holdsMoves()) {
            // Raft tells followers of a commit only with the next entry or heartbeat, while transactions wait.
            var _ = desk.submit(pass(), _ -> {});
        }
        for (Part part : parts.values()) {
            if (stage == Stage.SETTLING) {
                settle(part);
            } else if (!desk.self.equals(joint().sources().get(part.shard)) || part.step == Step.CATCHING_UP) {
                release(part, Step.NONE);
            } else if (stage == Stage.CLOSING && part.step == Step.CAUGHT_UP) {
                resume(part, Step.DRAINING);
            } else if (stage == Stage.PINNING && part.step == Step.DRAINED) {
                resume(part, Step.PINNING);
            }
        }
    }

    private void settle(Part part) {
        part.nextAtMs = desk.nowMs();
        if (part.epoch != epochOf(part.shard)) {
            release(part, Step.NONE);
        } else if (part.step == Step.CAUGHT_UP) {
            unreported.add(part.shard);
        }
    }

    private long epochOf(int shard) {
        return desk.state().shards().get(shard).epoch();
    }

    /** Goes through all shards, so it does not run at each step. */
    private void look() {
        lookAtMs = desk.nowMs() + desk.config.retryMs();
        queue.clear();
        absentSinceMs.keySet().removeAll(desk.seen().alive());
        long limitMs = desk.config.awaitMs() << doublings();
        boolean isLate = joint().holdsMoves() && desk.nowMs() - stageSinceMs >= limitMs;
        for (int shard = 0; shard < desk.jobs().ranges().size(); shard++) {
            if (isLate && !joint().passed().contains(shard)) {
                retake(shard, "was not ready for its snapshot within " + limitMs / 1_000 + " s");
            } else if (joint().seeksSources()) {
                seek(shard);
            } else if (!desk.jobs().reports().containsKey(shard)) {
                watch(shard, Objects.requireNonNull(joint().sources().get(shard)));
            }
        }
    }

    private void seek(int shard) {
        boolean isWanted = stage == Stage.SETTLING || !joint().passed().contains(shard);
        if (isWanted && Sources.of(desk.seen(), JobOrder.Kind.BACKUP, shard).contains(desk.self)) {
            Part part = part(shard);
            if (part.step == Step.NONE && desk.nowMs() >= part.nextAtMs) {
                queue.add(part);
            }
        }
    }

    private void watch(int shard, NodeId source) {
        if (source.equals(desk.self)) {
            watchOwn(part(shard));
        } else if (!desk.seen().alive().contains(source)
                && desk.nowMs() - absentSinceMs.computeIfAbsent(source, _ -> desk.nowMs()) >= desk.config.awaitMs()) {
            retake(shard, "has its snapshot on " + desk.nameOf(source) + ", which does not answer");
        }
    }

    private void watchOwn(Part part) {
        // A node that is cut off from the authority would keep its snapshots, and fill its disk.
        if (stage == Stage.PINNING && desk.nowMs() - stageSinceMs >= desk.config.refusedAfterMs()) {
            lose(part, "held its snapshot for too long");
        }
        if (part.step == Step.NONE) {
            retake(part.shard, "on " + desk.nameOf(desk.self) + " " + part.whyLost);
        }
    }

    // ---- one cut

    private void begin(Part part) {
        part.epoch = epochOf(part.shard);
        var order = new CutOrder(
                part.shard,
                desk.jobs().ranges().get(part.shard),
                part.epoch,
                desk.state().weakestWrite(),
                CutOrder.Extent.WHOLE,
                closedMs(),
                desk.writesBase());
        part.task = desk.start(task -> new JobEffect.HoldCut(task, order), result -> onEnded(part, result));
        byTask.put(part.task, part);
        become(part, Step.CATCHING_UP);
    }

    private int closedMs() {
        return desk.config.closedMs() << doublings();
    }

    /** A cluster that is too slow for the usual limits must still get its backup. */
    private int doublings() {
        return Math.min(2, joint().failures() / FAILURES_PER_DOUBLING);
    }

    void onWaits(long task) {
        Part part = byTask.get(task);
        if (part != null) {
            part.lacksSinceMs = NEVER;
            become(part, part.step == Step.CATCHING_UP ? Step.CAUGHT_UP : Step.DRAINED);
            unreported.add(part.shard);
        }
    }

    private void resume(Part part, Step next) {
        become(part, next);
        desk.emit(new JobEffect.ResumeCut(part.task));
    }

    private void onEnded(Part part, JobInput.Result result) {
        if (!(result instanceof JobInput.NotCut(var _, var why))) {
            become(part, Step.PINNED);
            unreported.add(part.shard);
            return;
        }
        if (why == CutResult.Refused.REOPENED && stage == Stage.CLOSING) {
            retakeForLateShard();
        }
        lose(
                part,
                why == CutResult.Refused.REOPENED
                        ? "paused transactions across slots for " + closedMs() + " ms, but not all shards got ready"
                        : "lost its leader or was too slow while its snapshot was taken");
        // While moves are held, a new leader must be found soon.
        part.nextAtMs = desk.retryAtMs(stage == Stage.CATCHING_UP ? ++part.refusals : 1);
        if (!joint().seeksSources()) {
            watchOwn(part);
        } else if (stage == Stage.CATCHING_UP && why == CutResult.Refused.LACKS_REPLICAS) {
            onLack(part);
        }
    }

    /** The first shard to reopen has usually only waited for others, so its name would mislead. */
    private void retakeForLateShard() {
        if (desk.isRunning(givingUp)) {
            return;
        }
        joint().sources().forEach((shard, source) -> {
            boolean isLate = source.equals(desk.self)
                    ? part(shard).step == Step.DRAINING
                    : busy == 0 && !joint().passed().contains(shard);
            if (isLate) {
                retake(shard, "or another on " + desk.nameOf(source) + " was not ready within " + closedMs() + " ms");
            }
        });
    }

    private void onLack(Part part) {
        part.lacksSinceMs = Math.min(part.lacksSinceMs, desk.nowMs());
        long lacksMs = desk.nowMs() - part.lacksSinceMs;
        if (lacksMs >= desk.config.partialAfterMs()) {
            giveUp(new JobChange.Waive(assignment.job().id(), number));
        } else if (lacksMs >= desk.config.helpAfterMs() / 4) {
            assignment.complain(Setback.replicasMissing(part.shard));
        }
    }

    void onUploaded(int shard) {
        if (hasPinned(shard)) {
            release(part(shard), Step.UPLOADED);
        }
    }

    /** The snapshot may be damaged, or the snapshots themselves may have filled the disk. */
    void onDiskFailed(int shard) {
        if (hasPinned(shard) && ++part(shard).diskFailures >= MAX_DISK_FAILURES) {
            lose(part(shard), "could not be uploaded, because the node's disk is full or has failed");
        }
    }

    void releaseAll() {
        parts.values().forEach(part -> release(part, Step.NONE));
    }

    private void lose(Part part, String why) {
        part.whyLost = why;
        release(part, Step.NONE);
    }

    private void release(Part part, Step next) {
        if (byTask.remove(part.task) != null) {
            desk.abandon(part.task);
            desk.emit(new JobEffect.ReleaseCut(part.task));
        }
        if (stage != Stage.CATCHING_UP) {
            unreported.remove(part.shard);
        }
        become(part, next);
    }

    private void become(Part part, Step next) {
        busy += workOf(next) - workOf(part.step);
        part.step = next;
    }

    private static int workOf(Step step) {
        return step == Step.CATCHING_UP || step == Step.DRAINING || step == Step.PINNING ? 1 : 0;
    }

    // ---- commands

    private JobChange.Pass pass() {
        return new JobChange.Pass(assignment.job().id(), number, stage, desk.self, unreported);
    }

    private void report() {
        JobChange.Pass sent = pass();
        reportAtMs = desk.retryAtMs(1);
        report = desk.submit(sent, result -> {
            if (result instanceof JobInput.Done) {
                unreported.removeAll(sent.shards());
            }
        });
    }

    private void retake(int shard, String why) {
        giveUp(new JobChange.Retake(
                assignment.job().id(), number, stage, shard, why, desk.seen().clusterMs()));
    }

    private void giveUp(JobChange change) {
        if (!desk.isRunning(givingUp)) {
            givingUp = desk.submit(change, _ -> {});
        }
    }
}
