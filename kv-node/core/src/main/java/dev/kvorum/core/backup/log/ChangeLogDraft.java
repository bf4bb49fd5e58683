package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.lane.log.Deletions;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.ring.change.Row;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A working copy of the {@link ChangeLog}, to which one command of the authority is applied. */
public final class ChangeLogDraft {

    /** While nothing changes, a manifest is written only so often. */
    private static final long IDLE_MS = 60_000;

    /** A longer time without a point ends a range, unless that is less than three intervals. */
    private static final long PAUSE_MS = 30_000;

    /** Only a long time without a point gathers so many, and they would swell the authority's state. */
    private static final int MAX_FORMER_SETS = 4_096;

    /** About 20 s, for which a node that has the only other records is awaited. */
    private static final int MAX_PATIENT_FAILURES = 7;

    /** What the log's rules need to know of the rest of the authority's state. */
    public interface Cluster {
        List<Row> rows();

        int shardOf(int slot);

        /** The replication factor. */
        int factor();

        List<BucketSettings> buckets();

        int featureLevel();

        /** No earlier generation has reached this interval or manifest, if this one knows of no log. */
        long unusedNumber();

        String nameOf(NodeId node);
    }

    private LogSettings settings;
    private long open;
    private long completed;
    private long sequence;
    private Coverage coverage;
    private Bases bases;
    private @Nullable Closing closing;
    private @Nullable Point unwritten;
    private Tail tail;
    private ChangeLog.Trouble trouble;

    public ChangeLogDraft(ChangeLog log) {
        settings = log.settings();
        open = log.open();
        completed = log.completed();
        sequence = log.sequence();
        coverage = log.coverage();
        bases = log.bases();
        closing = log.closing();
        unwritten = log.unwritten();
        tail = log.tail();
        trouble = log.trouble();
    }

    public ChangeLog toLog() {
        return new ChangeLog(settings, open, completed, sequence, coverage, bases, closing, unwritten, tail, trouble);
    }

    public void apply(LogChange change, Cluster cluster) {
        if (!settings.isOn() && !(change instanceof LogChange.Configure)) {
            return;
        }
        switch (change) {
            case LogChange.Configure(var next) -> configure(next, cluster);
            case LogChange.Join(var node, long session, long replaces) -> join(node, session, replaces, cluster);
            case LogChange.Begin(long interval) -> begin(interval);
            case LogChange.Closed(long interval, var node, long session, var complete) ->
                closingOf(interval)
                        .filter(attempt -> !attempt.isUploading() && coverage.has(node, session))
                        .ifPresent(attempt -> closing = attempt.closedBy(node, complete));
            case LogChange.Proceed(long interval, long atMs, int closed) ->
                closingOf(interval)
                        .filter(attempt ->
                                !attempt.isUploading() && attempt.closed().size() == closed)
                        .ifPresent(attempt -> proceed(attempt, atMs, cluster));
            case LogChange.Uploaded(long interval, var node, var uploads) ->
                closingOf(interval)
                        .filter(attempt -> attempt.awaitsUpload(node))
                        .ifPresent(attempt -> onUploaded(attempt.uploadedBy(node, uploads), cluster));
            case LogChange.Abandon(long interval, var why) ->
                closingOf(interval).ifPresent(_ -> fail(why));
            case LogChange.Complain(long interval, var why) -> complain(interval, why);
            case LogChange.Written(long number) -> onWritten(number);
        }
    }

    private Optional<Closing> closingOf(long interval) {
        return Optional.ofNullable(closing).filter(attempt -> attempt.interval() == interval);
    }

    private void configure(LogSettings next, Cluster cluster) {
        if (!next.isOn() || !next.store().equals(settings.store())) {
            breakOff("the backup store has changed");
            tail = Tail.NONE;
        }
        if (!next.isOn()) {
            coverage = Coverage.NONE;
            trouble = new ChangeLog.Trouble(0, Setback.NONE, trouble.gaps(), "");
        }
        settings = next;
        if (open == 0) {
            sequence = cluster.unusedNumber();
            open = sequence + 1;
        }
    }

    /** Rule P6. The attempt begins again, because the node may have lost copies of writes that follow it. */
    private void join(NodeId node, long session, long replaces, Cluster cluster) {
        long present = coverage.sessionOf(node);
        boolean isLate = present != 0 && present != replaces && replaces != LogChange.Join.ANY;
        if (!isLate && present != session) {
            coverage = coverage.joined(node, session, cluster.rows());
            closing = null;
        }
    }

    private void begin(long interval) {
        if (interval == open && closing == null && unwritten == null) {
            closing = Closing.of(open++, bases.newest());
        }
    }

