package dev.kvorum.core.leader;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.Restamp;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.request.TransactionAnswer.Done;
import dev.kvorum.core.request.TransactionAnswer.Locked;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.request.TransactionMessage.Abort;
import dev.kvorum.core.request.TransactionMessage.Ask;
import dev.kvorum.core.request.TransactionMessage.Commit;
import dev.kvorum.core.request.TransactionMessage.Lock;
import dev.kvorum.core.request.TransactionMessage.Prepare;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A leader's part in the transactions across slots that use its keys: it locks, votes, and commits or aborts. */
final class Participant {

    /** An answer takes no further object beyond this size. The coordinator asks again for the rest. */
    static final int MAX_SHOWN_BYTES = 2 << 20;

    /** In a lane. They are charged to nobody. */
    private static final int MAX_PINNED_BYTES = 512 << 10;

    /** How long a coordinator may be silent before it is asked: if somebody waits, and otherwise. */
    private static final int ASK_SOON_MS = 150;

    private static final int ASK_MS = 1_000;

    private final Leader leader;
    private final LaneState here;
    private final Map<AttemptId, Branch> branches = new LinkedHashMap<>(0);
    private final List<Preparation> preparations = new ArrayList<>(0);

    /** The last round in which a transaction has changed keys or lost its intents. */
    private long changedRound;

    Participant(Leader leader) {
        this.leader = leader;
        this.here = leader.here;
    }

    int size() {
        return branches.size();
    }

    boolean waitsForRoom() {
        return !preparations.isEmpty();
    }

    OptionalLong oldestIntentRound() {
        return branches.values().stream()
                .filter(branch -> !branch.intents.isEmpty())
                .mapToLong(branch -> branch.preparedRound)
                .min();
    }

    /** Rule T14. */
    boolean isDrained() {
        return oldestIntentRound().isEmpty() && changedRound <= leader.rounds.decided();
    }

    /** Rule T7: null if the locks with this stamp are lost. */
    @Nullable
    Branch branch(AttemptId attempt, long stamp) {
        Branch branch = branches.get(attempt);
        return branch != null && branch.stamp == stamp ? branch : null;
    }

    void run(LeaderRequest job, TransactionMessage message) {
        switch (message) {
            case Lock lock -> onLock(job, lock);
            case Prepare prepare -> onPrepare(job, prepare);
            case Commit(AttemptId attempt) -> onCommit(job, branches.get(attempt));
            case Abort(AttemptId attempt) -> onAbort(job, branches.get(attempt));
            case Ask(AttemptId attempt) -> leader.decisions.onAsked(job, attempt);
        }
    }

    // ---- locks

    /** Runs again after each wait for a lock, and when the keys are loaded. */
    private void onLock(LeaderRequest job, Lock lock) {
        Branch branch = job.branch != null ? job.branch : branchFor(job, lock);
        if (branch == null || branch.hasEnded || branch.hasAllLocks) {
            leader.keys.release(job);
            job.answerAtOnce(Status.ABORTED);
            return;
        }
        job.branch = branch;
        branch.locking = job;
        for (Key key : lock.keys()) {
            if (Orphans.pageOf(key) == null && !leader.locks.acquire(job, branch, key)) {
                return;
            }
        }
        show(job, branch, lock.keys());
    }

    private @Nullable Branch branchFor(LeaderRequest job, Lock lock) {
        if (!lock.slots().equals(leader.slots)) {
            return null;
        }
        if (lock.stamp() != 0) {
            return branch(lock.attempt(), lock.stamp());
        }
        return branches.computeIfAbsent(lock.attempt(), id -> {
            var branch = new Branch(id, job.call.request().key(), here.nextId(), lock.ageMs(), lock.isShared());
            branch.heardMs = here.nowMs();
            return branch;
        });
    }

    private void show(LeaderRequest job, Branch branch, List<Key> keys) {
        List<KvObject> objects = new ArrayList<>(keys.size());
        List<Key> missing = new ArrayList<>(0);
        long bytes = 0;
        for (int at = 0; at < keys.size() && bytes < MAX_SHOWN_BYTES; at++) {
            KvObject object = leader.keys.show(job, keys.get(at));
            if (object == null) {
                missing.add(keys.get(at));
            } else if (missing.isEmpty()) {
                objects.add(object);
                bytes += object.heapBytes();
            }
        }
        if (!missing.isEmpty() && !job.hasLoadedEnough()) {
            leader.keys.load(job, missing);
        } else if (leader.keys.charge(job, 0)) {
            grant(job, branch, objects);
        }
    }

