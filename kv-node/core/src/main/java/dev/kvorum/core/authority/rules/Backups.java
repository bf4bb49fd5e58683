package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.CommandResult.Refused;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.Jobs;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The rules for jobs that depend on the rest of the authority's state. {@link Jobs} has the others. */
final class Backups {
    private Backups() {}

    static CommandResult change(StateDraft draft, JobChange change) {
        if (draft.featureLevel < Feature.BACKUPS.level()) {
            return new Refused(RefusalCode.BUILD_TOO_OLD, "backups need feature level " + Feature.BACKUPS.level());
        }
        CommandResult refusal = change instanceof JobChange.Ask ask ? refusal(draft, ask) : null;
        if (refusal != null) {
            return refusal;
        }
        if (change instanceof JobChange.Declare declare) {
            declareTarget(draft, declare);
        }
        draft.jobs = change instanceof JobChange.Ask ask && draft.featureLevel >= Feature.UNDO.level()
                ? draft.jobs.afterFavouringRestores(ask)
                : draft.jobs.after(change instanceof JobChange.Open open ? withRanges(draft, open) : change);
        return draft.done();
    }

    /** Called after each command, because a bucket may be declared while a backup runs. */
    static void requireJointCut(StateDraft draft) {
        if (!draft.jobs.ranges().isEmpty()
                && draft.buckets.stream().anyMatch(bucket -> bucket.crossSlot() && !bucket.isDeleted())) {
            draft.jobs = draft.jobs.withJointCut();
        }
    }

    private static @Nullable CommandResult refusal(StateDraft draft, JobChange.Ask ask) {
        if (draft.jobs.find(ask.order()).isPresent()) {
            return null;
        }
        if (draft.jobs.follow(ask.id()).isPresent()) {
            return new Refused(RefusalCode.STALE, "another job has the id " + ask.id() + "; ask again");
        }
        int level = ask.order().neededFeature().level();
        if (draft.featureLevel < level) {
            // A refusal is replicated, so it keeps the words of the releases that can give it.
            String what = level < Feature.UNDO.level() ? "a restore to a time" : "this restore";
            return new Refused(RefusalCode.BUILD_TOO_OLD, what + " needs feature level " + level);
        }
        JobOrder.Selection keys = ask.order().selection();
        if (keys != null && !has(draft, keys.into())) {
            String missing = "there is no bucket " + keys.into() + "; declare it";
            if (draft.featureLevel < Feature.CHANGE_LOG.level()) {
                return new Refused(RefusalCode.BUCKET_UNKNOWN, missing);
            } else if (keys.into().equals(keys.bucket())) {
                // The clients of a deleted bucket would write to it while it is being restored.
                return new Refused(RefusalCode.BUCKET_UNKNOWN, missing + ", or restore --into a new bucket");
            }
        }
        return draft.jobs.unended().size() < Jobs.MAX_UNENDED
                ? null
                : new Refused(
                        RefusalCode.TOO_MANY_JOBS, Jobs.MAX_UNENDED + " jobs have not ended; wait, or cancel one");
    }

    private static boolean has(StateDraft draft, String bucket) {
        return draft.buckets.stream().anyMatch(other -> other.name().equals(bucket));
    }

    /** A command that comes after its job was cancelled creates nothing. */
    private static void declareTarget(StateDraft draft, JobChange.Declare declare) {
        JobOrder.Selection keys = draft.jobs
                .find(declare.id())
                .filter(job -> job.phase() == Job.Phase.WAITING)
                .map(job -> job.order().selection())
                .orElse(null);
        if (keys != null
                && !has(draft, keys.into())
                && new Buckets().declare(draft, copyOf(declare.source(), keys.into(), draft))
                        instanceof Refused refused) {
            var why = new Setback(
                    Setback.BUCKET_REFUSED, "bucket " + keys.into() + " cannot be created: " + refused.detail());
            draft.jobs = draft.jobs.after(new JobChange.Fail(declare.id(), why, declare.atMs()));
        }
    }

    /** A copy of a private bucket is private. Its backup may be older than its mark. */
    private static BucketSettings copyOf(BucketSettings source, String name, StateDraft draft) {
        boolean isPrivate = draft.featureLevel >= Feature.PRIVATE_BUCKETS.level()
                && (source.isPrivate() || draft.toState().isPrivate(source.name()));
        return isPrivate ? source.copyNamed(name).asPrivate() : source.copyNamed(name);
    }

    /** A backup gets the ranges that the shards have now, because a split may have overtaken the command. */
    private static JobChange withRanges(StateDraft draft, JobChange.Open open) {
        if (draft.jobs
                .find(open.id())
                .filter(job -> job.kind() == JobOrder.Kind.BACKUP)
                .isEmpty()) {
            return open;
        }
        Ring ring = draft.toState().ring();
        List<SlotRange> ranges = IntStream.range(0, ring.shards())
                .mapToObj(shard -> SlotRange.of(ring, shard))
                .toList();
        return new JobChange.Open(open.id(), open.basis(), open.subject(), ranges, open.atMs());
    }

    /** Splits the shards, unless a backup relies on their ranges. */
    static CommandResult split(StateDraft draft, int wanted) {
        Job backup = draft.jobs.runningBackup().orElse(null);
        return backup == null || wanted != 2 * draft.shards.size()
                ? RingChanges.split(draft, wanted)
                : new Refused(RefusalCode.CHANGE_RUNNING, "backup " + backup.id() + " runs; wait for it, or cancel it");
    }
}