    // ---- closing

    private void proceed(Closing attempt, long atMs, Cluster cluster) {
        String lost = bases.isSound() ? lacking(coverage.setsWith(cluster.rows()), coverage::isUnbroken, cluster) : "";
        if (!lost.isEmpty()) {
            breakOff("the nodes " + lost + " have all restarted, left or dropped their files since the last point");
            return;
        }
        if (!bases.isSound()) {
            coverage = coverage.anew();
        }
        String missing = lacking(
                coverage.setsWith(cluster.rows()),
                node -> coverage.isUnbroken(node) && attempt.closed().contains(node),
                cluster);
        int slot = attempt.firstIncomplete();
        if (!missing.isEmpty() && isBetterBroken(attempt, cluster)) {
            breakOff("of the nodes " + missing + " some have restarted, and the others do not answer");
        } else if (!missing.isEmpty()) {
            fail(new Setback(Setback.REPLICAS_MISSING, "the nodes " + missing + " do not record, or do not answer"));
        } else if (slot < Slots.COUNT && hasLeaderBucket(cluster)) {
            fail(new Setback(
                    ChangeLog.Trouble.SHARD_UNAVAILABLE,
                    "shard " + cluster.shardOf(slot) + " has no leader that records, or a transaction there"
                            + " does not end"));
        } else {
            closing = attempt.uploading(atMs, bases.needFiles() ? sequence + 1 : 0);
        }
    }

    /** A node may stay away for hours. If the others suffice for a new log, that is better than no points. */
    private boolean isBetterBroken(Closing attempt, Cluster cluster) {
        return trouble.failures() >= MAX_PATIENT_FAILURES
                && lacking(
                                cluster.rows().stream().map(Row::replicas),
                                node -> attempt.closed().contains(node),
                                cluster)
                        .isEmpty();
    }

    /** Rule P6. Names a majority of one replica set that is not present; empty if there is none. */
    private static String lacking(
            Stream<? extends Collection<NodeId>> sets, Predicate<NodeId> isPresent, Cluster cluster) {
        return sets.map(set -> set.stream().filter(isPresent.negate()).toList())
                .filter(absent -> absent.size() > cluster.factor() / 2)
                .findFirst()
                .map(absent -> absent.stream().map(cluster::nameOf).sorted().collect(Collectors.joining(", ")))
                .orElse("");
    }

    private static boolean hasLeaderBucket(Cluster cluster) {
        return cluster.buckets().stream().anyMatch(bucket -> bucket.isLed() && !bucket.isDeleted());
    }

    private void fail(Setback why) {
        closing = null;
        // A store that refuses says more than the timeout that follows.
        boolean isConsequence =
                why.code().equals(Setback.STALLED) && !toLog().problem().isNone();
        Setback shown = isConsequence && !trouble.setback().isNone() ? trouble.setback() : why;
        trouble = new ChangeLog.Trouble(trouble.failures() + 1, shown, trouble.gaps(), trouble.cause());
    }

    private void complain(long interval, Setback why) {
        if (closingOf(interval).isPresent() || (unwritten != null && completed == interval)) {
            trouble = new ChangeLog.Trouble(trouble.failures(), why, trouble.gaps(), trouble.cause());
        }
    }

    // ---- points

    private void onUploaded(Closing attempt, Cluster cluster) {
        if (attempt.uploaded().size() < attempt.closed().size()) {
            closing = attempt;
            return;
        }
        closing = null;
        completed = attempt.interval();
        coverage = coverage.after(attempt);
        int failures = attempt.uploads().hasLedCopies() ? trouble.failures() + 1 : 0;
        trouble = new ChangeLog.Trouble(failures, Setback.NONE, trouble.gaps(), trouble.cause());
        if (attempt.sequence() == 0) {
            bases = new Bases(true, bases.running(), null, 0);
            tail = tail.broken();
        } else {
            commit(pointOf(attempt, cluster));
        }
    }

    private Point pointOf(Closing attempt, Cluster cluster) {
        Uploads uploads = attempt.uploads();
        boolean isFuller = cluster.featureLevel() >= Feature.FULLER_MANIFESTS.level();
        PointName.Link link = linkAt(attempt.timeMs());
        var name = new PointName(
                attempt.sequence(),
                attempt.timeMs(),
                uploads.hasLedCopies() ? null : attempt.base(),
                link,
                uploads.deletions().stream().anyMatch(Deletions::isFlush),
                uploads.deletions().stream().mapToLong(Deletions::keys).sum(),
                isFuller && link != PointName.Link.CONTINUES ? tail.idleUntilMs() : 0);
        List<BucketSettings> buckets =
                tail.lacksBuckets() || (isFuller && name.hasFlush()) ? cluster.buckets() : List.of();
        return new Point(name, uploads.files(), uploads.deletions(), buckets, cluster.featureLevel());
    }

