package dev.kvorum.core.node.backup;

import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The current job in one phase: for how long it has been quiet, and what this node tells the authority of failures. */
final class Assignment {
    /** A file may have been damaged only on its way. */
    private static final int MAX_TRIES = 3;

    private final Desk desk;
    private final Set<NodeId> firstAlive;
    private final long foundAtMs;
    private Job job;
    private boolean mayShareRanges;
    private long advancedAtMs;
    private long complainAtMs;
    private long complaint = Desk.NO_TASK;
    private long failing = Desk.NO_TASK;

    Assignment(Desk desk, Job job) {
        this.desk = desk;
        this.job = job;
        firstAlive = new TreeSet<>(desk.seen().alive());
        foundAtMs = desk.nowMs();
        mayShareRanges = !desk.jobs().reports().isEmpty() || desk.seen().clusterMs() - job.beganAtMs() >= youthMs() / 2;
        advancedAtMs = desk.nowMs();
        complainAtMs = desk.nowMs();
    }

    Job job() {
        return job;
    }

    /** Takes over a later record. Returns false if that is of another job or phase. */
    boolean follow(Job next) {
        if (!next.id().equals(job.id()) || next.phase() != job.phase()) {
            return false;
        }
        mayShareRanges |= !firstAlive.equals(desk.seen().alive()) || desk.nowMs() - foundAtMs >= youthMs() / 2;
        if (!next.tally().equals(job.tally())) {
            onAdvanced();
        }
        job = next;
        return true;
    }

    /** Whether two nodes may have begun one range: the job is no longer young, or the members have changed. */
    boolean mayShareRanges() {
        return mayShareRanges;
    }

    /**
     * A node that misses a member divides the ranges in its own way, and the leader cannot know that. So it takes no
     * part in a young restore, which the leader completes without waiting for late writes.
     */
    boolean holdsBack() {
        return job.kind() == JobOrder.Kind.RESTORE && desk.nowMs() - foundAtMs < youthMs() && !seesAllMembers();
    }

    private boolean seesAllMembers() {
        List<NodeId> members = desk.state().nodes().values().stream()
                .filter(NodeEntry::isCurrent)
                .map(NodeEntry::id)
                .toList();
        return members.equals(List.copyOf(desk.seen().alive()));
    }

    private long youthMs() {
        return desk.config.helpAfterMs() / 2;
    }

    void onAdvanced() {
        advancedAtMs = desk.nowMs();
    }

    long quietMs() {
        return desk.nowMs() - advancedAtMs;
    }

    /** The same work has now failed {@code tries} times. */
    void onFailed(BackupFailure failure, int tries) {
        Setback why = Setback.of(failure);
        if (failure.code().mayPass() || why.isRefusal()) {
            complain(why);
        } else if (tries >= MAX_TRIES) {
            fail(why);
        }
    }

    void complain(Setback why) {
        if (desk.nowMs() >= complainAtMs
                && !desk.isRunning(complaint)
                && !why.code().equals(job.setback().code())) {
            var signed = new Setback(why.code(), desk.nameOf(desk.self) + ": " + why.message());
            complainAtMs = desk.nowMs() + desk.config.helpAfterMs() / 4;
            complaint = desk.submit(new JobChange.Complain(job.id(), signed), any -> {});
        }
    }

    void fail(Setback why) {
        if (!desk.isRunning(failing)) {
            failing = desk.submit(new JobChange.Fail(job.id(), why, desk.seen().clusterMs()), any -> {});
        }
    }
}
