package dev.kvorum.core.leader;

import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Reads the chunks of a committed {@link StagedChange} and publishes their objects (rule 25). It makes no difference
 * which leader has written them. The commit record stays in the journal, and its slot stays closed, until the end.
 */
final class StagedPublication {

    /** The objects on their way, and one of the largest in its three forms. */
    private static final int MAX_MEMORY_BYTES = 14 << 20;

    final StoredObject commit;

    private final Leader leader;
    private final StagedChange.Reader reader;
    private final ArrayDeque<Key> unread;
    private final long memoryBytes;

    /** The round that waits for the commit record; null until that is decided and no cut holds it back. */
    private @Nullable Round round;

    private @Nullable Held loading;
    private boolean hasMemory;

    StagedPublication(Leader leader, StoredObject commit) {
        this.leader = leader;
        this.commit = commit;
        this.reader = new StagedChange.Reader(commit);
        this.unread = new ArrayDeque<>(StagedChange.chunksOf(commit));
        this.memoryBytes = Math.min(MAX_MEMORY_BYTES, 3L * unread.size() * StagedChange.CHUNK_BYTES);
    }

    void begin(Round waiting) {
        round = waiting;
    }

    boolean hasBegun() {
        return round != null;
    }

    /** Returns true once all objects are published, and the deletion of the record is in the journal. */
    boolean goOn() {
        // An adopted patch of a page is older than the page in a chunk, and must not be applied after it.
        if (round == null || !leader.adopted.isEmpty()) {
            return false;
        }
        hasMemory = hasMemory || leader.here.charges.memory().takeForLargeChange(memoryBytes);
        while (hasMemory && !unread.isEmpty()) {
            loading = leader.keys.pin(unread.element(), loading);
            KvObject chunk = loading.object;
            if (chunk == null || !leader.publishing.hasRoom()) {
                return false;
            }
            leader.keys.unpin(loading);
            loading = null;
            unread.remove();
            publish(chunk.latest(), round.number);
        }
        if (!hasMemory || leader.publishing.hasAnyIn(commit.key())) {
            return false;
        }
        Staging.delete(leader, commit);
        leader.rounds.onSettled(round);
        end();
        return true;
    }

    /** A chunk can be missing only after an accepted loss. What follows it cannot be read then. */
    private void publish(@Nullable Sibling chunk, long number) {
        if (chunk == null || chunk.kind() == Kind.TOMBSTONE) {
            unread.clear();
            return;
        }
        // The commit record keeps its round in the journal, so these need not be counted there.
        var uncounted = new Round(number);
        for (StoredObject stored : reader.read(chunk.value())) {
            leader.keys.adopt(stored, number);
            leader.publishing.publishAdopted(stored, uncounted);
        }
    }

    void end() {
        if (hasMemory) {
            hasMemory = false;
            leader.here.charges.memory().releaseLargeChange(memoryBytes);
        }
    }
}
