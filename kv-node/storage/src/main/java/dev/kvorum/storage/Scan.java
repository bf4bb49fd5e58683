package dev.kvorum.storage;

import dev.kvorum.storage.files.Damage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a scan. Each page shows the store as it was when that page was read, so a later page may contain newer
 * writes.
 */
@SuppressWarnings("ArrayRecordComponent") // the records' byte[] fields are never compared, and too costly to copy
public sealed interface Scan {

    /**
     * Entries in stored order: by slot, then bucket, then key, all unsigned.
     *
     * @param cursor pass it on to get the next page; null when this was the last
     */
    record Page(List<Entry> entries, byte @Nullable [] cursor) implements Scan {}

    /** A file in the range is damaged or unreadable, so the page could not be read. */
    record Damaged(Damage damage) implements Scan {}

    /** The storage is closing or closed. */
    record Closed() implements Scan {}

    /** One object. */
    record Entry(int slot, int bucket, byte[] key, byte[] value) {}
}
