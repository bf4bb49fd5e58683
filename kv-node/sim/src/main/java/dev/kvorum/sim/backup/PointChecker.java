package dev.kvorum.sim.backup;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.log.Baseline;
import dev.kvorum.core.backup.log.Bases;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.Closing;
import dev.kvorum.core.backup.log.Coverage;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.backup.log.Timeline;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.authority.Agreed;
import dev.kvorum.sim.check.CutChecker;
import dev.kvorum.sim.check.QuorumPointChecker;
import dev.kvorum.sim.course.PointTally;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.WallClock;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the attempts in the authority's log, checks the store after each change, and restores points. {@code
 * docs/internals/change-log.md} lists the invariants.
 */
final class PointChecker {

    /**
     * An attempt that has ended with a manifest, or has found that the last one still holds.
     *
     * @param timedUs when the authority's leader read the clock for the point's time
     * @param lostSets the replica sets since the point before, of which a majority has lost its records meanwhile
     */
    private record Attempt(
            long beganUs,
            long timedUs,
            List<BucketSettings> buckets,
            boolean isAmidFaults,
            List<List<NodeId>> lostSets) {}

    private record Written(Key key, Dot dot) {}

    /** A node that is only away counts as failed after so many attempts without a point (rule P10). */
    private static final int PATIENT_FAILURES = 7;

    final DecidedRounds rounds;
    int restoresPerMille;

    private final World world;
    private final LogStore store;
    private final BackupChecker backups;
    private final Truth truth;
    private final Dice dice;

    private final Map<LogChange.Proceed, Long> timesReadUs = new HashMap<>();
    private final TreeMap<Long, Point> committed = new TreeMap<>();
    private final Map<Long, Attempt> attempts = new HashMap<>();
    private final Set<Long> written = new HashSet<>();
    private final Set<Written> stored = new HashSet<>();

    /** For each node, when it last lost its records, and the beginning of the last attempt that it has completed. */
    private final Map<NodeId, Long> lostUs = new HashMap<>();

    private final Map<NodeId, Long> savedUs = new HashMap<>();

    /** The replica sets since the last completed attempt. */
    private final Map<List<NodeId>, Long> setsSinceUs = new LinkedHashMap<>();

    private long beganUs;
    private long timedUs;

    /** When any node last lost its records, or was left out of a point. */
    private long failedUs = -1;

    /** When a loss was last accepted, or the authority recovered by force. */
    private long rewrittenUs = -1;

    private long awaitedSinceUs = Long.MAX_VALUE;
    private long prunedUpTo;
    private int failuresInRow;
    private boolean hasFaults;
    private long restored;
    private long amidFaults;
    private long unchecked;
    private long skipped;

    PointChecker(World world, LogStore store, BackupChecker backups, Truth truth, Dice dice) {
        this.world = world;
        this.store = store;
        this.backups = backups;
        this.truth = truth;
        this.dice = dice;
        this.rounds = new DecidedRounds(world);
    }

    PointTally tally() {
        long gaps = world.authority().latest().changeLog().trouble().gaps();
        return new PointTally(1, restored, amidFaults, unchecked, skipped, gaps);
    }

    private long nowUs() {
        return world.schedule().nowUs();
    }

    void onFaultsBegun() {
        hasFaults = true;
    }

    void onFaultsEnded() {
        hasFaults = false;
    }

    /** The first point that is begun from now on will be restored. */
    void awaitPoint() {
        awaitedSinceUs = nowUs();
    }

    boolean hasAwaitedPoint() {
        return awaitedSinceUs == Long.MAX_VALUE;
    }

    void onRecordsLost(Node node) {
        failedUs = nowUs();
        lostUs.put(node.id(), nowUs());
    }

    void onStore(Key key, KvObject object) {
        if (isLed(key)) {
            rounds.onStore(key, object);
        } else {
            object.siblings().forEach(sibling -> stored.add(new Written(key, sibling.dot())));
        }
    }

