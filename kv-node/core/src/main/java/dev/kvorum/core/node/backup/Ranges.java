package dev.kvorum.core.node.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.job.Findings;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.JointCut;
import dev.kvorum.core.backup.job.RangeReport;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutOrder.Extent;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Works through this node's ranges of one job. The next begins as soon as one ends; reports follow in batches. */
final class Ranges {

    /** What has become of this node's tries of one range. */
    private static final class Tries {
        int failures;
        int refusals;
        boolean lacksReplicas;
        long lacksSinceMs;
        long nextAtMs = Long.MIN_VALUE;
        long mostBytes;
        boolean isDone;
    }

    private final Desk desk;
    private final Assignment assignment;
    private final OwnCuts cuts;
    private final Map<Integer, Tries> tries = new TreeMap<>();
    private final Map<Long, Integer> rangeByTask = new TreeMap<>();
    private final ArrayDeque<Integer> queue = new ArrayDeque<>();
    private final List<RangeReport> unreported = new ArrayList<>();

    /** This node takes the ranges among whose sources it has at most this place. */
    private long lastPlace;

    private long lookAtMs = Long.MIN_VALUE;
    private long restUntilMs = Long.MIN_VALUE;
    private int failuresInRow;
    private long report = Desk.NO_TASK;
    private long reportedAtMs;
    private boolean wasReportLost;
    private boolean hasAdvanced;
    private Findings found = Findings.NONE;

    Ranges(Desk desk, Assignment assignment, OwnCuts cuts) {
        this.desk = desk;
        this.assignment = assignment;
        this.cuts = cuts;
        reportedAtMs = desk.nowMs();
    }

    void advance() {
        if (joint().applies() && joint().stage() != JointCut.Stage.UPLOADING) {
            return;
        }
        for (long task : List.copyOf(rangeByTask.keySet())) {
            if (desk.jobs().reports().containsKey(rangeByTask.get(task))) {
                rangeByTask.remove(task);
                desk.abandon(task);
            }
        }
        lastPlace = Math.max(lastPlace, assignment.quietMs() / desk.config.helpAfterMs());
        if (!assignment.holdsBack()) {
            beginMore();
        }
        if (!desk.isRunning(report) && isReportDue()) {
            report();
        }
    }

    private void beginMore() {
        if (queue.isEmpty() && desk.nowMs() >= lookAtMs) {
            fillQueue();
        }
        while (!queue.isEmpty() && rangeByTask.size() < desk.config.atOnce() && desk.nowMs() >= restUntilMs) {
            int range = queue.remove();
            if (place(range) >= 0) {
                begin(range);
            }
        }
    }

    void abandon() {
        rangeByTask.keySet().forEach(desk::abandon);
    }

    private JointCut joint() {
        return desk.jobs().cut();
    }

    /** Only bytes beyond those of earlier tries count, or a range that always fails halfway would never stall. */
    void onAdvanced(long task, long bytes) {
        Integer range = rangeByTask.get(task);
        if (range != null && bytes > triesOf(range).mostBytes) {
            triesOf(range).mostBytes = bytes;
            hasAdvanced = true;
        }
    }

    /** Other nodes' ranges come last and backwards, so that two nodes seldom do the same. */
    private void fillQueue() {
        lookAtMs = desk.nowMs() + desk.config.retryMs();
        for (int range = desk.jobs().ranges().size() - 1; range >= 0; range--) {
            int place = place(range);
            if (place == 0) {
                queue.addFirst(range);
            } else if (place > 0) {
                queue.addLast(range);
            }
        }
    }

    /** This node's place among the range's sources; negative if it should not begin the range now. */
    private int place(int range) {
        Tries past = tries.get(range);
        if (desk.jobs().reports().containsKey(range)
                || rangeByTask.containsValue(range)
                || (past != null && (past.isDone || desk.nowMs() < past.nextAtMs))) {
            return -1;
        }
        if (joint().applies()) {
            return cuts.hasPinned(range) ? 0 : -1;
        }
        int place = Sources.of(desk.seen(), assignment.job().kind(), range).indexOf(desk.self);
        return place <= lastPlace ? place : -1;
    }

    private Tries triesOf(int range) {
        return tries.computeIfAbsent(range, first -> new Tries());
    }

    private void begin(int range) {
        rangeByTask.put(desk.start(task -> work(task, range), result -> onResult(range, result)), range);
    }

