package dev.kvorum.server.door;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.job.JobOrder;
import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.LogSettings;
import dev.kvorum.core.ring.Feature;
import java.util.Comparator;
import java.util.List;

/**
 * The change log as one node sees it.
 *
 * @param wanted what the node's own files say, which the authority may not have adopted yet
 */
public record LogStatus(
        AuthorityState cluster, LogSettings wanted, long clusterMs, long backlogBytes, long backlogLimitBytes) {

    public static final LogStatus NONE = new LogStatus(AuthorityState.EMPTY, LogSettings.OFF, 0, 0, 0);

    public ChangeLog log() {
        return cluster.changeLog();
    }

    /** False in a cluster that has never had a log, and wants none. */
    public boolean exists() {
        return log().open() > 0 || wanted.isOn();
    }

    private boolean isAwaited() {
        return wanted.isOn() && !log().settings().isOn();
    }

    public ChangeLog.State state() {
        if (isAwaited()) {
            return oldNodes().isEmpty() ? ChangeLog.State.STARTING : ChangeLog.State.BLOCKED;
        }
        return log().state();
    }

    public int intervalMs() {
        return (isAwaited() ? wanted : log().settings()).intervalMs();
    }

    public Setback problem() {
        if (isAwaited() && !oldNodes().isEmpty()) {
            return new Setback(
                    "nodes_too_old",
                    "the change log needs feature level " + Feature.CHANGE_LOG.level() + "; upgrade the nodes "
                            + String.join(", ", oldNodes().stream().limit(5).toList()));
        }
        Setback own = log().problem();
        boolean awaitsBase = log().settings().isOn() && log().bases().newest() == null;
        boolean saysMore = !own.isNone() && !own.code().equals(ChangeLog.Trouble.GAP);
        Setback ofBase = awaitsBase && !saysMore ? setbackOfBase() : Setback.NONE;
        return ofBase.isNone() ? own : ofBase;
    }

    /** Without a base nothing is uploaded, so only the backups meet a store that refuses. */
    private Setback setbackOfBase() {
        return cluster.jobs().all().stream()
                .filter(job -> job.kind() == JobOrder.Kind.BACKUP)
                .filter(job -> job.hasEnded() || !job.setback().isNone())
                .max(Comparator.comparing(Job::id))
                .filter(job -> job.phase() != Job.Phase.COMPLETED)
                .map(Job::setback)
                .orElse(Setback.NONE);
    }

    /** The level of a node that has not registered yet is 0. */
    private List<String> oldNodes() {
        return currentNodes().stream()
                .filter(node -> node.featureLevel() > 0 && node.featureLevel() < Feature.CHANGE_LOG.level())
                .map(node -> node.node().name())
                .sorted()
                .toList();
    }

    private List<NodeEntry> currentNodes() {
        return cluster.nodes().values().stream().filter(NodeEntry::isCurrent).toList();
    }

    public boolean isSettled() {
        return log().isSettled(currentNodes().stream().map(NodeEntry::id).toList());
    }

    /** 0 without a point. */
    public long pointAgeMs() {
        long pointMs = log().tail().pointMs();
        return pointMs == 0 ? 0 : Math.max(0, clusterMs - pointMs);
    }
}