    private boolean isLed(Key key) {
        return world.decisions().newest().buckets().get(key.baseBucket()).isLed();
    }

    void onTimed(LogChange.Proceed proceed, long readUs) {
        timesReadUs.put(proceed, readUs);
    }

    // ---- the authority

    void onAgreed(Agreed agreed) {
        ChangeLog before = agreed.before().changeLog();
        ChangeLog after = agreed.after().changeLog();
        boolean isRewritten = (agreed.answer() instanceof CommandResult.LossAccepted accepted
                        && agreed.before().shards().get(accepted.shard()).loss() == Loss.POSSIBLE)
                || (agreed.before().isFounded()
                        && agreed.before().charter().generation()
                                != agreed.after().charter().generation());
        rewrittenUs = isRewritten ? nowUs() : rewrittenUs;
        if (agreed.after().epoch() != agreed.before().epoch()) {
            noteSets(agreed.after());
        }
        LogChange change = agreed.entry().command() instanceof Command.ChangeTheLog(LogChange it) ? it : null;
        if (!after.settings().isOn()) {
            // That ends each recording, also of a node that is away and never hears of it.
            savedUs.clear();
        }
        Baseline base = before.bases().newest();
        boolean losesBase = base != null && agreed.after().jobs().condemned().contains(base.backup());
        if (before.bases().isSound() && !after.bases().isSound() && !isRewritten && !losesBase) {
            requireCause(change, agreed.before());
        }

        Closing was = before.closing();
        Closing is = after.closing();
        if (was == null && is != null) {
            beganUs = nowUs();
        } else if (was != null && is != null && is.isUploading() && !was.isUploading()) {
            timedUs = Objects.requireNonNull(timesReadUs.get((LogChange.Proceed) change));
        } else if (was != null && is == null && after.completed() == was.interval()) {
            onCompleted(was, before, agreed.after());
        } else if (was != null && is == null) {
            failuresInRow++;
            skipped += was.base() == null ? 0 : 1;
        }
    }

    /** Apart from a change of the settings, only a majority of a replica set can break the log. */
    private void requireCause(@Nullable LogChange change, AuthorityState state) {
        Closing closing = state.changeLog().closing();
        Predicate<NodeId> hasFailed = node -> {
            NodeEntry entry = state.node(node);
            return entry == null
                    || !entry.isCurrent()
                    || (failuresInRow >= PATIENT_FAILURES
                            && closing != null
                            && !closing.closed().contains(node))
                    || lostUs.getOrDefault(node, 0L) >= savedUs.getOrDefault(node, 0L);
        };
        boolean hasCause = Stream.<Collection<NodeId>>concat(
                        state.rows().stream().map(Row::replicas),
                        state.changeLog().coverage().former().stream().map(Coverage.FormerSet::replicas))
                .anyMatch(set -> set.stream().filter(hasFailed).count()
                        > world.settings().factor() / 2);
        Violation.unless(
                hasCause || change instanceof LogChange.Configure,
                "R9: the log breaks, though no majority of a replica set has failed since the last point");
    }

    private void onCompleted(Closing closing, ChangeLog before, AuthorityState state) {
        closing.closed().forEach(node -> savedUs.put(node, beganUs));
        if (!world.nodes().stream().allMatch(node -> closing.closed().contains(node.id()))) {
            failedUs = nowUs();
        }
        var attempt = new Attempt(beganUs, timedUs, state.buckets(), hasFaults, lostSets());
        setsSinceUs.clear();
        noteSets(state);
        ChangeLog log = state.changeLog();
        Point point = log.unwritten();
        Baseline base = point == null ? null : point.name().base();
        failuresInRow = log.trouble().failures() > 0 ? failuresInRow + 1 : 0;
        if (point != null) {
            Violation.unless(store.hasFilesOf(point), "R6: %s is committed without its files", point.name());
            committed.put(point.name().sequence(), point);
            attempts.put(point.name().sequence(), attempt);
        }
        if (base != null) {
            Violation.unless(
                    beginningOf(base).us() >= rewrittenUs,
                    "R10: a point builds on %s from before an accepted loss or a recovery by force",
                    base);
        } else if (point == null && log.tail().pointMs() != before.tail().pointMs()) {
            onPoint(Objects.requireNonNull(log.tail().last()), attempt);
        } else if (closing.base() != null) {
            skipped++;
        }
    }