    private PointName.Link linkAt(long timeMs) {
        if (tail.last() == null) {
            return PointName.Link.BEGINS;
        }
        long sinceMs = timeMs - tail.pointMs();
        return tail.rangeFromMs() != 0 && sinceMs >= 0 && sinceMs <= Math.max(PAUSE_MS, 3L * settings.intervalMs())
                ? PointName.Link.CONTINUES
                : PointName.Link.PAUSED;
    }

    private void commit(Point point) {
        PointName name = point.name();
        if (addsNothing(point)) {
            tail = name.base() == null ? tail : new Tail(tail.last(), name.timeMs(), tail.rangeFromMs(), false);
            return;
        }
        unwritten = point;
        sequence = name.sequence();
        tail = new Tail(tail.last(), tail.pointMs(), tail.rangeFromMs(), false);
        bases = new Bases(true, bases.running(), bases.newest(), bases.bytesSince() + point.storedBytes());
    }

    private boolean addsNothing(Point point) {
        PointName name = point.name();
        PointName last = tail.last();
        if (last == null || !point.files().isEmpty() || !point.buckets().isEmpty()) {
            return false;
        }
        return name.base() == null
                || (name.base().equals(last.base())
                        && name.link() == PointName.Link.CONTINUES
                        && name.timeMs() - last.timeMs() < IDLE_MS);
    }

    private void onWritten(long number) {
        if (unwritten == null || number != sequence) {
            return;
        }
        PointName name = unwritten.name();
        unwritten = null;
        if (name.base() == null) {
            tail = new Tail(name, tail.pointMs(), tail.rangeFromMs(), tail.lacksBuckets());
        } else {
            long fromMs = name.link() == PointName.Link.CONTINUES ? tail.rangeFromMs() : name.timeMs();
            tail = new Tail(name, name.timeMs(), fromMs, tail.lacksBuckets());
        }
        String cause = name.base() == null ? trouble.cause() : "";
        trouble = new ChangeLog.Trouble(trouble.failures(), Setback.NONE, trouble.gaps(), cause);
    }

    // ---- what the rest of the state does to the log

    /** Changes are missing from the log, so it needs another base. */
    public void breakOff(String cause) {
        boolean hadPoints = tail.rangeFromMs() != 0;
        trouble = new ChangeLog.Trouble(
                0, Setback.NONE, trouble.gaps() + (hadPoints ? 1 : 0), hadPoints ? cause : trouble.cause());
        bases = Bases.NONE;
        coverage = coverage.anew();
        closing = null;
        unwritten = null;
        tail = tail.broken();
    }

    /** The lost generation may have used any number up to the next that this function gives. */
    public void onRecovery(LongUnaryOperator beyond) {
        breakOff("the authority was recovered by force");
        open = beyond.applyAsLong(open);
        sequence = beyond.applyAsLong(sequence);
    }

    public void onProcessEnded(NodeId node) {
        coverage = coverage.without(node);
        closing = closing != null && closing.closed().contains(node) ? null : closing;
    }

    public void onReplicasChanged(List<NodeId> former) {
        coverage = coverage.withFormer(former, open);
        if (coverage.former().size() > MAX_FORMER_SETS) {
            breakOff("too many shards have moved since the last point");
        }
    }

    /** A point that is being made would name buckets that are later than its time. */
    public void onBucketsChanged() {
        tail = tail.withoutBuckets();
        closing = null;
    }

    public void onBackupBegun(String id) {
        if (bases.isSound()) {
            bases = new Bases(true, new Baseline(id, sequence + 1), bases.newest(), bases.bytesSince());
            tail = tail.withoutBuckets();
        }
    }

    public void onBackupEnded(Job.Phase outcome) {
        bases = bases.running() != null && outcome == Job.Phase.COMPLETED
                ? new Bases(true, null, bases.running(), 0)
                : new Bases(bases.isSound(), null, bases.newest(), bases.bytesSince());
    }

    /** The base can go if the store has a newer backup whose job has failed, and which is thus no base itself. */
    public void onCondemned(List<String> backups) {
        Baseline newest = bases.newest();
        if (newest != null && backups.contains(newest.backup())) {
            breakOff("backup " + newest.backup() + ", on which the log built, is being deleted");
        }
    }
}
