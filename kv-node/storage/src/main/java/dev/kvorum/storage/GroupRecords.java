package dev.kvorum.storage;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.CommitListener;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * The vote, the log and the applied state of one Raft group on disk. The committer stores all changes in the order of
 * the calls, and reports each when it is synced. The changes of one call are all there after a crash, or none of them.
 * Used by one thread. {@link #read} and {@link #clear} block; the other methods never do.
 */
public final class GroupRecords {

    private final NodeStorage storage;
    private final GroupKeys keys;
    private long lastIndex = Long.MAX_VALUE;

    GroupRecords(NodeStorage storage, int number) {
        this.storage = storage;
        this.keys = new GroupKeys(number);
    }

    /**
     * Reads the vote, log and applied state that this Raft group has stored. Blocks.
     *
     * @throws IOException when they cannot be read; if a file is corrupt, the storage also records that
     */
    public GroupContent read() throws IOException {
        GroupContent.Collector found = new GroupContent.Collector();
        storage.each(Family.RAFT, keys.first(), keys.behindLast(), at -> {
            found.take(at.key(), at.value());
            return true;
        });
        GroupContent content = found.content();
        lastIndex = content.lastIndex();
        return content;
    }

    /**
     * Queues one atomic write of the Raft vote and log entries. The entries replace all that the log holds from {@code
     * firstIndex} on; without entries the log stays as it is.
     *
     * @param order names the listener that is told when the write is synced
     * @return whether the write was queued, not whether it is durable
     */
    public Submitted store(Order order, byte[] vote, long firstIndex, List<byte[]> entries) {
        List<Change> changes = new ArrayList<>();
        changes.add(put(keys.vote(), vote));
        if (!entries.isEmpty()) {
            if (firstIndex <= lastIndex) {
                changes.add(deleteEntries(firstIndex, Long.MAX_VALUE));
            }
            for (int i = 0; i < entries.size(); i++) {
                changes.add(put(keys.entry(firstIndex + i), entries.get(i)));
            }
            lastIndex = firstIndex + entries.size() - 1;
        }
        return submit(order, changes);
    }

    /**
     * Stores the changed parts of the Raft state machine's state, together with the position up to which the log is
     * applied.
     *
     * @param mark that position, as the Raft group has encoded it
     * @param sections the whole new content of each changed part, by its number
     */
    public Submitted apply(Order order, byte[] mark, SortedMap<Integer, byte[]> sections) {
        return submit(order, applied(mark, sections));
    }

    /**
     * Replaces everything that the group has stored by another state with an empty log, as when the leader has sent a
     * snapshot.
     */
    public Submitted install(Order order, byte[] vote, byte[] mark, SortedMap<Integer, byte[]> sections) {
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.DeleteRange(Family.RAFT, keys.first(), keys.behindLast()));
        changes.add(put(keys.vote(), vote));
        changes.addAll(applied(mark, sections));
        lastIndex = 0;
        return submit(order, changes);
    }

    /** Deletes the log entries up to and including this index. */
    public Submitted compact(Order order, long throughIndex) {
        return submit(order, List.of(deleteEntries(0, throughIndex + 1)));
    }

    /** Deletes everything that the group has stored. Blocks until that is synced. */
    public void clear() throws IOException {
        lastIndex = 0;
        storage.commitBlocking(
                "the end of a group", new Change.DeleteRange(Family.RAFT, keys.first(), keys.behindLast()));
    }

    /** The listener to notify when a call's changes are synced, and the operation id that the listener then gets. */
    public record Order(long opId, CommitListener listener) {}

    private List<Change> applied(byte[] mark, SortedMap<Integer, byte[]> sections) {
        List<Change> changes = new ArrayList<>();
        sections.forEach((key, content) -> changes.add(put(keys.section(key), content)));
        changes.add(put(keys.mark(), mark));
        return changes;
    }

    private Change deleteEntries(long from, long to) {
        return new Change.DeleteRange(Family.RAFT, keys.entry(from), keys.entry(to));
    }

    private static Change put(byte[] key, byte[] value) {
        return new Change.Put(Family.RAFT, key, value);
    }

    private Submitted submit(Order order, List<Change> changes) {
        return storage.submitAnyway(
                new WriteOp(new Change.Together(changes), Durability.FSYNC, order.opId(), order.listener()));
    }
}
