package dev.kvorum.storage.commit;

import dev.kvorum.core.ring.Durability;
import java.io.IOException;

/**
 * The disk as the committer sees it. Only the committer's thread calls these methods, and they may block. After an
 * exception nothing more is added or written: nobody knows what became of the batch under way.
 */
public interface CommitSink {

    /** Adds a change to the current batch. Nothing is durable yet. */
    void add(Change change) throws IOException;

    /**
     * Writes the current batch as one, with its number, and begins the next. On return it has the durability asked for,
     * and so has every earlier batch.
     *
     * @param number one more than that of the batch before
     */
    void commit(long number, Durability durability) throws IOException;

    /** Called about ten times a second with the free space of the volume. */
    void hasRoom(long freeBytes);

    /**
     * Records outside the log that batch {@code number} was written; called after {@link #commit} and before its
     * operations are answered.
     */
    void reached(long number, Durability durability);
}
