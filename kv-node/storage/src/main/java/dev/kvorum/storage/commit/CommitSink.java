package dev.kvorum.storage.commit;

import dev.kvorum.core.ring.Durability;
import java.io.IOException;

/**
 * The database to which the {@link Committer} writes its batches. Only its thread calls these methods, and they may
 * block. Once a method has thrown, that thread adds and writes nothing more, because nobody knows how much of the
 * current batch reached the disk.
 */
public interface CommitSink {

    /** Adds a change to the current batch. Nothing is durable yet. */
    void add(Change change) throws IOException;

    /**
     * Writes the current batch atomically, with its number, and begins the next. On return this batch and all earlier
     * ones have the requested durability.
     *
     * @param number one more than that of the batch before
     * @throws NoSpaceException the one failure after which the batch is kept, and this call may be repeated
     */
    void commit(long number, Durability durability) throws IOException;

    /** Whether the slots are known to hold no object. Called between two batches. */
    boolean isEmpty(Change.FreeSlots slots);

    /** Deletes the table files that lie wholly within the slots. Called between two batches. */
    void deleteTables(Change.FreeSlots slots) throws IOException;

    /** The size of all table files. */
    long tableBytes();

    /** Reports the free disk space about ten times a second, so that the database can size its compactions to fit. */
    void hasRoom(long freeBytes);

    /**
     * Records in a file outside the write-ahead log that batch {@code number} was written, so that a later open notices
     * a truncated log. Called after {@link #commit}, and before the batch's operations are acknowledged.
     */
    void reached(long number, Durability durability);
}
