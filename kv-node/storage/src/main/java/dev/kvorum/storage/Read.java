package dev.kvorum.storage;

import dev.kvorum.storage.files.Damage;

/** What a look-up found. Only {@link Absent} means that the key is not there. */
@SuppressWarnings("ArrayRecordComponent") // the byte[] in Found is never compared, and copying it would slow reads
public sealed interface Read {

    /** The value of the key. The array belongs to the caller. */
    record Found(byte[] value) implements Read {}

    /** The key is not there: neither in memory nor in any file. */
    record Absent() implements Read {}

    /**
     * The answer is not in memory; {@link NodeStorage#getBlocking} gets it from the disk, on a thread that may wait.
     */
    record NeedsIo() implements Read {}

    /** The value is too large for a batch, and must be asked for alone. */
    record Large() implements Read {}

    /** The file with the answer is damaged, or the disk did not answer. Another replica must be asked. */
    record Damaged(Damage damage) implements Read {}

    /** The storage is closing or closed. */
    record Closed() implements Read {}
}
