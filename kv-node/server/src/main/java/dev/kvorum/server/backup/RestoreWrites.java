package dev.kvorum.server.backup;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobChange;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.server.data.Loop;
import dev.kvorum.server.door.AuthorityControl;
import dev.kvorum.server.door.AuthorityControl.Decision;
import dev.kvorum.server.door.Requests;
import dev.kvorum.server.net.Presences;
import dev.kvorum.server.restore.WriteLease;
import dev.kvorum.server.thread.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** The way by which a node's restores write into the cluster. */
public final class RestoreWrites {

    /** Changes nothing. Its index shows how much of the authority's log this node must have applied. */
    private static final Command PROBE = new Command.ChangeJobs(new JobChange.Forget(List.of()));

    private static final int LOOK_MS = 2;
    private static final int AGAIN_MS = 200;

    final Lock largeTurn = new ReentrantLock(true);

    private final AuthorityControl authority;

    RestoreWrites(AuthorityControl authority) {
        this.authority = authority;
    }

    /** For the thread of one range of the restore that began at this time. */
    Requests through(Loop loop, long beganMs, Errand errand) {
        return new WriteLease(
                (request, sink) -> loop.context().runOnContext(_ -> loop.submit(request, sink)),
                Presences.stallsOf(loop.context()),
                Clock::nowMs,
                () -> catchUp(errand) && isRunning(beganMs));
    }

    /** Blocks until this node knows all that the authority had decided at the call, or the task is abandoned. */
    private boolean catchUp(Errand errand) {
        do {
            var decided = new CompletableFuture<Decision>();
            authority.decide(0, PROBE).onComplete(end -> decided.complete(end.result()));
            if (errand.await(decided)
                    && decided.join() instanceof Decision.Answered(long index, CommandResult answer)
                    && !(answer instanceof CommandResult.Refused)) {
                return awaitApplied(index, errand);
            }
        } while (errand.rest(AGAIN_MS));
        return false;
    }

    private boolean awaitApplied(long index, Errand errand) {
        while (authority.authority().applied() < index) {
            if (!errand.rest(LOOK_MS)) {
                return false;
            }
        }
        return true;
    }

    private boolean isRunning(long beganMs) {
        return authority.authority().state().jobs().current().stream()
                .filter(job -> job.is(JobOrder.Kind.RESTORE, Job.Phase.RUNNING))
                .anyMatch(job -> job.beganAtMs() == beganMs && !job.tally().isWhole());
    }
}