    private void noteSets(AuthorityState state) {
        state.rows().forEach(row -> setsSinceUs.putIfAbsent(row.replicas(), nowUs()));
    }

    private List<List<NodeId>> lostSets() {
        List<List<NodeId>> lost = new ArrayList<>();
        setsSinceUs.forEach((set, sinceUs) -> {
            long count = set.stream()
                    .map(node -> lostUs.getOrDefault(node, 0L))
                    .filter(us -> us > sinceUs && us < beganUs)
                    .count();
            if (count > world.settings().factor() / 2) {
                lost.add(set);
            }
        });
        return lost;
    }

    private CutChecker.Beginning beginningOf(Baseline base) {
        return backups.beginning(new BackupRef(world.document().clusterId(), base.backup()));
    }

    // ---- the store

    void onWritten(Point point) {
        long sequence = point.name().sequence();
        Violation.unless(
                point.equals(committed.get(sequence)), "R6: %s is written, not %s", point, committed.get(sequence));
        if (written.add(sequence) && point.name().base() != null) {
            onPoint(point.name(), Objects.requireNonNull(attempts.get(sequence)));
        }
    }

    /** Called before the manifest or the files with this number go, by a pruning that need not keep earlier times. */
    void onPruned(long sequence, long sinceMs) {
        prunedUpTo = Math.max(prunedUpTo, sequence);
        Bases bases = world.authority().latest().changeLog().bases();
        Set<String> present = store.backups();
        Stream<Baseline> ofPoints = committed.values().stream()
                .map(Point::name)
                .filter(name -> name.timeMs() >= sinceMs && written.contains(name.sequence()))
                .flatMap(name -> Stream.ofNullable(name.base()))
                .filter(base -> present.contains(base.backup()) && !backups.isCondemned(base.backup()))
                .filter(base -> isWhole(base, sequence));
        Stream.of(ofPoints, Stream.ofNullable(bases.running()), Stream.ofNullable(bases.newest()))
                .flatMap(each -> each)
                .forEach(base -> Violation.unless(
                        base.from() > sequence, "R6: manifest %d is pruned, but %s needs it", sequence, base));
    }

    /** An earlier pruning may have gone by another clock. */
    private boolean isWhole(Baseline base, long sequence) {
        return base.from() <= sequence && store.list().stream().anyMatch(name -> name.sequence() == base.from());
    }

    private Timeline timeline(long upTo) {
        Set<String> present = store.backups();
        return new Timeline(
                store.list().stream().filter(name -> name.sequence() <= upTo).toList(),
                id -> present.contains(id) && !backups.isCondemned(id));
    }

    // ---- restores

    private void onPoint(PointName name, Attempt attempt) {
        boolean isAwaited = attempt.beganUs >= awaitedSinceUs;
        if (!isAwaited && !dice.chance(restoresPerMille)) {
            unchecked++;
            return;
        }
        Baseline base = Objects.requireNonNull(name.base());
        // A deposed leader's write may come very late.
        boolean isNewest =
                name.sequence() == world.authority().latest().changeLog().sequence();
        try {
            Optional<Timeline.Plan> plan = timeline(name.sequence()).latest();
            Violation.unless(plan.isPresent() || backups.isCondemned(base.backup()), "R6: %s cannot be restored", name);
            if (plan.isPresent()) {
                restore(plan.get(), attempt);
                awaitedSinceUs = isAwaited ? Long.MAX_VALUE : awaitedSinceUs;
            }
        } catch (BackupFailure failure) {
            Violation.unless(!isNewest && base.from() <= prunedUpTo, "R6: %s: %s", name, failure.message());
        }
    }