    private void grant(LeaderRequest job, Branch branch, List<KvObject> objects) {
        for (KvObject object : objects) {
            Sibling value = object.latest();
            if (value != null && value.kind() == Kind.CHUNKED) {
                leader.onChunksShown();
            }
        }
        branch.shownRound = Math.max(branch.shownRound, job.round);
        if (!branch.isShared && leader.shared.pinnedBytes + job.keyBytes() <= MAX_PINNED_BYTES) {
            leader.shared.pinnedBytes += job.keyBytes();
            branch.pinnedBytes += job.keyBytes();
            branch.pinned.addAll(job.keys);
            job.keys.clear();
        }
        leader.keys.release(job);
        job.answerAtOnce(new Locked(branch.stamp, leader.rounds.nextTime(), here.horizons.ms(leader.shard), objects));
    }

    // ---- votes

    /** A repeated request is refused too, which only costs another attempt. */
    private void onPrepare(LeaderRequest job, Prepare prepare) {
        Branch branch = branch(prepare.attempt(), prepare.stamp());
        if (branch == null || branch.isAskedToVote) {
            job.answerAtOnce(Status.ABORTED);
            return;
        }
        branch.isAskedToVote = true;
        branch.hasAllLocks = true;
        leader.rounds.follow(prepare.time());
        leader.locks.release(
                branch,
                key -> !prepare.changes().containsKey(key)
                        && !(prepare.keepsOwnSlot() && key.slot() == branch.attempt.slot()));
        if (prepare.changes().isEmpty()) {
            endIfEmpty(branch);
            confirm(job, branch.shownRound, new Done(leader.slots));
            return;
        }
        var preparation = new Preparation(leader, job, branch, prepare);
        if (!preparation.goOn()) {
            preparations.add(preparation);
        }
    }

    /** Rule T1. */
    void vote(LeaderRequest job, Branch branch, List<Intent> intents) {
        for (Intent intent : intents) {
            leader.records.put(intent.key(), intent.toBytes());
            keep(branch, intent);
        }
        answerAfterNextRound(job);
    }

    void adopt(Intent intent) {
        Branch branch = branches.computeIfAbsent(intent.attempt(), id -> new Branch(id, intent.key(), 0, 0, false));
        branch.hasAllLocks = true;
        branch.isAskedToVote = true;
        branch.heardMs = here.nowMs() - ASK_MS;
        keep(branch, intent);
    }

    /** New chunks are locked too, because the client's node may ask for them as soon as it has its answer. */
    private void keep(Branch branch, Intent intent) {
        branch.intents.add(intent);
        branch.preparedRound = leader.rounds.want();
        leader.shared.counts.intents++;
        for (Key key : intent.changes().keySet()) {
            PageId page = Orphans.pageOf(key);
            if (page == null || page.isChunk()) {
                leader.locks.hold(branch, key);
            }
        }
        if (intent.commitRecord() != null) {
            leader.locks.hold(branch, KeyLocks.wholeSlotOf(intent.key()));
        }
    }

    /** Should the term end first, the request goes to the next leader. Rule 14 would speak for half a shard. */
    private void answerAfterNextRound(LeaderRequest job) {
        job.reply = new ClientReply.Participated(new Done(leader.slots), Achieved.NOTHING);
        job.round = leader.rounds.want();
        leader.answerWhenDecided(job, Achieved.NOTHING);
    }

    /** Answers when the round is decided, and a majority has confirmed the term. */
    void confirm(LeaderRequest job, long round, TransactionAnswer answer) {
        job.reply = new ClientReply.Participated(answer, Achieved.NOTHING);
        job.round = round;
        leader.confirms.await(job);
    }

    // ---- outcomes

    /** Rule T9. A commit needs neither room in the journal nor on the disk, because the vote has promised both. */
    private void onCommit(LeaderRequest job, @Nullable Branch branch) {
        if (branch == null || branch.intents.isEmpty()) {
            confirm(job, changedRound, new Done(leader.slots));
        } else if (branch.intents.stream().allMatch(this::canApply)) {
            long revision = leader.rounds.nextTime();
            branch.intents.forEach(intent -> apply(intent, revision));
            end(branch);
            answerAfterNextRound(job);
        } else {
            job.answerAtOnce(Status.PENDING);
        }
    }