    private JobEffect.Task work(long task, int range) {
        Job job = assignment.job();
        SlotRange slots = desk.jobs().ranges().get(range);
        if (job.kind() != JobOrder.Kind.BACKUP) {
            return new JobEffect.ReadRange(
                    task, job.subject().source(), slots, job.order().selection(), job.beganAtMs());
        }
        if (joint().applies()) {
            return new JobEffect.UploadCut(task, job.subject(), cuts.taskOf(range));
        }
        Extent least = mayBePartial(triesOf(range)) ? Extent.PARTIAL : Extent.WHOLE;
        long epoch = desk.state().shards().get(range).epoch();
        var cut = new CutOrder(range, slots, epoch, desk.state().weakestWrite(), least, 0, desk.writesBase());
        return new JobEffect.TakeRange(task, job.subject(), cut);
    }

    private boolean mayBePartial(Tries past) {
        return joint().stage() == JointCut.Stage.WAIVED
                || (past.lacksReplicas && desk.nowMs() - past.lacksSinceMs >= desk.config.partialAfterMs());
    }

    private void onResult(int range, JobInput.Result result) {
        rangeByTask.remove(result.task());
        switch (result) {
            case JobInput.Taken(var _, var stored, long clientKeys, var extent) -> {
                cuts.onUploaded(range);
                onDone(new RangeReport(
                        range, clientKeys, stored.storedBytes(), extent == Extent.WHOLE ? 0 : 1, stored.attempt()));
            }
            case JobInput.RangeRead(var _, long keys, long bytes, long unfit, long kept, var findings) ->
                onDone(new RangeReport(
                        range,
                        keys,
                        bytes,
                        unfit,
                        desk.state().features().contains(Feature.RESTORE_NOTES) ? kept + 1 : 0,
                        toReport(findings)));
            case JobInput.NotCut(var _, var why) -> onRefused(range, why);
            case JobInput.Failed(var _, var failure) -> onFailed(range, failure);
            case JobInput.Done _, JobInput.Unanswered _, JobInput.Listed _, JobInput.LogsListed _, JobInput.Checked _ ->
                throw new IllegalArgumentException(result + " is no result of a range");
        }
    }

    /** Only this node's first examples are reported, so that a report of many ranges fits into one command. */
    private @Nullable Findings toReport(Findings ofRange) {
        Findings needed = ofRange.beyond(found);
        found = found.plus(ofRange);
        boolean isRestore = assignment.job().kind() == JobOrder.Kind.RESTORE;
        return isRestore && desk.state().features().contains(Feature.CHANGE_LOG) ? needed : null;
    }

    private void onDone(RangeReport done) {
        triesOf(done.number()).isDone = true;
        failuresInRow = 0;
        unreported.add(done);
    }

    private void onRefused(int range, CutResult.Refused why) {
        Tries past = triesOf(range);
        past.nextAtMs = desk.retryAtMs(++past.refusals);
        if (why != CutResult.Refused.LACKS_REPLICAS) {
            return;
        }
        if (!past.lacksReplicas) {
            past.lacksReplicas = true;
            past.lacksSinceMs = desk.nowMs();
        } else if (desk.nowMs() - past.lacksSinceMs >= desk.config.helpAfterMs() / 4) {
            assignment.complain(Setback.replicasMissing(range));
        }
    }

    /** All ranges rest, because the others would meet the same store. */
    private void onFailed(int range, BackupFailure failure) {
        if (desk.nowMs() >= restUntilMs) {
            restUntilMs = desk.retryAtMs(++failuresInRow);
        }
        queue.addFirst(range);
        Tries past = triesOf(range);
        // An outage of the store must not count as time without replicas.
        past.lacksReplicas = mayBePartial(past);
        assignment.onFailed(failure, ++past.failures);
        if (failure.code() == BackupFailure.Code.NODE_DISK) {
            cuts.onDiskFailed(range);
        }
    }

    private boolean isReportDue() {
        long sinceMs = desk.nowMs() - reportedAtMs;
        return unreported.isEmpty()
                ? hasAdvanced && sinceMs >= desk.config.helpAfterMs() / 4
                : sinceMs >= desk.config.retryMs() || (rangeByTask.isEmpty() && !wasReportLost);
    }

    private void report() {
        var sent = new JobChange.Report(assignment.job().id(), cuts.number, unreported);
        hasAdvanced = false;
        reportedAtMs = desk.nowMs();
        report = desk.submit(sent, result -> {
            wasReportLost = !(result instanceof JobInput.Done);
            if (!wasReportLost) {
                unreported.subList(0, sent.ranges().size()).clear();
            }
        });
    }
}
