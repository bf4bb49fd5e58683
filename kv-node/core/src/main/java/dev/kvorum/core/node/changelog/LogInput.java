package dev.kvorum.core.node.changelog;

import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.log.LogFile;
import dev.kvorum.core.backup.log.LogSettings;
import dev.kvorum.core.lane.log.LogNews;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** What a {@link LogRunner} hears. Each {@link LogEffect.Task} gets one {@link Result}, also if it was abandoned. */
public sealed interface LogInput {

    /**
     * What the node knows. Comes some times a second, and serves as the tick. It must be the first input.
     *
     * @param state the authority's durable state
     * @param leads whether this node believes that it leads the authority
     * @param alive the members that are alive
     */
    record Observed(AuthorityState state, boolean leads, SortedSet<NodeId> alive, long clusterMs, Policy policy)
            implements LogInput {}

    /**
     * What the node's own files and resources say.
     *
     * @param settings null while the files are invalid
     * @param keepMs older points need not be kept; {@link Long#MAX_VALUE} to keep them as long as their backups
     * @param backlogBytes the node drops its records when they take more
     * @param bufferBytes how much each lane may gather in memory
     * @param storedBytes about the size of the node's objects on its disk; 0 if that is not known
     */
    record Policy(@Nullable LogSettings settings, long keepMs, long backlogBytes, int bufferBytes, long storedBytes) {}

    record FromLane(LogNews news) implements LogInput {}

    /** The batch of this {@link LogEffect.Keep} is lost, because the disk is full, fails or is too slow. */
    record NotKept(long batch, String why) implements LogInput {}

    /** The end of a task. */
    sealed interface Result extends LogInput {
        long task();
    }

    /** The command was answered, the manifest is written, or the files are deleted. */
    record Done(long task) implements Result {}

    record Uploaded(long task, List<LogFile> files) implements Result {}

    /** The authority has not answered the command. */
    record Unanswered(long task) implements Result {}

    /** The work with the store has failed. */
    record Failed(long task, BackupFailure failure) implements Result {}
}
