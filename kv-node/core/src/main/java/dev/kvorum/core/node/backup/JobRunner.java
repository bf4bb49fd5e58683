package dev.kvorum.core.node.backup;

import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.step.Machine;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's share of the jobs. It stores nothing: after a restart the authority's state tells what is left to do.
 * Nodes do not agree on who takes a range, because doing one twice only wastes work. The exception is a joint cut.
 */
public final class JobRunner implements Machine<JobInput, JobEffect> {
    private final Desk desk;
    private final Purge purge;
    private @Nullable Run run;

    /** What this process does for the current job in its present phase. */
    private record Run(Assignment assignment, OwnCuts cuts, Ranges ranges, Lead lead) {}

    public JobRunner(NodeId self, JobConfig config) {
        desk = new Desk(self, config);
        purge = new Purge(desk);
    }

    @Override
    public void step(long nowMs, JobInput input, Consumer<? super JobEffect> out) {
        desk.beginStep(nowMs, out);
        switch (input) {
            case JobInput.Observed seen -> onObserved(seen);
            case JobInput.Advanced(long task, long bytes) -> onAdvanced(task, bytes);
            case JobInput.CutWaits(long task) -> onCutWaits(task);
            case JobInput.Result result -> desk.onResult(result);
        }
        if (run == null || (!run.lead().isBusy() && run.assignment().job().phase() == Job.Phase.WAITING)) {
            purge.advance();
        }
        if (run != null) {
            run.cuts().advance();
            run.ranges().advance();
            run.lead().advance();
        }
    }

    private void onObserved(JobInput.Observed seen) {
        desk.see(seen);
        Job job = desk.jobs().current().orElse(null);
        if (run != null && (job == null || !run.assignment().follow(job))) {
            run.ranges().abandon();
            run.cuts().releaseAll();
            run.lead().abandon();
            run = null;
        }
        if (run == null && job != null) {
            var assignment = new Assignment(desk, job);
            run = begin(assignment, new Lead(desk, assignment, purge));
        } else if (run != null && run.cuts().number != desk.jobs().cut().number()) {
            run.ranges().abandon();
            run.cuts().releaseAll();
            run = begin(run.assignment(), run.lead());
        }
    }

    private Run begin(Assignment assignment, Lead lead) {
        var cuts = new OwnCuts(desk, assignment);
        return new Run(assignment, cuts, new Ranges(desk, assignment, cuts), lead);
    }

    private void onCutWaits(long task) {
        if (run != null) {
            run.cuts().onWaits(task);
        }
    }

    private void onAdvanced(long task, long bytes) {
        if (run != null) {
            run.ranges().onAdvanced(task, bytes);
        }
    }
}
