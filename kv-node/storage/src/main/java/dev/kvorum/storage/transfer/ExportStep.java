package dev.kvorum.storage.transfer;

import dev.kvorum.storage.files.Damage;

/** The result of {@link SlotExport#next}. */
public sealed interface ExportStep {

    /** The buffer has got the next bytes of the stream. */
    record Chunk() implements ExportStep {}

    /**
     * The stream has no more bytes, and the buffer is unchanged.
     *
     * @param bytes the size of the stored keys and objects, before compression
     */
    record End(long keys, long bytes) implements ExportStep {}

    /** The objects could not be read. The storage has recorded that, as for any other read. */
    record Damaged(Damage damage) implements ExportStep {}

    /** The export or the storage is closed, or the database was reopened after a lack of space. */
    record Closed() implements ExportStep {}
}
