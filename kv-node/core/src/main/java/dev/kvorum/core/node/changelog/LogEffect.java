package dev.kvorum.core.node.changelog;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.backup.log.Point;
import dev.kvorum.core.lane.log.LogOrder;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import java.util.List;
import java.util.Map;

/** What a {@link LogRunner} asks of its shell. No answer may come within the step that asked. */
public sealed interface LogEffect {

    /** For each of the node's lanes, in the order of these effects. */
    record Order(LogOrder order) implements LogEffect {}

    /** Keeps the objects, in memory or in an unsynced scratch file, until {@link Discard} or the end of the process. */
    record Keep(long batch, Map<Key, KvObject> objects) implements LogEffect {}

    /** An abandoned upload may still be reading these batches. */
    record Discard(List<Long> batches) implements LogEffect {}

    /** The node has dropped its records, which a person should be told. */
    record Dropped(String why) implements LogEffect {}

    /** Work that ends with the named input, or with {@code Failed}. */
    sealed interface Task extends LogEffect {
        long task();
    }

    /** Submits the command to the authority: {@code Done} or {@code Unanswered}. */
    record Submit(long task, Command command) implements Task {}

    /**
     * Uploads all objects of these batches under new {@linkplain LogPaths#file names}: {@code Uploaded}. Those of one
     * key may be merged. It must fail if the batches are not all kept, or if the node's store is another by now.
     */
    record Upload(long task, String store, long sequence, List<Long> batches) implements Task {}

    /** Writes the manifest, on the same condition about the store: {@code Done}. */
    record WritePoint(long task, String store, Point point) implements Task {}

    /**
     * Lists the backups and then the log, and deletes its manifests and files below both {@code keepFrom} and {@link
     * Timeline#firstNeeded} of {@code sinceMs}, the oldest manifests first: {@code Done}. A backup whose manifest is
     * unreadable counts as present.
     */
    record Prune(long task, long keepFrom, long sinceMs) implements Task {}

    /** The task is needless, and may end early. */
    record Abandon(long task) implements LogEffect {}
}
