package dev.kvorum.core.leader;

import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Restamp;
import dev.kvorum.core.command.Spill;
import dev.kvorum.core.command.SpilledAnswer;
import dev.kvorum.core.command.SpilledPages;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Takes the result of a {@link LongRun} to the journal, through {@link Staging} if it is large (rules 23 and 24). */
final class LongCommit {

    /** A larger change is staged. Each election would have to carry it in one piece, and might cause the next one. */
    private static final int MAX_JOURNAL_BYTES = 1 << 20;

    /** The same for the whole pages of a change whose patches are small. */
    private static final int MAX_HELD_BYTES = 8 << 20;

    private final Leader leader;
    private final LaneState here;
    private final LeaderRequest job;
    private final ClientRequest request;
    private final LongRun run;
    private final Programs.Done done;
    private @Nullable Staging staging;

    LongCommit(Leader leader, LeaderRequest job, LongRun run) {
        this.leader = leader;
        this.here = leader.here;
        this.job = job;
        this.request = job.call.request();
        this.run = run;
        this.done = (Programs.Done) Objects.requireNonNull(run.result);
    }

    boolean isStaging() {
        return staging != null;
    }

    boolean waitsForWorker() {
        return staging != null && staging.isCutting;
    }

    boolean mustRunAgain() {
        return staging == null
                && (mayHaveMissedAWatch()
                        || (leader.lacksSpace(request.key())
                                && !done.changed().isEmpty()
                                && !run.has(LongRun.Need.JUDGE_SHRINKING)));
    }

    /** A watched key may have been written, deleted and removed since the run has noted the horizon. */
    private boolean mayHaveMissedAWatch() {
        return here.horizons.ms(leader.shard) != run.times.horizonMs()
                && request.operation() instanceof Operation.Program program
                && !program.watched().isEmpty();
    }

    /** Returns false if the changes must wait for room, or if the request has been refused. */
    boolean goOn() {
        if (here.table().isDeleted(request.key())) {
            job.call.answer(Failed.deleted(here.table().settings(request.key())));
            return false;
        }
        boolean needsRound = Leader.needsRound(job, done);
        if (needsRound
                && !(leader.hasDiskFor(job, done, () -> run.growth)
                        && stage()
                        && leader.rounds.room.hasRoom()
                        && leader.completions.hasRoomFor(job, done.reply()))) {
            return false;
        }
        job.call.prolong(
                LongRuns.LEAST_LEFT_MS + 2 * Retry.carryingMs(done.reply().heapBytes()));
        SpilledAnswer spilled = run.spill.takeAnswer();
        if (spilled != null) {
            leader.shared.answers.keep(spilled);
        }
        leader.onRunEnded(run.effort);
        if (run.effort.hasShownChunks() && job.call.prolongedMs() > ChunkLeases.LEASE_MS) {
            // The minute for which its orphaned chunks stay has begun with the run.
            leader.chunkLeases.leaseAll();
        }
        if (run.listed != null) {
            leader.listings.onListed(job, run.listed);
        }
        if (needsRound) {
            job.expired = run.expired;
            leader.rounds.reach(run.highestRevision);
            journal();
        } else {
            job.reply = done.reply().equals(Effort.CROWDED) ? tooLarge() : done.reply();
            leader.confirms.await(job);
        }
        return true;
    }

    private Failed tooLarge() {
        return run.has(LongRun.Need.READ_STORE) ? leader.longRuns.tooLarge() : leader.longRuns.tooLargeForNow();
    }

    /** Returns true once the commit record can follow, or if the change needs none. */
    private boolean stage() {
        SpilledPages spilled = run.spill.pages();
        boolean isLarge = run.journalBytes > MAX_JOURNAL_BYTES || run.heldBytes > MAX_HELD_BYTES || !spilled.isEmpty();
        if (staging == null && isLarge && run.effort.isWide()) {
            staging = new Staging(leader, request.key(), done.changed(), spilled, Programs.receiptKey(request));
        }
        if (staging != null && staging.hasFailed) {
            job.call.answer(Spill.DAMAGED);
        }
        return staging == null || (staging.goOn() && staging.isAnchorPublished());
    }

    /** The receipt holds the reply, whose revision is known only now, so it is never staged. */
    private void journal() {
        var restamp = new Restamp(run.times.revision(), leader.rounds.nextTime());
        if (staging == null) {
            leader.journal(job, restamp.of(request, done), run::before);
            return;
        }
        Key receipt = Programs.receiptKey(request);
        Programs.Done small = restamp.of(
                request, done, receipt != null && done.changed().containsKey(receipt) ? List.of(receipt) : List.of());
        StoredObject commit = staging.commitAt(restamp.to());
        small.changed().put(commit.key(), commit.object());
        leader.journal(job, small, run::before);
        leader.rounds.addStaged(done.changed().entrySet().stream()
                .filter(each -> !each.getKey().isHidden())
                .map(each -> new StoredObject(each.getKey(), Restamp.at(restamp.to(), each.getValue())))
                .toList());
        leader.longRuns.close(commit);
    }

    /** Deletes what has been staged. */
    void abandon() {
        if (staging != null) {
            staging.abandon();
        }
    }
}
