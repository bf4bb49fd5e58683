package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.Restamp;
import dev.kvorum.core.lane.Leading;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.Offer;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.journal.Staging;
import dev.kvorum.core.leader.program.LongRuns;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.Replies;
import dev.kvorum.core.leader.request.RequestState;
import dev.kvorum.core.leader.request.Requests;
import dev.kvorum.core.redis.tree.PageId;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.Changes;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Growth;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.request.TransactionAnswer.Done;
import dev.kvorum.core.request.TransactionAnswer.Locked;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage.Ask;
import dev.kvorum.core.request.TransactionMessage.Commit;
import dev.kvorum.core.request.TransactionMessage.ListKeys;
import dev.kvorum.core.request.TransactionMessage.Lock;
import dev.kvorum.core.request.TransactionMessage.LockDatabase;
import dev.kvorum.core.request.TransactionMessage.Prepare;
import dev.kvorum.core.request.TransactionMessage.WritePages;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A leader's part in the transactions across slots that use its keys: it locks, votes, and commits or aborts. */
final class Participant {

    /** In a lane. They are charged to nobody. */
    private static final int MAX_PINNED_BYTES = 512 << 10;

    /** How long a coordinator may be silent before it is asked: if somebody waits, and otherwise. */
    private static final int ASK_SOON_MS = 150;

    private static final int ASK_MS = 1_000;

    /** Changes are staged once the shard's intents have this size, because each election would carry them. */
    static final int MAX_JOURNAL_BYTES = 512 << 10;

    static final Failed CLOSED =
            Failed.notApplied(ErrorCode.OVERLOADED, "a backup has paused the transactions across slots: try again");

    final KeyLocks locks;

    /** The bucket numbers that wait to be cleared. */
    List<Integer> heldUp = List.of();

    private final LaneTransactions lane;
    private final Requests requests;
    private final Replies replies;
    private final LongRuns longRuns;
    private final RangeReads ranges;
    final DatabaseLocks databases;
    private final ShardJournal journal;
    private final Leadership leadership;
    private final LaneState here;
    private final Map<AttemptId, Branch> branches = new LinkedHashMap<>(0);
    private final List<Preparation> preparations = new ArrayList<>(0);
    private final List<Closing> closings = new ArrayList<>(0);

    /** The last round in which a transaction has changed keys or lost its intents. */
    private long changedRound;

    Participant(LaneTransactions lane, Requests requests, Replies replies, LongRuns longRuns) {
        this.lane = lane;
        this.requests = requests;
        this.replies = replies;
        this.longRuns = longRuns;
        this.journal = requests.journal;
        this.leadership = journal.leadership;
        this.here = leadership.here;
        this.locks = new KeyLocks(requests, longRuns, lane.counts, this::abort);
        this.ranges = new RangeReads(lane, journal, locks, longRuns);
        this.databases = new DatabaseLocks(lane, replies, journal, locks, longRuns);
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

    boolean hasIntentUpTo(long interval) {
        return branches.values().stream()
                .anyMatch(branch -> !branch.intents.isEmpty() && branch.preparedIn <= interval);
    }

    /** Keeps transactions across slots from changing the shard, for a backup (rules T14 and T15). */
    Leading.Closing close(int maxMs) {
        journal.hurry(changedRound);
        closings.add(new Closing(here.nowMs() + maxMs));
        return closings.getLast();
    }

    boolean isClosed() {
        closings.removeIf(closing -> !closing.holds());
        return !closings.isEmpty();
    }

    static Failed tooLarge(String verb, long maxBytes) {
        return Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE,
                "a command or transaction across slots may " + verb + " at most " + maxBytes
                        + " bytes: split it, or give its keys the same {hash tag}");
    }

    /** Rule T7: null if the locks with this stamp are lost. */
    @Nullable
    Branch branch(AttemptId attempt, long stamp) {
        Branch branch = branches.get(attempt);
        if (branch != null && isHeldUp(branch)) {
            return null;
        }
        return branch != null && branch.stamp == stamp ? branch : null;
    }

