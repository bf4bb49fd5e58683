package dev.kvorum.storage;

/**
 * Says when to compact after a bucket was deleted. Whoever deletes one expects its space back, so far fewer bytes are
 * enough than for {@link Garbage}. The compaction waits until the purge has ended, so that one covers all of it.
 */
final class PurgedBytes {
    private static final int TABLES_PER_PURGED = 100;
    private static final int QUIET_LOOKS = 2;

    private long bytes;
    private long quietLooks;

    synchronized void add(long purgedBytes) {
        bytes += purgedBytes;
        quietLooks = 0;
    }

    /** Whether to compact now. If so, the count begins again. Called about once a second. */
    synchronized boolean takeIfDue(long tableBytes) {
        boolean isDue = ++quietLooks > QUIET_LOOKS && bytes > tableBytes / TABLES_PER_PURGED;
        if (isDue) {
            bytes = 0;
        }
        return isDue;
    }
}