    /** An adopted patch must not follow a newer page, and a slot publishes one staged change at a time. */
    private boolean canApply(Intent intent) {
        return leader.adopted.isEmpty()
                && (intent.commitRecord() == null || !leader.longRuns.keepsSlotFrom(intent.key(), Long.MIN_VALUE));
    }

    private void apply(Intent intent, long revision) {
        change(intent.changes(), revision);
        StoredObject commit = intent.commitRecord();
        if (commit != null) {
            leader.rounds.addStaged(
                    intent.staged().stream().map(stored -> at(revision, stored)).toList());
            leader.longRuns.close(at(revision, commit));
        }
    }

    /** Puts the changes of the coordinator's own slot into the next round, and frees their keys. */
    void commitOwnSlot(Branch branch, Map<Key, KvObject> changes) {
        change(changes, leader.rounds.nextTime());
        leader.locks.release(branch, key -> key.slot() == branch.attempt.slot());
        endIfEmpty(branch);
    }

    private void change(Map<Key, KvObject> changes, long revision) {
        changes.forEach((key, object) ->
                changedRound = leader.keys.change(at(revision, new StoredObject(key, object)), KvObject.ABSENT));
    }

    /** Rule T8. */
    private static StoredObject at(long revision, StoredObject stored) {
        return new StoredObject(stored.key(), Restamp.at(revision, stored.object()));
    }

    private void onAbort(LeaderRequest job, @Nullable Branch branch) {
        if (branch != null) {
            abort(branch);
        }
        job.answerAtOnce(new Done(leader.slots));
    }

    /** The anchors of staged intents have expired or soon will, and take their chunks along. */
    void abort(Branch branch) {
        if (!branch.hasEnded) {
            end(branch);
            if (branch.locking != null) {
                branch.locking.answerAtOnce(Status.ABORTED);
            }
        }
    }

    private void endIfEmpty(Branch branch) {
        if (branch.locked.isEmpty() && branch.intents.isEmpty()) {
            end(branch);
        }
    }

    private void end(Branch branch) {
        branch.hasEnded = true;
        branches.remove(branch.attempt);
        for (Intent intent : branch.intents) {
            leader.records.delete(intent.key());
            changedRound = leader.rounds.want();
        }
        uncount(branch);
        leader.locks.release(branch, _ -> true);
        branch.pinned.forEach(leader.keys::unpin);
    }

    private void uncount(Branch branch) {
        leader.shared.counts.intents -= branch.intents.size();
        leader.shared.pinnedBytes -= branch.pinnedBytes;
    }

    // ---- time

    void resume() {
        if (waitsForRoom()) {
            preparations.removeIf(Preparation::goOn);
        }
    }

    void onTick() {
        if (waitsForRoom()) {
            leader.becomeDue();
        }
        if (branches.isEmpty() || !leader.serves()) {
            return;
        }
        boolean isUrgent = leader.locks.hasWaiters()
                || !leader.longRuns.isEmpty()
                || leader.publishing.hasFlushes()
                || leader.closings.isClosed();
        for (Branch branch : List.copyOf(branches.values())) {
            if (here.table().isDeleted(branch.inBucket)) {
                abort(branch);
            } else if (branch.heardMs <= here.nowMs() - (isUrgent ? ASK_SOON_MS : ASK_MS)) {
                branch.heardMs = Long.MAX_VALUE;
                leader.ask(
                        branch.inBucket,
                        branch.attempt.slot(),
                        new Ask(branch.attempt),
                        ASK_MS,
                        reply -> onHeard(branch, reply));
            }
        }
    }

    /** Rule T10. Mere locks can go at any time, because the vote would then fail. */
    private void onHeard(Branch branch, ClientReply reply) {
        TransactionAnswer answer = reply instanceof ClientReply.Participated it ? it.answer() : null;
        branch.heardMs = here.nowMs();
        branch.isLong = answer == Status.PENDING_LONG;
        branch.isInDoubt = answer == null;
        if (answer == Status.ABORTED || (answer == null && branch.intents.isEmpty())) {
            abort(branch);
        }
    }

    void onTermEnded() {
        preparations.forEach(preparation -> preparation.job.call.routeAnew());
        branches.values().forEach(this::uncount);
    }
}