    private boolean isHeldUp(Branch branch) {
        return !heldUp.isEmpty()
                && !branch.hasAllLocks
                && heldUp.stream().anyMatch(bucket -> hasLocksIn(branch, bucket));
    }

    List<Branch> branchesIn(int bucket) {
        return branches.values().stream()
                .filter(branch -> hasLocksIn(branch, bucket))
                .toList();
    }

    /** A hidden key belongs to no database, but the lock on one may stand for a staged change in any. */
    private static boolean hasLocksIn(Branch branch, int bucket) {
        return branch.inBucket.baseBucket() == Key.baseOf(bucket)
                && (branch.clearsIn(bucket)
                        || branch.locked.stream().anyMatch(key -> key.isHidden() || Key.covers(bucket, key.bucket()))
                        || branch.ranges.stream()
                                .anyMatch(range -> Key.covers(
                                        bucket, range.prefixes().getFirst().bucket())));
    }

    // ---- locks

    /** Runs again after each wait for a lock, and when the keys are loaded. */
    void onLock(LeaderRequest job, Lock lock) {
        Branch branch = lockingBranch(job, lock);
        if (branch == null) {
            return;
        }
        for (Key key : lock.keys()) {
            if (Orphans.pageOf(key) == null && !locks.acquire(job, branch, key)) {
                return;
            }
        }
        show(job, branch, lock);
    }

    void onList(LeaderRequest job, ListKeys list) {
        Branch branch = lockingBranch(job, list.lock());
        if (branch != null) {
            ranges.onList(job, branch, list);
        }
    }

    void onLockDatabase(LeaderRequest job, LockDatabase whole) {
        Branch branch = lockingBranch(job, whole.lock());
        if (branch != null) {
            databases.onLock(job, branch, whole, branchesIn(whole.bucket()));
        }
    }

    /** Returns null if it has refused the request. */
    private @Nullable Branch lockingBranch(LeaderRequest job, Lock lock) {
        Branch branch = job.lockStamp() != 0 ? branch(lock.attempt(), job.lockStamp()) : branchFor(job, lock);
        if (branch == null || branch.hasAllLocks) {
            job.answerAtOnce(Status.ABORTED);
            return null;
        }
        branch.lockingSinceMs = job.lockStamp() == 0 ? here.nowMs() : branch.lockingSinceMs;
        job.onLocking(branch.stamp);
        branch.locking = job;
        return branch;
    }

    /** The store may have lacked an object that the disk has refused, so what was listed is in doubt. */
    void onStoreFailed() {
        for (Branch branch : List.copyOf(branches.values())) {
            if (!branch.ranges.isEmpty()) {
                abort(branch);
            }
        }
    }

    private @Nullable Branch branchFor(LeaderRequest job, Lock lock) {
        if (!lock.slots().equals(leadership.slots)) {
            return null;
        }
        if (lock.stamp() != 0) {
            return branch(lock.attempt(), lock.stamp());
        }
        return branches.computeIfAbsent(lock.attempt(), id -> {
            var branch = new Branch(id, job.key(), here.nextId(), lock.ageMs(), lock.isShared());
            branch.heardMs = here.nowMs();
            return branch;
        });
    }

    private void show(LeaderRequest job, Branch branch, Lock lock) {
        List<Key> keys = lock.keys();
        List<KvObject> objects = new ArrayList<>(keys.size());
        List<Key> missing = new ArrayList<>(0);
        long bytes = 0;
        for (int at = 0; at < keys.size() && bytes < Requests.MAX_SHOWN_BYTES; at++) {
            KvObject object = job.show(keys.get(at));
            if (object == null) {
                missing.add(keys.get(at));
            } else if (missing.isEmpty()) {
                objects.add(at < lock.withheld() ? Renewal.withheld(object) : object);
                bytes += object.heapBytes();
            }
        }
        if (!missing.isEmpty() && !Requests.hasLoadedEnough(job)) {
            requests.load(job, missing);
        } else if (requests.charge(job, 0)) {
            grant(job, branch, objects);
        }
    }

