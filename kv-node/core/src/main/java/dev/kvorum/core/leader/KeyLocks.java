package dev.kvorum.core.leader;

import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.TransactionAnswer.Status;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one leader that transactions across slots have locked, and the requests that wait for them by age (rules
 * T2 and T12). A request that stays in its slot takes no lock, because it runs in one step.
 */
final class KeyLocks {

    static final Failed LOCKED = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the request waited too long for keys that other transactions have locked: send fewer at once");

    static final Failed IN_DOUBT = Failed.notApplied(
            ErrorCode.QUORUM_UNAVAILABLE,
            "a key is locked by a transaction whose coordinator does not answer: look for an unavailable shard");

    /** After this long a coordinator is told that it still waits, and asks again. */
    private static final int PENDING_AFTER_MS = 400;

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
        final long ageMs;
        final long number;
        final int ordinal;
        final long id = here.nextId();
        final long sinceMs = here.nowMs();
        long wokenMs = Long.MAX_VALUE;

        Waiter(LeaderRequest job, long ageMs, long number) {
            this.job = job;
            this.ageMs = ageMs;
            this.number = number;
            this.ordinal = ++job.lockWaits;
        }

        boolean isWoken() {
            return wokenMs != Long.MAX_VALUE;
        }

        boolean isOver() {
            return job.isAnswered()
                    || job.reply != null
                    || (ordinal < job.lockWaits && ordinal < KEEPS_PLACE_FROM)
                    || wokenMs <= here.nowMs() - TURN_MS;
        }
    }

    private final Leader leader;
    private final LaneState here;
    private final Map<Key, List<Branch>> holders = new LinkedHashMap<>(0);
    private final Map<Key, TreeSet<Waiter>> queues = new LinkedHashMap<>(0);
    private int wholeSlots;
    private boolean hasFreed;

    KeyLocks(Leader leader) {
        this.leader = leader;
        this.here = leader.here;
    }

    static Key wholeSlotOf(Key key) {
        return key.hidden(SLOT);
    }

    private static boolean isWholeSlot(Key key) {
        return key.isHidden() && key.bytes().length == 0;
    }

    /** How many keys are locked or awaited. */
    int size() {
        return holders.size() + queues.size();
    }

    boolean hasWaiters() {
        return !queues.isEmpty();
    }

    private List<Branch> holdersOf(Key key) {
        List<Branch> ofKey = holders.getOrDefault(key, List.of());
        List<Branch> ofSlot = wholeSlots == 0 ? null : holders.get(wholeSlotOf(key));
        return ofSlot == null
                ? ofKey
                : Stream.concat(ofSlot.stream(), ofKey.stream()).toList();
    }

    // ---- requests that stay in their slot

    /** Like {@link HeldKeys#show}, but also null if the request must not see the key yet. */
    @Nullable
    KvObject show(LeaderRequest job, Key key) {
        if (hides(key)) {
            job.lockedKey = key;
            return null;
        }
        return leader.keys.show(job, key);
    }

    private boolean hides(Key key) {
        if (holders.isEmpty()) {
            return false;
        }
        List<Branch> all = holdersOf(key);
        return !all.isEmpty() && !all.getFirst().isShared;
    }

    /** One of the keys that must not be changed yet, if any. */
    @Nullable
    Key anyLocked(Collection<Key> keys) {
        return holders.isEmpty()
                ? null
                : keys.stream()
                        .filter(key -> !holdersOf(key).isEmpty())
                        .findFirst()
                        .orElse(null);
    }

    /** Runs the request again when the key is free. */
    void await(LeaderRequest job, Key key) {
        leader.keys.release(job);
        job.pause();
        enqueue(key, new Waiter(job, job.ageMs(here), 0));
    }

    /** Returns whether a long program has its slot to itself. It takes the locks of younger attempts. */
    boolean clearSlotFor(LeaderRequest job) {
        Key first = job.call.request().key();
        long ageMs = job.ageMs(here);
        List<Branch> inSlot = holders.entrySet().stream()
                .filter(lock ->
                        lock.getKey().slot() == first.slot() && lock.getKey().baseBucket() == first.baseBucket())
                .flatMap(lock -> lock.getValue().stream())
                .toList();
        wound(inSlot, ageMs, Long.MAX_VALUE);
        boolean isClear = inSlot.stream().allMatch(branch -> branch.hasEnded);
        if (!isClear) {
            job.waitOn(here.nowMs(), inSlot.stream().anyMatch(branch -> branch.isLong), LOCKED);
        }
        return isClear;
    }

    // ---- attempts

    /** Returns false if the request must wait. It runs again when it can have the key. */
    boolean acquire(LeaderRequest job, Branch branch, Key key) {
        if (branch.locked.contains(key)) {
            return true;
        }
        TreeSet<Waiter> queue = queues.get(key);
        boolean isBehind =
                queue != null && !queue.isEmpty() && branch.isYoungerThan(queue.first().ageMs, queue.first().number);
        if (isBehind || !isFree(key, branch)) {
            wound(holdersOf(key), branch.ageMs, branch.attempt.number());
            if (isBehind || !isFree(key, branch)) {
                enqueue(key, new Waiter(job, branch.ageMs, branch.attempt.number()));
                return false;
            }
        }
        hold(branch, key);
        return true;
    }

    private boolean isFree(Key key, Branch branch) {
        List<Branch> all = holdersOf(key);
        return (all.isEmpty() || (branch.isShared && all.getFirst().isShared))
                && !leader.longRuns.keepsSlotFrom(key, branch.ageMs);
    }

    /** Rule T12. */
    private void wound(List<Branch> branches, long ageMs, long number) {
        for (Branch holder : List.copyOf(branches)) {
            if (!holder.hasAllLocks && holder.isYoungerThan(ageMs, number)) {
                leader.participant.abort(holder);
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
        if (hasWaiters() || !leader.longRuns.isEmpty()) {
            leader.becomeDue();
        }
    }

    // ---- waiting

    private void enqueue(Key key, Waiter waiter) {
        queues.computeIfAbsent(key, _ -> new TreeSet<>(BY_AGE)).add(waiter);
        leader.shared.counts.lockWaits++;
    }

    void resume() {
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
            Branch branch = next.job.branch;
            if (!next.isOver() && !next.isWoken()) {
                boolean mayRun = branch == null
                        ? holdersOf(key).isEmpty()
                        : branch.locked.contains(key) || (next.equals(queue.first()) && isFree(key, branch));
                if (!mayRun) {
                    return;
                }
                endWait(next);
                leader.run(next.job);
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
            leader.shared.counts.lockWaitMs += waiter.wokenMs - waiter.sinceMs;
            waiter.job.recorder.onLockWait(waiter.wokenMs - waiter.sinceMs);
        }
    }

    void onTick() {
        if (hasWaiters()) {
            queues.forEach(this::lookAtTime);
            queues.values().removeIf(TreeSet::isEmpty);
            leader.becomeDue();
        }
    }

    private void lookAtTime(Key key, Collection<Waiter> queue) {
        boolean isLong = leader.longRuns.keepsSlotFrom(key, Long.MAX_VALUE)
                || holdersOf(key).stream().anyMatch(branch -> branch.isLong);
        boolean isInDoubt = holdersOf(key).stream().anyMatch(branch -> branch.isInDoubt);
        for (var each = queue.iterator(); each.hasNext(); ) {
            Waiter waiter = each.next();
            if (waiter.job.branch == null && !waiter.isWoken()) {
                waiter.job.waitOn(here.nowMs(), isLong, LOCKED);
            } else if (!waiter.isWoken() && isInDoubt) {
                // The attempt must free its other keys, or the outage would spread to them.
                waiter.job.call.answer(IN_DOUBT);
            } else if (!waiter.isWoken() && here.nowMs() - waiter.sinceMs >= PENDING_AFTER_MS) {
                waiter.job.answerAtOnce(isLong ? Status.PENDING_LONG : Status.PENDING);
            }
            if (waiter.isOver()) {
                endWait(waiter);
                each.remove();
            }
        }
    }

    void end() {
        queues.values().stream()
                .flatMap(TreeSet::stream)
                .filter(waiter -> !waiter.isWoken())
                .forEach(waiter -> waiter.job.call.routeAnew());
    }
}
