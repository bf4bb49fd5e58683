package dev.kvorum.core.node.changelog;

import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.Closing;
import dev.kvorum.core.backup.log.Coverage;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.Uploads;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.lane.log.LogOrder;
import dev.kvorum.core.ring.SlotRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What every node does: it has its lanes record, closes intervals, and uploads its batches. */
final class Recording {

    /** A passing failure of the store is no news. */
    private static final int SILENT_FAILURES = 2;

    /** The files that hold these batches, and are named for this manifest. */
    private record Stored(String store, long sequence, SortedSet<Long> batches, List<LogFile> files) {
        static final Stored NONE = new Stored("", 0, new TreeSet<>(), List.of());
    }

    private final LogDesk desk;
    private final int lanes;
    private final RandomGenerator random;
    private final Batches batches;
    private final LogDesk.Line reports;
    private final LogDesk.Line uploads;
    private final BitSet obeyed = new BitSet();
    private final List<SlotRange> complete = new ArrayList<>();
    private LogOrder order = LogOrder.NONE;
    private long resumeAtMs = Long.MIN_VALUE;
    private long earlyPointAtMs = Long.MIN_VALUE;
    private int drops;

    /** The interval of the attempt for which the lanes have the order, and whether that is the one for its uploads. */
    private long interval;

    private boolean isUploading;
    private Batches.@Nullable Choice choice;
    private Stored stored = Stored.NONE;
    private List<Long> toUpload = List.of();
    private int failures;

    Recording(LogDesk desk, int lanes, RandomGenerator random) {
        this.desk = desk;
        this.lanes = lanes;
        this.random = random;
        this.batches = new Batches(desk);
        this.reports = desk.newLine();
        this.uploads = desk.newLine();
    }

    long backlogBytes() {
        return batches.bytes();
    }

    void onNews(LogNews news) {
        switch (news) {
            case LogNews.Batch batch when batch.session() != order.session() -> {}
            case LogNews.Batch batch
            when batches.bytes() + batch.bytes() > desk.seen().policy().backlogBytes() ->
                drop("they would take more than " + desk.seen().policy().backlogBytes() + " bytes");
            case LogNews.Batch batch -> batches.add(batch);
            case LogNews.Obeyed(long serial, int lane, var slots) -> {
                if (serial == order.serial()) {
                    obeyed.set(lane);
                    complete.addAll(slots);
                }
            }
        }
    }

    void onNotKept(long batch, String why) {
        if (batches.has(batch)) {
            drop(why);
        }
    }

    /** Rule P8. It pauses, or a full disk would have it interrupt every attempt. */
    private void drop(String why) {
        desk.emit(new LogEffect.Dropped(why));
        resumeAtMs = desk.nowMs() + LogConfig.doubled(desk.config.patienceMs(), drops++);
        stop();
    }

    private void stop() {
        forgetAttempt(0);
        stored = Stored.NONE;
        batches.discardAll();
        order(0, 0);
    }

    private void order(long session, int patienceMs) {
        int bufferBytes = desk.seen().policy().bufferBytes();
        order = new LogOrder(order.serial() + 1, session, desk.log().open(), patienceMs, bufferBytes);
        obeyed.clear();
        complete.clear();
        reports.reset();
        desk.emit(new LogEffect.Order(order));
    }

    private boolean isObeyed() {
        return obeyed.cardinality() == lanes;
    }

    private void forgetAttempt(long next) {
        if (interval != 0) {
            uploads.interrupt();
        }
        interval = next;
        isUploading = false;
        choice = null;
        failures = 0;
    }