    private void grant(LeaderRequest job, Branch branch, List<KvObject> objects) {
        for (KvObject object : objects) {
            Sibling value = object.latest();
            if (value != null && value.kind() == Kind.CHUNKED) {
                replies.chunks.onShown();
            }
        }
        branch.shownRound = Math.max(branch.shownRound, job.round());
        if (branch.isShared) {
            journal.hurry(branch.shownRound);
        }
        if (!branch.isShared && lane.pinnedBytes + job.keys.bytes() <= MAX_PINNED_BYTES) {
            lane.pinnedBytes += job.keys.bytes();
            branch.pinnedBytes += job.keys.bytes();
            job.keys.moveTo(branch.pinned);
        }
        job.answerAtOnce(new Locked(
                branch.stamp, leadership.clock.nextExpiryTime(), here.horizons.ms(leadership.shard), objects));
    }

    /** Rule T19. It answers only when the round is decided, which paces the coordinator. */
    void onWritePages(LeaderRequest job, WritePages write) {
        Branch branch = branch(write.attempt(), write.stamp());
        if (branch == null || branch.hasAllLocks) {
            job.answerAtOnce(Status.ABORTED);
            return;
        }
        switch (journal.offer(new CopiedPages(job, branch, write.objects()))) {
            case ShardJournal.Accepted _ -> answerAfterNextRound(job);
            case ShardJournal.Wait _ -> job.become(RequestState.ROOM);
            case ShardJournal.Refused(Failed why) -> job.answer(why);
        }
    }

    // ---- votes

    /** A repeated request is refused too, which only costs another attempt. */
    void onPrepare(LeaderRequest job, Prepare prepare) {
        Branch branch = branch(prepare.attempt(), prepare.stamp());
        if (branch == null || branch.isAskedToVote) {
            job.answerAtOnce(Status.ABORTED);
            return;
        }
        branch.isAskedToVote = true;
        branch.hasAllLocks = true;
        leadership.clock.follow(prepare.time());
        if (branch.firstListedEndMs <= Hlc.millis(prepare.time())) {
            // Rule 27: the run has left out an expired key.
            branch.shownRound = journal.want();
        }
        locks.releaseRanges(branch);
        locks.release(
                branch,
                key -> !prepare.changes().containsKey(key)
                        && !(prepare.keepsOwnSlot() && key.slot() == branch.attempt.slot()));
        if (prepare.changes().isEmpty()) {
            endIfEmpty(branch);
            confirm(job, branch.shownRound, new Done(leadership.slots));
            return;
        }
        job.become(RequestState.OFFERING);
        var preparation = new Preparation(job, branch, prepare);
        if (!preparation.goOn()) {
            preparations.add(preparation);
        }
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
        branch.preparedRound = journal.want();
        lane.counts.intents++;
        intent.cleared().ifPresent(bucket -> locks.holdToClear(branch, bucket, List.of()));
        for (Key key : intent.changes().keySet()) {
            PageId page = Orphans.pageOf(key);
            if (page == null || page.isChunk()) {
                locks.hold(branch, key);
            }
        }
        if (intent.commitRecord() != null) {
            locks.hold(branch, KeyLocks.wholeSlotOf(intent.key()));
        }
    }

    /** Should the term end first, the request goes to the next leader. Rule 14 would speak for half a shard. */
    private void answerAfterNextRound(LeaderRequest job) {
        job.onRun(new ClientReply.Participated(new Done(leadership.slots), Achieved.NOTHING), List.of());
        job.dependOn(journal.want());
        replies.afterDecision(job, Achieved.NOTHING);
    }

    /** Answers when the round is decided, and a majority has confirmed the term. */
    void confirm(LeaderRequest job, long round, TransactionAnswer answer) {
        job.onRun(new ClientReply.Participated(answer, Achieved.NOTHING), List.of());
        job.dependOn(round);
        replies.afterConfirmation(job);
    }

    // ---- outcomes

