package dev.kvorum.core.backup.catalogue;

import java.util.Locale;

/** Work with a backup store has failed. The message is one line that names the cause and the file, and no secret. */
public final class BackupFailure extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int MAX_CHARS = 900;

    /** The cause, as a stable code. */
    public enum Code {
        STORE_MISCONFIGURED,
        STORE_DENIED,
        /** The bucket or directory does not exist. */
        STORE_MISSING,
        STORE_FULL,
        STORE_SLOW,
        STORE_UNAVAILABLE,
        FILE_MISSING,
        FILE_DAMAGED,
        WRONG_KEY,
        NEWER_FORMAT,
        NO_BACKUP,
        UNRELATED_CLUSTERS,
        /** A restore's buckets do not fit those of the backup. */
        BUCKETS_DIFFER,
        /** The running cluster does not take the writes of a restore. */
        WRITES_FAILED,
        /** This node's own disk is full or has failed. */
        NODE_DISK,
        CANCELLED,
        /** No point of the change log is at the time that was asked for. */
        NO_POINT,
        /** A bootstrap would lack writes, and nobody has accepted that. */
        DATA_LEFT_OUT,
        /** An equal KVRestore has run in this cluster, or in one from which it was recovered. */
        RESTORE_REPEATED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether the same work may succeed later or on another node, without anybody's help. */
        public boolean mayPass() {
            return this == STORE_SLOW
                    || this == STORE_UNAVAILABLE
                    || this == NODE_DISK
                    || this == WRITES_FAILED
                    || this == CANCELLED;
        }
    }

    private final Code code;

    public BackupFailure(Code code, String message) {
        super(message.substring(0, Math.min(message.length(), MAX_CHARS)).replaceAll("[\\p{Cntrl}\\v]+", " "));
        this.code = code;
    }

    public static BackupFailure damaged(String file, String how) {
        return new BackupFailure(Code.FILE_DAMAGED, file + " is damaged: " + how);
    }

    public static BackupFailure missing(String file) {
        return new BackupFailure(Code.FILE_MISSING, file + " is missing from the store");
    }

    public Code code() {
        return code;
    }

    public String message() {
        return String.valueOf(getMessage());
    }
}
