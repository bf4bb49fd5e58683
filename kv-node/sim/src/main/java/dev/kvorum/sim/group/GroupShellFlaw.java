package dev.kvorum.sim.group;

/**
 * Planted bugs in the shell around {@code Consensus}, which writes to disks and handles lost disks. The simulator
 * switches them on one at a time to prove that its checkers find them.
 */
public enum GroupShellFlaw {
    /**
     * A replica stores the position up to which it has applied the log before it stores the resulting state. A crash
     * between the two writes loses applied entries.
     */
    APPLIED_NOT_ATOMIC,
    /**
     * A replica that receives a snapshot stores the snapshot's log position before its content. A crash between the two
     * writes leaves the old state under the new position.
     */
    SNAPSHOT_NOT_ATOMIC,
    /** Writes are reported as durable before they are. */
    STORED_BEFORE_SYNC,
    /**
     * After its disk was replaced by an earlier copy, a node keeps its replica id, although it has forgotten votes and
     * log entries.
     */
    OLD_COPY_UNNOTICED,
    /** After its disk was emptied, a node keeps its replica id, although it has forgotten its votes and its log. */
    WIPED_KEEPS_IDENTITY
}
