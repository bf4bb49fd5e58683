package dev.kvorum.storage.transfer;

/**
 * The result of a step of a {@link SlotImport}. Any result but {@link Done} ends the import: its files are deleted, and
 * later steps give the same result.
 */
public sealed interface ImportStep {

    record Done() implements ImportStep {}

    /** The slots hold objects. Nothing was ingested. */
    record NotEmpty() implements ImportStep {}

    /** Less than the reserve is free. Nothing was ingested. */
    record DiskFull() implements ImportStep {}

    /** The bytes are not a whole, intact export of these slots. Nothing was ingested. */
    record Malformed(String why) implements ImportStep {}

    /** The disk failed, or the storage is closed. After {@link SlotImport#ingest}, the objects may be in the store. */
    record Failed(String why) implements ImportStep {}
}