    void advance() {
        ChangeLog log = desk.log();
        if (choice != null && choice.interval() == log.completed()) {
            batches.onCompleted(choice);
            stored = Stored.NONE;
            drops = 0;
            earlyPointAtMs = desk.nowMs() + desk.config.retryMs();
            forgetAttempt(0);
        }
        Closing closing = log.closing();
        if (!log.settings().isOn()) {
            if (order.session() != 0) {
                stop();
            }
        } else if (order.session() == 0) {
            if (desk.nowMs() >= resumeAtMs) {
                order(random.nextLong(1, Long.MAX_VALUE), 0);
            }
        } else if (!log.coverage().has(desk.self, order.session())) {
            if (isObeyed()) {
                reports.submit(new LogChange.Join(
                        desk.self, order.session(), log.coverage().sessionOf(desk.self)));
            }
        } else if (closing != null) {
            takePart(closing);
        } else if (needsEarlyPoint(log)) {
            reports.submit(new LogChange.Begin(log.open()));
        }
    }

    /** Under heavy writes, the copies of two whole intervals could pass the limit although the store works. */
    private boolean needsEarlyPoint(ChangeLog log) {
        return batches.bytes() > desk.seen().policy().backlogBytes() / 3
                && log.unwritten() == null
                && log.trouble().failures() == 0
                && desk.nowMs() >= earlyPointAtMs;
    }

    private void takePart(Closing closing) {
        if (closing.awaitsUpload(desk.self)) {
            upload(closing);
        } else if (closing.isUploading() || closing.closed().contains(desk.self)) {
            return;
        } else if (interval != closing.interval()) {
            forgetAttempt(closing.interval());
            order(order.session(), desk.config.patienceMs(desk.log().trouble().failures()));
        } else if (isObeyed() && uploads.isReady()) {
            // While an earlier upload hangs, the point is made without this node.
            reports.submit(new LogChange.Closed(interval, desk.self, order.session(), complete));
        }
    }

    /** The lanes hand over their copies once more, because a missing leader's may have come after the closing. */
    private void upload(Closing closing) {
        if (!isUploading) {
            isUploading = true;
            order(order.session(), 0);
        }
        if (!isObeyed()) {
            return;
        }
        if (choice == null) {
            Coverage coverage = desk.log().coverage();
            choice = batches.choose(
                    interval,
                    node -> closing.sequence() != 0 && !(closing.closed().contains(node) && coverage.isUnbroken(node)));
            toUpload = closing.sequence() == 0 ? List.of() : missingFromStore(closing.sequence(), choice.ids());
        }
        if (toUpload.isEmpty()) {
            List<LogFile> files = closing.sequence() == 0 ? List.of() : stored.files;
            var done = new Uploads(files, choice.deletions(), choice.hasLedCopies());
            reports.submit(new LogChange.Uploaded(interval, desk.self, done));
        } else if (uploads.isReady()) {
            uploads.start(
                    task -> new LogEffect.Upload(task, stored.store, stored.sequence, toUpload), this::onUploadEnded);
        }
    }

    /** While one node cannot reach the store, the others would otherwise upload their whole backlog in each attempt. */
    private List<Long> missingFromStore(long sequence, List<Long> ids) {
        String store = desk.log().settings().store();
        if (sequence != stored.sequence
                || !store.equals(stored.store)
                || !new TreeSet<>(ids).containsAll(stored.batches)) {
            stored = new Stored(store, sequence, new TreeSet<>(), List.of());
        }
        return ids.stream().filter(id -> !stored.batches.contains(id)).toList();
    }

    private void onUploadEnded(LogInput.Result result) {
        if (result instanceof LogInput.Uploaded(long _, var uploaded)) {
            SortedSet<Long> all = new TreeSet<>(stored.batches);
            all.addAll(toUpload);
            List<LogFile> files =
                    Stream.concat(stored.files.stream(), uploaded.stream()).toList();
            stored = new Stored(stored.store, stored.sequence, all, files);
            toUpload = List.of();
            reports.reset();
        } else if (result instanceof LogInput.Failed(long _, var failure)) {
            uploads.pause(LogConfig.doubled(desk.config.retryMs(), failures++));
            Setback why = desk.setbackOf(failure);
            if (failures > SILENT_FAILURES
                    && !why.code().equals(desk.log().trouble().setback().code())) {
                reports.submit(new LogChange.Complain(interval, why));
            }
        }
    }
}
