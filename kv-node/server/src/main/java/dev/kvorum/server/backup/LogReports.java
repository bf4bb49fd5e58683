package dev.kvorum.server.backup;

import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.door.LogStatus;
import dev.kvorum.server.door.Reading;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells people about the change log: a log line when a trouble begins or ends, and the metrics. */
final class LogReports {
    private static final Logger LOG = LoggerFactory.getLogger(LogReports.class);

    private final AtomicLong drops = new AtomicLong();
    private ChangeLog.State state = ChangeLog.State.OFF;
    private String code = "";

    /** The interval that was open at the last drop; 0 once a later one has this node's changes. */
    private long droppedIn;

    void onStatus(LogStatus status, NodeId self) {
        ChangeLog log = status.log();
        Setback problem = status.problem();
        if (status.state() != state || !problem.code().equals(code)) {
            state = status.state();
            code = problem.code();
            switch (state) {
                case OFF -> LOG.info("the change log is off");
                case ARCHIVING -> LOG.info("the change log makes a recovery point every {} ms", status.intervalMs());
                case GAP -> LOG.warn("the change log has a gap until a backup completes: {}", problem.message());
                case STARTING, BLOCKED -> {
                    if (problem.isNone()) {
                        LOG.info("the change log waits for its first backup");
                    } else {
                        LOG.warn("the change log makes no recovery points, {}: {}", code, problem.message());
                    }
                }
            }
        }
        if (droppedIn != 0 && log.completed() >= droppedIn && log.coverage().isUnbroken(self)) {
            droppedIn = 0;
            LOG.info("this node records its changes for the change log again");
        }
    }

    void onDropped(String why, long open) {
        drops.incrementAndGet();
        if (droppedIn == 0) {
            LOG.warn("this node has dropped the changes that waited for the backup store: {}", why);
        }
        droppedIn = open;
    }

    /** For any thread. */
    List<Reading> readings(LogStatus status, LogTasks tasks) {
        return List.of(
                Reading.of(
                        "change_log_enabled",
                        "1 if continuous backup is switched on.",
                        status.state() == ChangeLog.State.OFF ? 0 : 1),
                Reading.of(
                        "change_log_point_timestamp_seconds",
                        "The time of the cluster's newest recovery point; 0 without one.",
                        status.log().tail().pointMs() / 1_000),
                Reading.of(
                        "change_log_point_age_seconds",
                        "The age of the cluster's newest recovery point; 0 without one.",
                        status.pointAgeMs() / 1_000),
                Reading.of(
                        "change_log_gaps_total",
                        "Gaps that the cluster's change log has had.",
                        status.log().trouble().gaps()),
                Reading.of(
                        "change_log_backlog_bytes",
                        "Changes that this node keeps until a recovery point has them.",
                        status.backlogBytes()),
                Reading.of(
                        "change_log_backlog_limit_bytes",
                        "The size of the backlog at which this node drops it.",
                        status.backlogLimitBytes()),
                Reading.of(
                        "change_log_uploaded_bytes_total",
                        "Bytes of the change log's files that this node has uploaded.",
                        tasks.uploadedBytes.get()),
                Reading.of(
                        "change_log_files_total",
                        "Files of the change log that this node has uploaded, without manifests.",
                        tasks.uploadedFiles.get()),
                Reading.of("change_log_drops_total", "How often this node has dropped its backlog.", drops.get()));
    }
}