    /** Rule T9. A commit needs neither room in the journal nor on the disk, because the vote has promised both. */
    void onCommit(LeaderRequest job, Commit decision) {
        here.recorder.follow(decision.interval());
        Branch branch = branches.get(decision.attempt());
        if (branch == null || branch.intents.isEmpty()) {
            confirm(job, changedRound, new Done(leadership.slots));
        } else if (branch.intents.stream().allMatch(this::canApply)) {
            branch.decidedIn = decision.interval();
            if (decision.isAdopted() && branch.preparedIn < decision.interval()) {
                journal.log.onInDoubt(decision.interval());
            }
            // A backup waits for the round, and so do a cleared database and a slot with a staged change.
            if (isClosed()
                    || branch.cleared.isPresent()
                    || branch.intents.stream().anyMatch(intent -> intent.commitRecord() != null)) {
                commit(job, branch);
            } else {
                journal.withoutHurry(() -> commit(job, branch));
            }
        } else {
            job.answerAtOnce(Status.PENDING);
        }
    }

    private void commit(LeaderRequest job, Branch branch) {
        long revision = leadership.clock.nextTime();
        if (renewsAll(job, branch, revision)) {
            branch.intents.forEach(intent -> apply(intent, revision, branch.decidedIn));
            end(branch);
            answerAfterNextRound(job);
        }
    }

    /** An adopted patch must not follow a newer page, and a slot publishes one staged change at a time. */
    private boolean canApply(Intent intent) {
        return !journal.hasAdoptedPatches()
                && (intent.commitRecord() == null || !longRuns.keepsSlotFrom(intent.key(), Long.MIN_VALUE));
    }

    /**
     * Rule N5. Returns false if the request waits for withheld strings. Those that do not fit into memory together are
     * renewed in several rounds, while the intents keep their locks.
     */
    private boolean renewsAll(LeaderRequest job, Branch branch, long revision) {
        Map<Key, KvObject> loaded = new LinkedHashMap<>(0);
        List<Key> missing = new ArrayList<>(0);
        for (Intent intent : branch.intents) {
            intent.changes().forEach((key, object) -> {
                if (Renewal.isWithheld(object) && !branch.renewed.contains(key)) {
                    KvObject stored = job.show(key);
                    if (stored == null) {
                        missing.add(key);
                    } else {
                        loaded.compute(key, (_, _) -> WithheldStrings.restored(stored, object));
                    }
                }
            });
        }
        if (!missing.isEmpty() && !Requests.hasLoadedEnough(job)) {
            requests.load(job, missing);
            return false;
        }
        change(loaded, revision, branch.decidedIn);
        branch.renewed.addAll(loaded.keySet());
        if (!missing.isEmpty()) {
            job.keys.reset();
            job.become(RequestState.ROOM);
        }
        return missing.isEmpty();
    }

    private void apply(Intent intent, long revision, long decidedIn) {
        if (intent.cleared().isPresent()) {
            journal.marks.put(intent.cleared().getAsInt(), decidedIn);
            return;
        }
        Map<Key, KvObject> whole = new LinkedHashMap<>(intent.changes());
        whole.values().removeIf(Renewal::isWithheld);
        change(whole, revision, decidedIn);
        whole.forEach(journal::onCommitted);
        StoredObject commit = intent.commitRecord();
        if (commit != null) {
            journal.commitStaged(
                    at(revision, commit),
                    intent.staged().stream().map(stored -> at(revision, stored)).toList(),
                    decidedIn);
        }
    }

    /** Puts the changes of the coordinator's own slot into the next round, and frees their keys. */
    void commitOwnSlot(Branch branch, Map<Key, KvObject> changes) {
        change(changes, leadership.clock.nextTime(), Long.MAX_VALUE);
        locks.release(branch, key -> key.slot() == branch.attempt.slot());
        endIfEmpty(branch);
    }

    private void change(Map<Key, KvObject> changes, long revision, long decidedIn) {
        changes.forEach((key, object) -> {
            StoredObject stored = at(revision, new StoredObject(key, object));
            changedRound = journal.change(stored, KvObject.ABSENT);
            journal.log.onCommitted(decidedIn, stored);
        });
    }

