package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.leader.journal.Leadership;
import dev.kvorum.core.leader.program.LongRuns;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.leader.request.RequestState;
import dev.kvorum.core.leader.request.Requests;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys and ranges of one leader that transactions across slots have locked, and the requests that wait for keys by
 * age (rules T2, T12 and T18). A request that stays in its slot takes no lock, because it runs in one step.
 */
public final class KeyLocks {

    public static final Failed LOCKED = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request waited too long for keys that other transactions have locked: send fewer at once");

    public static final Failed IN_DOUBT = Failed.notApplied(
            ErrorCode.QUORUM_UNAVAILABLE,
            "a key is locked by a transaction whose coordinator does not answer: look for an unavailable shard");

    /** After this long a coordinator is told that it still waits, and asks again. */
    static final int PENDING_AFTER_MS = 400;

    /** For so long a woken request may load its keys and wait for the CPU, before others lock its key again. */
    private static final int TURN_MS = 100;

    /** From this wait on it keeps that turn while it waits for another key, or two busy keys would starve it. */
    private static final int KEEPS_PLACE_FROM = 3;

    /** The name of the key whose lock stands for a whole slot. */
    private static final byte[] SLOT = {};

    private static final Comparator<Waiter> BY_AGE = Comparator.<Waiter>comparingLong(waiter -> waiter.ageMs)
            .thenComparingLong(waiter -> waiter.number)
            .thenComparingLong(waiter -> waiter.id);

    private final class Waiter {
        final LeaderRequest job;

        /** Null for a request that stays in its slot. */
        final @Nullable Branch branch;

        final long ageMs;
        final long number;
        final int ordinal;
        final long id = here.nextId();
        final long sinceMs = here.nowMs();
        long wokenMs = Long.MAX_VALUE;

        Waiter(LeaderRequest job, @Nullable Branch branch) {
            this.job = job;
            this.branch = branch;
            this.ageMs = branch == null ? job.ageMs() : branch.ageMs;
            this.number = branch == null ? 0 : branch.attempt.number();
            this.ordinal = job.countLockWait();
        }

        boolean isWoken() {
            return wokenMs != Long.MAX_VALUE;
        }

        boolean isOver() {
            return job.isAnswered()
                    || job.hasRun()
                    || (ordinal < job.lockWaits() && ordinal < KEEPS_PLACE_FROM)
                    || wokenMs <= here.nowMs() - TURN_MS;
        }
    }

    private final Requests requests;
    private final LongRuns longRuns;
    private final TransactionCounts counts;
    private final Consumer<Branch> abort;
    private final Leadership leadership;
    private final LaneState here;
    private final Map<Key, List<Branch>> holders = new LinkedHashMap<>(0);
    private final Map<Key, TreeSet<Waiter>> queues = new LinkedHashMap<>(0);
    private final Set<Branch> rangeHolders = new LinkedHashSet<>(0);
    private final Set<Branch> clearers = new LinkedHashSet<>(0);
    private int wholeSlots;
    private boolean hasFreed;

    KeyLocks(Requests requests, LongRuns longRuns, TransactionCounts counts, Consumer<Branch> abort) {
        this.requests = requests;
        this.longRuns = longRuns;
        this.counts = counts;
        this.abort = abort;
        this.leadership = requests.journal.leadership;
        this.here = leadership.here;
    }

    static Key wholeSlotOf(Key key) {
        return key.hidden(SLOT);
    }

    private static boolean isWholeSlot(Key key) {
        return key.isHidden() && key.bytes().length == 0;
    }

    /** How many keys are locked or awaited. */
    int size() {
        return holders.size() + queues.size() + rangeHolders.size() + clearers.size();
    }

    boolean hasWaiters() {
        return !queues.isEmpty() || requests.has(RequestState.RANGE_LOCK);
    }

    /** All who keep the key from being changed. */
    private List<Branch> holdersOf(Key key) {
        List<Branch> ofKey = keyHoldersOf(key);
        return rangeHolders.isEmpty()
                ? ofKey
                : Stream.concat(ofKey.stream(), rangeHoldersOf(key)).toList();
    }

    private Stream<Branch> rangeHoldersOf(Key key) {
        return rangeHolders.stream().filter(branch -> branch.hasInRange(key));
    }

    private List<Branch> keyHoldersOf(Key key) {
        List<Branch> ofKey = holders.getOrDefault(key, List.of());
        List<Branch> ofSlot = wholeSlots == 0 ? null : holders.get(wholeSlotOf(key));
        List<Branch> narrow = ofSlot == null
                ? ofKey
                : Stream.concat(ofSlot.stream(), ofKey.stream()).toList();
        return clearers.isEmpty()
                ? narrow
                : Stream.concat(clearersOf(key.bucket()), narrow.stream()).toList();
    }

    private Stream<Branch> clearersOf(int bucket) {
        return clearers.stream().filter(branch -> branch.clearsIn(bucket));
    }

    // ---- requests that stay in their slot

