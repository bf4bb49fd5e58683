package dev.kvorum.core.consensus.log;

/**
 * The damage, if any, that was found in the Raft log on disk when the process started. The storage records the number
 * of its last synced batch of writes. So it can tell a torn, unsynced last write from the loss of synced data.
 */
public sealed interface Damage {

    /** Everything that was synced is still on the disk. */
    record None() implements Damage {}

    /**
     * The last write to the log was incomplete and has been removed. It had never been synced, so nothing in it was
     * acknowledged.
     */
    record TornTail() implements Damage {}

    /**
     * Data that had been synced is missing or wrong, so this replica may have forgotten a vote or an acknowledgement.
     *
     * @param what which file or entry is affected; for error messages
     */
    record SyncedLost(String what) implements Damage {}
}
