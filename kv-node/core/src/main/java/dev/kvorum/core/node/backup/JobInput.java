package dev.kvorum.core.node.backup;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.backup.catalogue.Lineage;
import dev.kvorum.core.backup.catalogue.Manifest;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.backup.job.Findings;
import dev.kvorum.core.backup.log.PointName;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.lane.cut.CutResult;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** What a {@link JobRunner} hears. Each {@link JobEffect.Task} gets one {@link Result}, also if it was abandoned. */
public sealed interface JobInput {
    /**
     * What the node knows. Comes some times a second, and serves as the tick.
     *
     * @param state the authority's durable state. Lanes are not told when only its jobs change
     * @param leads whether this node believes that it leads the authority
     * @param alive the members that are alive; this node only while it is ready
     * @param homes the home of each shard of {@code state}
     */
    record Observed(
            AuthorityState state,
            boolean leads,
            SortedSet<NodeId> alive,
            IntFunction<NodeId> homes,
            long clusterMs,
            Policy policy)
            implements JobInput {}

    /**
     * What the leader needs to know besides the authority's state.
     *
     * @param keyId of the key that encrypts; empty if none does
     * @param origin the backup from which the cluster was bootstrapped, if any
     * @param logKeepMs for how long the points of the change log are kept
     */
    record Policy(
            long fullEveryMs,
            long keepMs,
            String keyId,
            Bootstrap.@Nullable Origin origin,
            Lineage.Scope scope,
            long logKeepMs) {
        public Policy(
                long fullEveryMs, long keepMs, String keyId, Bootstrap.@Nullable Origin origin, Lineage.Scope scope) {
            this(fullEveryMs, keepMs, keyId, origin, scope, Long.MAX_VALUE);
        }
    }

    /** The task of a range still runs, and has handled so many bytes. */
    record Advanced(long task, long bytes) implements JobInput {}

    /** The cut of a {@link JobEffect.HoldCut} has caught up or, the second time, has drained its shard. */
    record CutWaits(long task) implements JobInput {}

    /** The end of a task. */
    sealed interface Result extends JobInput {
        long task();
    }

    /** The command was answered, the snapshot is pinned, the manifest is written, or the files are deleted. */
    record Done(long task) implements Result {}

    /** The store holds this. */
    record Listed(long task, Catalogue catalogue) implements Result {}

    /** The names of each cluster's manifests, in order. */
    record LogsListed(long task, Map<String, List<PointName>> names) implements Result {}

    /** All files of this backup and its parents are there. */
    record Checked(long task, Manifest manifest) implements Result {}

    /** The range is in the store. {@code clientKeys} are those of its keys that are not hidden. */
    record Taken(long task, StoredRange range, long clientKeys, CutOrder.Extent extent) implements Result {}

    /** The lane has given no cut of the range. */
    record NotCut(long task, CutResult.Refused why) implements Result {}

    /** The range is rehearsed or restored, except for {@code unfit} keys and those that were {@code kept}. */
    record RangeRead(long task, long keys, long bytes, long unfit, long kept, Findings findings) implements Result {
        public RangeRead(long task, long keys, long bytes, long unfit, long kept) {
            this(task, keys, bytes, unfit, kept, Findings.NONE);
        }
    }

    /** The authority has not answered the command. */
    record Unanswered(long task) implements Result {}

    /** The work with the store has failed. */
    record Failed(long task, BackupFailure failure) implements Result {}
}