    /** Whether the key must not be seen yet. */
    public boolean hides(Key key) {
        if (holders.isEmpty() && clearers.isEmpty()) {
            return false;
        }
        List<Branch> all = keyHoldersOf(key);
        return !all.isEmpty() && !all.getFirst().isShared;
    }

    /** One of the keys that must not be changed yet, if any. */
    public @Nullable Key anyLocked(Collection<Key> keys) {
        return holders.isEmpty() && rangeHolders.isEmpty() && clearers.isEmpty()
                ? null
                : keys.stream()
                        .filter(key -> !holdersOf(key).isEmpty())
                        .findFirst()
                        .orElse(null);
    }

    /** Runs the request again when the key is free. */
    public void await(LeaderRequest job, Key key) {
        job.pause(RequestState.KEY_LOCK);
        enqueue(key, new Waiter(job, null));
    }

    /** Returns whether a long program has its slot to itself. It takes the locks of younger attempts. */
    public boolean clearSlotFor(LeaderRequest job) {
        Key first = job.key();
        long ageMs = job.ageMs();
        Stream<Branch> ofKeys = holders.entrySet().stream()
                .filter(lock ->
                        lock.getKey().slot() == first.slot() && lock.getKey().baseBucket() == first.baseBucket())
                .flatMap(lock -> lock.getValue().stream());
        Stream<Branch> ofRanges = rangeHolders.stream()
                .filter(branch -> branch.ranges.stream().anyMatch(range -> range.touchesSlotOf(first)));
        Stream<Branch> ofDatabases =
                clearers.stream().filter(branch -> branch.inBucket.baseBucket() == first.baseBucket());
        List<Branch> inSlot =
                Stream.concat(ofKeys, Stream.concat(ofRanges, ofDatabases)).toList();
        wound(inSlot, ageMs, Long.MAX_VALUE);
        boolean isClear = inSlot.stream().allMatch(branch -> branch.hasEnded);
        if (!isClear) {
            waitOn(job, inSlot.stream().anyMatch(branch -> branch.isLong));
        }
        return isClear;
    }

    // ---- attempts

    /** Returns false if the request must wait. It runs again when it can have the key. */
    boolean acquire(LeaderRequest job, Branch branch, Key key) {
        if (branch.locked.contains(key)) {
            return true;
        }
        // Those in the queue may be waiting for the branch's own range.
        boolean isBehind = hasOlderWaiter(key, branch) && !branch.hasInRange(key);
        if (isBehind || !isFree(key, branch)) {
            wound(holdersOf(key), branch.ageMs, branch.attempt.number());
            if (isBehind || !isFree(key, branch)) {
                // The key's holder may be waiting for this request's overdraft.
                job.releaseMemory();
                job.become(RequestState.KEY_LOCK);
                enqueue(key, new Waiter(job, branch));
                return false;
            }
        }
        hold(branch, key);
        return true;
    }

    private boolean hasOlderWaiter(Key key, Branch branch) {
        TreeSet<Waiter> queue = queues.get(key);
        return queue != null && !queue.isEmpty() && branch.isYoungerThan(queue.first().ageMs, queue.first().number);
    }

    /**
     * Returns whether the branch has locked the range, and no other attempt can change a key in it. It takes the lock
     * before the present writers have left, or further ones would keep it waiting. Older requests that wait for keys
     * of the range go first, or overlapping listings would starve them.
     */
    boolean acquire(Branch branch, KeyFilter range) {
        if (!branch.ranges.contains(range)) {
            List<Key> awaited = queues.keySet().stream()
                    .filter(key -> range.hasInRange(key) && hasOlderWaiter(key, branch))
                    .filter(key -> !holdersOf(key).contains(branch))
                    .toList();
            if (!awaited.isEmpty()) {
                awaited.forEach(each -> wound(holdersOf(each), branch.ageMs, branch.attempt.number()));
                return false;
            }
            branch.ranges.add(range);
            rangeHolders.add(branch);
            wound(writersIn(range, branch).distinct().toList(), branch.ageMs, branch.attempt.number());
        } else {
            // A younger clearing may have come since, and would wait for this range.
            wound(clearersOf(range.prefixes().getFirst().bucket()).toList(), branch.ageMs, branch.attempt.number());
        }
        return writersIn(range, branch).findAny().isEmpty();
    }

    /** The other attempts that have locks or intents in the range, and may change its keys. */
    Stream<Branch> writersIn(KeyFilter range, Branch reader) {
        Stream<Branch> ofKeys = holders.entrySet().stream()
                .filter(lock -> range.hasInRange(lock.getKey())
                        || (isWholeSlot(lock.getKey()) && range.touchesSlotOf(lock.getKey())))
                .flatMap(lock -> lock.getValue().stream())
                .filter(holder -> !holder.isShared && !holder.equals(reader));
        return Stream.concat(ofKeys, clearersOf(range.prefixes().getFirst().bucket()));
    }