    /** Rule T8. */
    private static StoredObject at(long revision, StoredObject stored) {
        return new StoredObject(stored.key(), Restamp.at(revision, stored.object()));
    }

    void onAbort(LeaderRequest job, AttemptId attempt) {
        Branch branch = branches.get(attempt);
        if (branch != null) {
            abort(branch);
        }
        lane.views.drop(attempt, leadership.slots);
        job.answerAtOnce(new Done(leadership.slots));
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
            journal.records.delete(intent.key());
            changedRound = journal.want();
        }
        uncount(branch);
        if (branch.isWhole && !branch.isAskedToVote) {
            lane.views.drop(branch.attempt, leadership.slots);
        }
        locks.releaseCleared(branch);
        locks.releaseRanges(branch);
        locks.release(branch, _ -> true);
        branch.pinned.forEach(journal.keys::unpin);
    }

    private void uncount(Branch branch) {
        lane.counts.intents -= branch.intents.size();
        lane.pinnedBytes -= branch.pinnedBytes;
    }

    // ---- time

    void resume() {
        if (waitsForRoom()) {
            preparations.removeIf(Preparation::goOn);
        }
        requests.forEach(RequestState.RANGE_LOCK, requests::run);
    }

    void onTick() {
        if (waitsForRoom()) {
            leadership.becomeDue();
        }
        if (branches.isEmpty() || !journal.serves()) {
            return;
        }
        boolean isUrgent = locks.hasWaiters() || !longRuns.isEmpty() || journal.hasFlushes() || isClosed();
        for (Branch branch : List.copyOf(branches.values())) {
            if (here.table().isDeleted(branch.inBucket)) {
                abort(branch);
            } else if (branch.heardMs <= here.nowMs() - (isUrgent ? ASK_SOON_MS : ASK_MS)) {
                branch.heardMs = Long.MAX_VALUE;
                lane.ask(
                        leadership,
                        branch.inBucket,
                        branch.attempt.slot(),
                        new Ask(branch.attempt),
                        branch.isWhole ? DatabaseLocks.ANSWER_MS : ASK_MS,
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
        branches.values().forEach(this::uncount);
    }

    private final class CopiedPages implements Offer {
        private final LeaderRequest job;
        private final Branch branch;
        private final Map<Key, KvObject> objects;

        CopiedPages(LeaderRequest job, Branch branch, Map<Key, KvObject> objects) {
            this.job = job;
            this.branch = branch;
            this.objects = objects;
        }

        @Override
        public Key key() {
            return job.key();
        }

        @Override
        public Growth growth() {
            return Growth.GROWS;
        }

        @Override
        public void write() {
            long revision = leadership.clock.nextTime();
            objects.forEach((key, object) -> {
                if (Orphans.isAnchor(key)) {
                    locks.hold(branch, key);
                }
                journal.change(at(revision, new StoredObject(key, object)), KvObject.ABSENT);
            });
        }
    }

    /** Turns changes into intents once the journal has room, and first stages those that are large. */
    private final class Preparation implements Offer {

        /** Staging so little would not pay. */
        private static final int SMALL_BYTES = 4 << 10;

        /** The most of such small changes in one round. */
        private static final int MAX_UNSTAGED_BYTES = 4 << 20;

        private record Written(Staging staging, Map<Key, KvObject> changes) {}

        private final LeaderRequest job;
        private final Branch branch;
        private final Growth growth;
        private long unstagedBytes;
        private final List<Intent> intents = new ArrayList<>(1);
        private final ArrayDeque<Map<Key, KvObject>> toStage = new ArrayDeque<>(0);
        private @Nullable Staging staging;

        /** They are never staged, because only the commit completes them. */
        private final Map<Key, KvObject> withheld = new LinkedHashMap<>(0);

        /** The slots whose anchors are not published yet. They wait together, or each would cost a round of its own. */
        private final ArrayDeque<Written> written = new ArrayDeque<>(0);

        Preparation(LeaderRequest job, Branch branch, Prepare prepare) {
            this.job = job;
            this.branch = branch;
            this.growth = prepare.growth();
            for (Map<Key, KvObject> ofSlot :
                    Changes.grouped(prepare.changes(), Key::slot).values()) {
                Map<Key, KvObject> renewals = WithheldStrings.takeFrom(ofSlot);
                withheld.putAll(renewals);
                unstagedBytes += Changes.sizeBytes(renewals);
                long bytes = Changes.sizeBytes(ofSlot);
                if (bytes <= SMALL_BYTES || journal.hasRecordsUpTo(MAX_JOURNAL_BYTES - unstagedBytes - bytes)) {
                    ofSlot.putAll(renewals);
                    intents.add(new Intent(branch.attempt, ofSlot, List.of()));
                    unstagedBytes += bytes;
                } else {
                    toStage.add(ofSlot);
                }
            }
        }

        /** Returns true once it has voted or refused. After a refusal, the coordinator aborts the attempt. */
        boolean goOn() {
            if (branch.hasEnded || hasExpiredString()) {
                job.answerAtOnce(Status.ABORTED);
            } else if (unstagedBytes > MAX_UNSTAGED_BYTES) {
                job.answer(tooLarge("change in the small values of each shard", MAX_UNSTAGED_BYTES));
            } else if (isClosed()) {
                job.answerAtOnce(Status.CLOSED);
            } else if (!job.isAnswered() && journal.offer(this) instanceof ShardJournal.Refused(Failed why)) {
                job.answer(why);
            }
            return job.isAnswered() || job.state() != RequestState.OFFERING;
        }

        private boolean hasExpiredString() {
            return !withheld.isEmpty()
                    && WithheldStrings.anyHasExpired(withheld, Hlc.millis(leadership.clock.nextExpiryTime()));
        }

        @Override
        public Key key() {
            return job.key();
        }

        @Override
        public Growth growth() {
            return growth;
        }

        @Override
        public boolean hasIntents() {
            return true;
        }

        /** The lock on an anchor keeps it from being deleted when it has expired. */
        @Override
        public boolean makeReady() {
            while (!toStage.isEmpty()) {
                Map<Key, KvObject> changes = toStage.element();
                if (staging == null) {
                    staging = journal.stage(
                            new Staging.Source(changes.keySet().iterator().next(), changes, null, null));
                    locks.hold(branch, staging.anchor);
                }
                if (!staging.goOn()) {
                    return false;
                }
                written.add(new Written(staging, toStage.remove()));
                staging = null;
            }
            while (!written.isEmpty() && written.element().staging.isAnchorPublished()) {
                intents.add(intentOf(written.remove()));
            }
            return written.isEmpty();
        }

        private Intent intentOf(Written slot) {
            StoredObject commit = slot.staging.commitAt(leadership.clock.nextTime());
            List<StoredObject> ofClients = slot.changes.entrySet().stream()
                    .filter(change -> !change.getKey().isHidden())
                    .map(change -> new StoredObject(change.getKey(), change.getValue()))
                    .toList();
            Map<Key, KvObject> changes = new LinkedHashMap<>(2);
            changes.put(commit.key(), commit.object());
            withheld.forEach((key, object) -> {
                if (key.slot() == commit.key().slot()) {
                    changes.put(key, object);
                }
            });
            return new Intent(branch.attempt, changes, ofClients);
        }

        /** Rule T1. */
        @Override
        public void write() {
            branch.preparedIn = here.recorder.open();
            for (Intent intent : intents) {
                journal.records.put(intent.key(), intent.toBytes());
                keep(branch, intent);
            }
            answerAfterNextRound(job);
        }
    }

    private final class Closing implements Leading.Closing {
        private long untilMs;

        Closing(long untilMs) {
            this.untilMs = untilMs;
        }

        @Override
        public boolean holds() {
            return !leadership.hasEnded() && here.nowMs() < untilMs;
        }

        @Override
        public boolean isDrained() {
            return holds() && oldestIntentRound().isEmpty() && changedRound <= journal.decided();
        }

        @Override
        public void reopen() {
            untilMs = Long.MIN_VALUE;
        }
    }
}
