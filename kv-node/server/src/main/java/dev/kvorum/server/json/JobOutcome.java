package dev.kvorum.server.json;

import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.Job.Phase;
import dev.kvorum.core.backup.job.JobOrder.Kind;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.keys.backup.KeyNames;
import dev.kvorum.keys.backup.RestoreNote;

/**
 * A job's phase and setback as people see them. The authority records a restore as completed once it has gone through
 * all keys, as nodes of 0.4.0 do. Here it is partial if it has left data out.
 */
public record JobOutcome(Phase phase, Setback setback) {

    public static JobOutcome of(Job job, Jobs all) {
        Job current = all.current().orElse(job);
        if (job.phase() == Phase.WAITING && !current.id().equals(job.id())) {
            return new JobOutcome(Phase.WAITING, new Setback("queued", whyQueued(job, current)));
        }
        Setback stored = job.setback();
        var note = new RestoreNote(stored.message());
        if (!job.is(Kind.RESTORE, Phase.COMPLETED) || !note.leavesDataOut()) {
            return new JobOutcome(job.phase(), stored);
        }
        boolean fitsCode = note.isMerge() || stored.code().equals(Setback.NONE_MATCHED);
        return new JobOutcome(Phase.PARTIAL, fitsCode ? stored : new Setback("data_left_out", stored.message()));
    }

    private static String whyQueued(Job job, Job current) {
        return (job.formerIds().isEmpty() ? "it is queued" : "a restore has interrupted it, and it begins again")
                + " behind " + current.kind().word() + " " + current.id()
                + (job.kind() == Kind.RESTORE ? "; kvorum backup cancel " + current.id() + " ends that" : "");
    }

    /** For logs, and for callers without the role Full. */
    public JobOutcome withoutKeyNames() {
        return new JobOutcome(phase, new Setback(setback.code(), KeyNames.removedFrom(setback.message())));
    }
}
