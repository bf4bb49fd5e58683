package dev.kvorum.sim.backup;

import dev.kvorum.core.command.Orphans;
import dev.kvorum.core.command.Restamp;
import dev.kvorum.core.lane.clear.ClearMarks;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.engine.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;

/**
 * Compares the leader buckets of one restored point with their history. Each shard must be exactly as it was after one
 * round, pages and marks included, but may also show the commits of intents that it had then.
 */
final class LeaderPoint {

    /** A transaction's intent, with what its commit has made of it. */
    private record Commit(DecidedRounds.Transaction transaction, DecidedRounds.Part part, long appliedRevision) {}

    private final DecidedRounds rounds;
    private final Map<Key, KvObject> restored;
    private final long beganUs;
    private final long timedUs;

    /** For each transaction, a slot in which the point certainly has it, and one in which it certainly lacks it. */
    private final Map<AttemptId, Integer> present = new HashMap<>();

    private final Map<AttemptId, Integer> absent = new HashMap<>();
    private final long clocksMs;

    /** @param clocksMs a value that expires by this time may have been removed */
    LeaderPoint(DecidedRounds rounds, Map<Key, KvObject> restored, long beganUs, long timedUs, long clocksMs) {
        this.rounds = rounds;
        this.restored = restored;
        this.beganUs = beganUs;
        this.timedUs = timedUs;
        this.clocksMs = clocksMs;
    }

    void check(List<SlotRange> shards) {
        shards.forEach(slots -> new Shard(slots).check());
        for (DecidedRounds.Transaction transaction : rounds.transactions()) {
            Integer lacking = absent.get(transaction.id);
            Violation.unless(
                    lacking == null || !present.containsKey(transaction.id),
                    "R2: a point has %s in slot %d, but not in slot %d",
                    transaction.id,
                    present.get(transaction.id),
                    lacking);
            Violation.unless(
                    lacking == null || transaction.decidedUs >= beganUs,
                    "R2: a point lacks %s in slot %d, which was decided before it",
                    transaction.id,
                    lacking);
        }
    }

    private final class Shard {
        private final SlotRange slots;
        private final long deadMs;
        private final SortedSet<Long> times;
        private final Set<Key> keys = new LinkedHashSet<>();
        private final List<Commit> commits = new ArrayList<>();

        /** The commits that some fitting round shows as applied, and those that one shows as not applied. */
        private final Set<Integer> mayBeApplied = new HashSet<>();

        private final Set<Integer> mayBeOpen = new HashSet<>();

        Shard(SlotRange slots) {
            this.slots = slots;
            this.deadMs = Math.max(clocksMs, Hlc.millis(rounds.latestTime(slots)));
            this.times = rounds.timesBetween(slots, beganUs, timedUs);
            rounds.keysIn(slots).forEach(keys::add);
            for (Key key : restored.keySet()) {
                Violation.unless(!slots.contains(key.slot()) || keys.contains(key), "R1: no round has decided %s", key);
            }
            for (DecidedRounds.Transaction transaction : rounds.transactions()) {
                if (transaction.decisionRevision != 0) {
                    transaction.parts.values().stream()
                            .filter(part -> part.slots().overlaps(slots))
                            .forEach(part ->
                                    commits.add(new Commit(transaction, part, rounds.appliedRevision(part, slots))));
                }
            }
        }

        void check() {
            List<Long> fitting = new ArrayList<>();
            Set<Key> fewest = null;
            long nearest = 0;
            for (long time : times) {
                Set<Key> wrong = compare(time);
                if (wrong.isEmpty()) {
                    fitting.add(time);
                } else if (fewest == null || wrong.size() < fewest.size()) {
                    fewest = wrong;
                    nearest = time;
                }
            }
            if (fitting.isEmpty()) {
                throw misfit(nearest, Objects.requireNonNull(fewest));
            }
            noteTransactions(fitting.getFirst(), fitting.getLast());
        }

        /** Returns the keys that differ from the shard after the round with this time. */
        private Set<Key> compare(long time) {
            ClearMarks marks = rounds.marksAt(slots, time);
            Set<Key> wrong = new LinkedHashSet<>();
            for (Key key : keys) {
                if (!shows(found(key), marks.shown(key, stateAt(key, time)))) {
                    wrong.add(key);
                }
            }
            List<Integer> applied = new ArrayList<>();
            List<Integer> open = new ArrayList<>();
            for (int number = 0; number < commits.size(); number++) {
                Commit commit = commits.get(number);
                if (commit.part.revision() > time || commit.appliedRevision <= time) {
                    (commit.appliedRevision <= time ? applied : open).add(number);
                    continue;
                }
                Map<Key, KvObject> result = rounds.resultOf(commit.part, slots);
                if (Collections.disjoint(result.keySet(), wrong)) {
                    open.add(number);
                }
                if (commit.transaction.decidedUs <= timedUs && showsAll(result)) {
                    applied.add(number);
                    wrong.removeAll(result.keySet());
                }
            }
            if (wrong.isEmpty()) {
                mayBeApplied.addAll(applied);
                mayBeOpen.addAll(open);
            }
            return wrong;
        }

        private boolean showsAll(Map<Key, KvObject> result) {
            return result.entrySet().stream().allMatch(change -> {
                KvObject found = found(change.getKey());
                return shows(
                        found,
                        found.isAbsent() ? change.getValue() : Restamp.at(found.highestHlc(), change.getValue()));
            });
        }

        private KvObject found(Key key) {
            return restored.getOrDefault(key, KvObject.ABSENT);
        }

        private KvObject stateAt(Key key, long time) {
            var state = rounds.statesOf(key).floorEntry(time);
            return state == null ? KvObject.ABSENT : state.getValue();
        }

        private boolean shows(KvObject found, KvObject state) {
            return found.equals(state) || (isGone(found) && isGone(state));
        }

        /** A dead value that links pages is still needed, because only its deletion frees them. */
        private boolean isGone(KvObject object) {
            return object.newest(deadMs) == null && Orphans.linksOf(object).isEmpty();
        }

        /** The coordinator's own changes are in the round of its decision. */
        private void noteTransactions(long firstTime, long lastTime) {
            for (int number = 0; number < commits.size(); number++) {
                Commit commit = commits.get(number);
                int slot = Math.max(slots.first(), commit.part.slots().first());
                if (!mayBeOpen.contains(number)) {
                    present.put(commit.transaction.id, slot);
                } else if (!mayBeApplied.contains(number)) {
                    absent.put(commit.transaction.id, slot);
                }
            }
            for (DecidedRounds.Transaction transaction : rounds.transactions()) {
                int slot = transaction.id.slot();
                if (transaction.decisionRevision == 0 || !slots.contains(slot)) {
                    continue;
                }
                if (transaction.decisionRevision <= firstTime) {
                    present.put(transaction.id, slot);
                } else if (transaction.decisionRevision > lastTime) {
                    absent.put(transaction.id, slot);
                }
            }
        }

        private Violation misfit(long time, Set<Key> wrong) {
            Key key = wrong.iterator().next();
            return new Violation("R1: a point shows the slots " + slots + " as they were after no round from "
                    + times.first() + " to " + times.last() + "; at " + time + ", " + wrong.size()
                    + " keys differ, and " + key + " was " + stateAt(key, time) + " of revision "
                    + stateAt(key, time).highestHlc() + ", not " + found(key) + " of revision "
                    + found(key).highestHlc());
        }
    }
}