    /** Restores a random time of a random range, whose own base may be gone by now. */
    void restoreAnyTime() {
        Timeline timeline = timeline(Long.MAX_VALUE);
        if (timeline.ranges().isEmpty()) {
            return;
        }
        Timeline.Range range = dice.pick(timeline.ranges());
        long timeMs = dice.between(range.first().timeMs(), range.last().timeMs());
        try {
            Timeline.Plan plan = timeline.at(timeMs);
            Violation.unless(plan.point().timeMs() <= timeMs, "R6: %s is chosen for %d", plan.point(), timeMs);
            restore(plan, Objects.requireNonNull(attempts.get(plan.point().sequence())));
        } catch (BackupFailure failure) {
            throw new Violation("R6: a time within " + range + ": " + failure.message());
        }
    }

    private void restore(Timeline.Plan plan, Attempt attempt) {
        world.tellClient(() -> "restores " + plan.point() + " on " + plan.base() + ": " + attempt);
        long wallMs = WallClock.trueMs(world.schedule().nowMs());
        long deadMs = Math.max(wallMs, truth.latestClockMs().getAsLong());
        LogStore.Restored result = store.restore(plan, lateRecords(plan.base()), wallMs);
        Violation.unless(
                result.buckets().equals(attempt.buckets), "R6: %s has the buckets %s", plan.point(), result.buckets());

        Map<Key, KvObject> led = new HashMap<>();
        result.objects().forEach((key, object) -> {
            Violation.unless(key.baseBucket() < result.buckets().size(), "R6: %s is restored without its bucket", key);
            if (isLed(key)) {
                led.put(key, object);
            } else {
                object.siblings()
                        .forEach(sibling -> Violation.unless(
                                stored.contains(new Written(key, sibling.dot())),
                                "R5: nobody wrote %s of %s",
                                sibling,
                                key));
            }
        });
        new LeaderPoint(rounds, led, attempt.beganUs, attempt.timedUs, deadMs).check(promisedShards());
        backups.points.accept(led);
        truth.transactions().requireWholeWithReads(attempt.beganUs, result.objects());
        truth.quorum()
                .check(
                        new QuorumPointChecker.Bounds(beginningOf(plan.base()), attempt.beganUs, failedUs, deadMs),
                        result.objects(),
                        result.merged());
        // Most such points have all writes by luck, because the last replica has had them too.
        Violation.unless(
                attempt.lostSets.isEmpty(), "R10: a point follows the failure of most of %s", attempt.lostSets);
        Violation.unless(
                attempt.buckets.stream().noneMatch(BucketSettings::isLed)
                        || promisedShards().stream()
                                .allMatch(slots -> rounds.hasDecidedBetween(slots, attempt.beganUs, attempt.timedUs)),
                "R1: %s relies on a leader that has decided no round since the attempt began",
                plan.point());
        restored++;
        amidFaults += attempt.isAmidFaults ? 1 : 0;
    }

    /**
     * A node that was away uploads its old records when it returns. They seldom meet a key that is still deleted, so
     * half of the restores also get an earlier file of the same log.
     */
    private Map<Key, KvObject> lateRecords(Baseline base) {
        long first = committed.headMap(base.from(), true).values().stream()
                .map(Point::name)
                .filter(name -> name.link() == PointName.Link.BEGINS)
                .mapToLong(PointName::sequence)
                .max()
                .orElse(base.from());
        List<Map<Key, KvObject>> files = store.filesBetween(first, base.from());
        return files.isEmpty() || dice.chance(500) ? Collections.emptyMap() : dice.pick(files);
    }

    /** An accepted loss ends the history of its shard. */
    private List<SlotRange> promisedShards() {
        Ring ring = world.decisions().newest().ring();
        Key any = new Key(0, new byte[1]);
        return IntStream.range(0, ring.shards())
                .mapToObj(shard -> SlotRange.of(ring, shard))
                .filter(slots -> truth.excusedUntilUs().applyAsLong(any.hiddenIn(slots.first(), new byte[0])) == 0)
                .toList();
    }
}
