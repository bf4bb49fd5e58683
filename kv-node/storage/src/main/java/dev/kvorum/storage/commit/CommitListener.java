package dev.kvorum.storage.commit;

/**
 * Receives the results of the write operations that were submitted with it, one call for each batch. Typically each
 * event loop has one listener. The committer calls it, so it must pass the results on and return quickly. The array
 * belongs to the listener; only its first {@code count} entries are operation ids, in the order of submission.
 */
public interface CommitListener {

    /** Reports that these operations were written, and synced if they asked for that. */
    void committed(long[] opIds, int count);

    /**
     * Reports that writing these operations failed. Whether they are in the write-ahead log is unknown until the next
     * open: a write whose sync failed may well be there.
     */
    void failed(long[] opIds, int count, Throwable cause);
}
