package dev.kvorum.core.authority.rules;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.authority.state.StateDraft;
import dev.kvorum.core.backup.job.Job;
import dev.kvorum.core.backup.log.ChangeLogDraft;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import dev.kvorum.core.ring.change.Row;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects the change log with the rest of the authority's state. {@link ChangeLogDraft} has its own rules. */
final class ChangeLogs {

    private ChangeLogs() {}

    static CommandResult change(StateDraft draft, LogChange change) {
        if (draft.featureLevel < Feature.CHANGE_LOG.level()) {
            return new CommandResult.Refused(
                    RefusalCode.BUILD_TOO_OLD, "the change log needs feature level " + Feature.CHANGE_LOG.level());
        }
        if (change instanceof LogChange.Join(NodeId node, long _, long _) && !isCurrent(draft.nodes.get(node))) {
            return new CommandResult.Refused(RefusalCode.STALE, "node " + node + " is no member of the cluster");
        }
        var log = new ChangeLogDraft(draft.changeLog);
        log.apply(change, new Cluster(draft));
        draft.changeLog = log.toLog();
        return draft.done();
    }

    /** Called after each command that is carried out. */
    static void follow(AuthorityState before, Command command, StateDraft draft) {
        boolean isRecovery = before.charter().generation() != draft.charter.generation();
        if (command instanceof Command.ChangeTheLog
                || draft.changeLog.open() == 0
                || !(draft.changeLog.settings().isOn() || isRecovery)) {
            return;
        }
        var log = new ChangeLogDraft(draft.changeLog);
        if (isRecovery) {
            // Unlike epochs, these numbers reach the end of a block, and the lost generation may have passed it.
            log.onRecovery(number -> Rules.block(number) + Rules.RECOVERY_BLOCK);
        } else if (command instanceof Command.AcceptLoss(int shard, long _)
                && before.shards().get(shard).loss() == Loss.POSSIBLE) {
            log.breakOff("a possible loss in shard " + shard + " was accepted");
        }
        if (!draft.buckets.equals(before.buckets())) {
            log.onBucketsChanged();
        }
        followNodes(before, draft, log);
        followShards(before, draft, log);
        followBackups(before, draft, log);
        draft.changeLog = log.toLog();
    }

    private static void followNodes(AuthorityState before, StateDraft draft, ChangeLogDraft log) {
        for (NodeId node : draft.changeLog.coverage().sessions().keySet()) {
            NodeEntry was = before.node(node);
            NodeEntry is = draft.nodes.get(node);
            if (was == null || is == null || !is.isCurrent() || !Objects.equals(was.registered(), is.registered())) {
                log.onProcessEnded(node);
            }
        }
    }

    private static boolean isCurrent(@Nullable NodeEntry node) {
        return node != null && node.isCurrent();
    }

    private static void followShards(AuthorityState before, StateDraft draft, ChangeLogDraft log) {
        for (int shard = 0;
                draft.epoch != before.epoch() && shard < before.shards().size();
                shard++) {
            List<NodeId> former = before.shards().get(shard).row().replicas();
            if (!draft.shards.get(shard).row().replicas().containsAll(former)) {
                log.onReplicasChanged(former);
            }
        }
    }

    private static void followBackups(AuthorityState before, StateDraft draft, ChangeLogDraft log) {
        String was = before.jobs().runningBackup().map(Job::id).orElse("");
        String is = draft.jobs.runningBackup().map(Job::id).orElse("");
        if (!was.isEmpty() && !was.equals(is)) {
            log.onBackupEnded(draft.jobs.find(was).map(Job::phase).orElse(Job.Phase.FAILED));
        }
        if (!is.isEmpty() && !was.equals(is)) {
            log.onBackupBegun(is);
        }
        log.onCondemned(draft.jobs.condemned());
    }

    private record Cluster(StateDraft draft) implements ChangeLogDraft.Cluster {

        @Override
        public List<Row> rows() {
            return draft.shards.stream().map(ShardState::row).toList();
        }

        @Override
        public int shardOf(int slot) {
            return draft.toState().ring().shardOf(slot);
        }

        @Override
        public int factor() {
            return draft.charter.factor();
        }

        @Override
        public List<BucketSettings> buckets() {
            return draft.buckets;
        }

        @Override
        public int featureLevel() {
            return draft.featureLevel;
        }

        @Override
        public long unusedNumber() {
            return Math.min(draft.charter.generation() - 1, Integer.MAX_VALUE) * Rules.RECOVERY_BLOCK;
        }

        @Override
        public String nameOf(NodeId node) {
            NodeEntry entry = draft.nodes.get(node);
            return entry == null ? node.shortName() : entry.node().name();
        }
    }
}