    /**
     * Keeps everybody else from these keys, also readers (rule W3). Like a range, the lock is taken before the present
     * holders have left. Younger ones that have taken theirs in the same way since must yield too.
     */
    void holdToClear(Branch branch, int bucket, List<Branch> present) {
        clearers.add(branch);
        branch.cleared = OptionalInt.of(bucket);
        wound(present, branch.ageMs, branch.attempt.number());
    }

    /** Must be followed by {@link #release}. */
    void releaseCleared(Branch branch) {
        clearers.remove(branch);
    }

    /** Must be followed by {@link #release}, which wakes those who wait. */
    void releaseRanges(Branch branch) {
        branch.ranges.clear();
        rangeHolders.remove(branch);
    }

    private boolean isFree(Key key, Branch branch) {
        List<Branch> all = keyHoldersOf(key);
        return (all.isEmpty() || (branch.isShared && all.getFirst().isShared))
                && (branch.isShared
                        || rangeHolders.isEmpty()
                        || rangeHoldersOf(key).allMatch(branch::equals))
                && !longRuns.keepsSlotFrom(key, branch.ageMs);
    }

    /** Rule T12. */
    private void wound(List<Branch> branches, long ageMs, long number) {
        for (Branch holder : List.copyOf(branches)) {
            if (!holder.hasAllLocks && holder.isYoungerThan(ageMs, number)) {
                abort.accept(holder);
            }
        }
    }

    void hold(Branch branch, Key key) {
        if (branch.locked.add(key)) {
            holders.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(branch);
            wholeSlots += isWholeSlot(key) ? 1 : 0;
        }
    }

    void release(Branch branch, Predicate<Key> which) {
        for (var each = branch.locked.iterator(); each.hasNext(); ) {
            Key key = each.next();
            if (which.test(key)) {
                each.remove();
                holders.computeIfPresent(key, (_, all) -> all.remove(branch) && all.isEmpty() ? null : all);
                wholeSlots -= isWholeSlot(key) ? 1 : 0;
            }
        }
        hasFreed = true;
        if (hasWaiters() || !longRuns.isEmpty()) {
            leadership.becomeDue();
        }
    }

    // ---- waiting

    private void enqueue(Key key, Waiter waiter) {
        queues.computeIfAbsent(key, _ -> new TreeSet<>(BY_AGE)).add(waiter);
        counts.lockWaits++;
    }

    public void resume() {
        hasFreed = true;
        while (hasFreed && hasWaiters()) {
            hasFreed = false;
            List.copyOf(queues.keySet()).forEach(this::wake);
        }
    }

    /** A woken request keeps its place until it has run, or a busy key would always be locked again before that. */
    private void wake(Key key) {
        TreeSet<Waiter> queue = Objects.requireNonNull(queues.get(key));
        for (Waiter next = queue.first(); next != null; next = queue.higher(next)) {
            Branch branch = next.branch;
            if (!next.isOver() && !next.isWoken()) {
                boolean mayRun = branch == null
                        ? holdersOf(key).isEmpty()
                        : branch.locked.contains(key) || (next.equals(queue.first()) && isFree(key, branch));
                if (!mayRun) {
                    return;
                }
                endWait(next);
                requests.run(next.job);
            }
            if (branch != null || next.isOver()) {
                endWait(next);
                queue.remove(next);
            }
        }
        if (queue.isEmpty()) {
            queues.remove(key);
        }
    }

    private void endWait(Waiter waiter) {
        if (!waiter.isWoken()) {
            waiter.wokenMs = here.nowMs();
            counts.lockWaitMs += waiter.wokenMs - waiter.sinceMs;
            waiter.job.recorder.onLockWait(waiter.wokenMs - waiter.sinceMs);
        }
    }

    void onTick() {
        if (hasWaiters()) {
            queues.forEach(this::lookAtTime);
            queues.values().removeIf(TreeSet::isEmpty);
            leadership.becomeDue();
        }
    }

    private void lookAtTime(Key key, Collection<Waiter> queue) {
        boolean isLong = longRuns.keepsSlotFrom(key, Long.MAX_VALUE)
                || holdersOf(key).stream().anyMatch(branch -> branch.isLong);
        boolean isInDoubt = holdersOf(key).stream().anyMatch(branch -> branch.isInDoubt);
        for (var each = queue.iterator(); each.hasNext(); ) {
            Waiter waiter = each.next();
            if (waiter.branch == null && !waiter.isWoken()) {
                waitOn(waiter.job, isLong);
            } else if (!waiter.isWoken() && isInDoubt) {
                // The attempt must free its other keys, or the outage would spread to them.
                waiter.job.answer(IN_DOUBT);
            } else if (!waiter.isWoken() && here.nowMs() - waiter.sinceMs >= PENDING_AFTER_MS) {
                waiter.job.answerAtOnce(isLong ? Status.PENDING_LONG : Status.PENDING);
            }
            if (waiter.isOver()) {
                endWait(waiter);
                each.remove();
            }
        }
    }

    private static void waitOn(LeaderRequest job, boolean isBehindLong) {
        if (isBehindLong) {
            job.onBehindLong();
        }
        job.refuseNearDeadline(0, LOCKED);
    }
}
