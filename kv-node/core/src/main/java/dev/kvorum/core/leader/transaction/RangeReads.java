package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Held;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.journal.ShardJournal;
import dev.kvorum.core.leader.program.LongRuns;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.RequestState;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.TransactionAnswer.Listed;
import dev.kvorum.core.request.TransactionAnswer.Locked;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.request.TransactionMessage.ListKeys;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** A participant's part in the listings across slots. It locks a range, and has its keys read page by page (T18). */
final class RangeReads {

    /** After this long the attempt must begin again, because it holds up the writes of all other shards. */
    private static final int MAX_CATCH_UP_MS = 150;

    private static final Failed UNREADABLE =
            Failed.notApplied(ErrorCode.QUORUM_UNAVAILABLE, "a shard's leader could not read the keys from its disk");

    private final LaneTransactions lane;
    private final KeyLocks locks;
    private final LongRuns longRuns;
    private final ShardJournal journal;
    private final Leadership leadership;
    private final LaneState here;

    RangeReads(LaneTransactions lane, ShardJournal journal, KeyLocks locks, LongRuns longRuns) {
        this.lane = lane;
        this.locks = locks;
        this.longRuns = longRuns;
        this.journal = journal;
        this.leadership = journal.leadership;
        this.here = leadership.here;
    }

    /** Runs again whenever the leader is resumed, until the request is read or answered. */
    void onList(LeaderRequest job, Branch branch, ListKeys list) {
        KeyFilter filter = list.filter();
        long waitedMs = here.nowMs() - branch.lockingSinceMs;
        job.become(RequestState.RANGE_LOCK);
        if (!longRuns.hasCaughtUp(job.key(), slotsOf(filter)) || journal.hasAdoptedRenewals()) {
            if (waitedMs >= MAX_CATCH_UP_MS) {
                job.answer(Failed.notApplied(
                        ErrorCode.OVERLOADED,
                        "the leader of shard " + leadership.shard + " must catch up before it can list keys"));
            }
        } else if (lockOrRelease(job, branch, filter) && !longRuns.mayChange(filter) && lane.mayScan(leadership)) {
            scan(job, branch, list);
        } else if (waitedMs >= KeyLocks.PENDING_AFTER_MS) {
            List<Branch> writers = locks.writersIn(filter, branch).toList();
            if (writers.stream().anyMatch(writer -> writer.isInDoubt)) {
                job.answer(KeyLocks.IN_DOUBT);
            } else {
                boolean isLong = longRuns.mayChange(filter) || writers.stream().anyMatch(writer -> writer.isLong);
                job.answerAtOnce(isLong ? Status.PENDING_LONG : Status.PENDING);
            }
        }
    }

    /** The writers for which the request waits may need its overdraft. */
    private boolean lockOrRelease(LeaderRequest job, Branch branch, KeyFilter filter) {
        boolean isLocked = locks.acquire(branch, filter);
        if (!isLocked) {
            job.releaseMemory();
        }
        return isLocked;
    }

    private SlotRange slotsOf(KeyFilter filter) {
        SlotRange wanted = filter.slots();
        return wanted.size() == 1 && leadership.slots.overlaps(wanted) ? wanted : leadership.slots;
    }

    private void scan(LeaderRequest job, Branch branch, ListKeys list) {
        if (!job.hold(RangeScan.MAX_PAGE_BYTES, RangeScan.MAX_PAGE_BYTES)) {
            job.crowdOut();
            return;
        }
        leadership.clock.follow(list.time());
        long time = leadership.clock.nextExpiryTime();
        Key from = list.from();
        TreeMap<Key, KvObject> held = new TreeMap<>();
        for (Held one : journal.keys.loaded(list.filter()::hasInRange)) {
            if (from == null || one.key.compareTo(from) >= 0) {
                held.put(one.key, Objects.requireNonNull(one.object()));
                branch.shownRound = Math.max(branch.shownRound, one.round());
            }
        }
        int firstSlot = from == null ? 0 : from.slot() + (from.isHidden() ? 1 : 0);
        BitSet slots = occupied(here, slotsOf(list.filter()), firstSlot);
        var scan = new RangeScan(list.filter(), from, Hlc.millis(from == null ? time : list.time()), held, slots);
        scan.marks = journal.marks.latest();
        if (slots.isEmpty()) {
            scan.showHeldBefore(null);
            onScanned(job, branch, scan, time);
            return;
        }
        job.become(RequestState.WORKER);
        lane.onScanBegun();
        leadership.lane.onWorker(scan, () -> {
            lane.onScanEnded();
            onScanned(job, branch, scan, time);
        });
    }

    /** A slot without objects has the hash 0, and needs no seek. */
    static BitSet occupied(LaneState here, SlotRange range, int firstSlot) {
        BitSet slots = new BitSet();
        for (int slot = Math.max(range.first(), firstSlot); slot < range.end(); slot++) {
            slots.set(slot, !here.hashes.has(slot, 0));
        }
        return slots;
    }

    private void onScanned(LeaderRequest job, Branch branch, RangeScan scan, long time) {
        if (job.endIfAnswered()) {
            return;
        }
        if (branch.hasEnded || branch.hasAllLocks) {
            job.answerAtOnce(Status.ABORTED);
        } else if (scan.hasFailed) {
            job.answer(UNREADABLE);
        } else {
            branch.firstListedEndMs = Math.min(branch.firstListedEndMs, scan.firstEndMs);
            var locked = new Locked(branch.stamp, time, here.horizons.ms(leadership.shard), List.of());
            long skipped = scan.passed - scan.count;
            job.answerAtOnce(new Listed(locked, scan.keys, scan.count, skipped, scan.steps, scan.next));
        }
    }
}
