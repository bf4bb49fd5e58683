package dev.kvorum.storage.rocks;

import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.StoreFiles;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.Status.Code;

/**
 * Interprets RocksDB's errors: whether a file is damaged, was written by another release, or cannot be read at the
 * moment, and which file that is.
 */
public final class RocksErrors {

    private static final Pattern FILE =
            Pattern.compile("\\d{6,}\\.(?:sst|log)|MANIFEST-\\d{6,}|OPTIONS-\\d{6,}|CURRENT");
    private static final Pattern LOG = Pattern.compile("\\d{6,}\\.log(?=:)");
    private static final Pattern LOG_NUMBER = Pattern.compile("log number (\\d+)");
    /**
     * Matches a sentence that RocksDB appends to errors, and that is removed from damage reports. It blames the
     * manifest even if the fault is in a file that the manifest lists.
     */
    private static final Pattern BLAME = Pattern.compile("\\s+The file \\S+ may be corrupted\\.");

    /** RocksDB also reports a corruption when it could not read a file. Then its message contains the I/O error. */
    private static final String NOT_SEEN = "IO error: ";

    private static final String MISSING_FILE = "No such file";
    private static final String MISSING_DATABASE = "create_if_missing is false";

    private RocksErrors() {}

    /** Whether an error from opening RocksDB means damage, an unknown format, or a temporary failure. */
    public enum Meaning {
        /** Files are missing, or hold other bytes than were written: no later try cures that. */
        DAMAGE,
        /** The files are undamaged, but this release cannot read them: another one wrote them. */
        UNKNOWN_FORMAT,
        /** The failure may be temporary: an I/O error, or a lack of disk space, file descriptors or permissions. */
        UNAVAILABLE
    }

    /** Judges the error of a failed open. */
    public static Meaning meaning(RocksDBException failure) {
        String text = text(failure);
        if (isCorruption(failure) || text.contains(MISSING_FILE) || text.contains(MISSING_DATABASE)) {
            return Meaning.DAMAGE;
        }
        return switch (code(failure)) {
            case InvalidArgument, NotSupported -> Meaning.UNKNOWN_FORMAT;
            default -> Meaning.UNAVAILABLE;
        };
    }

    /** Whether a read or write failed because the bytes on the disk are wrong, which no later try cures. */
    public static boolean isCorruption(RocksDBException failure) {
        return code(failure) == Code.Corruption && !text(failure).contains(NOT_SEEN);
    }

    /** Whether the file system had no space left. Some errors, as for the options file, say so only in text. */
    public static boolean isNoSpace(RocksDBException failure) {
        Status status = failure.getStatus();
        return (status != null && status.getSubCode() == Status.SubCode.NoSpace)
                || (code(failure) == Code.IOError && text(failure).contains(DurableFiles.NO_SPACE));
    }

    /** The name of the write-ahead log that an error is about. */
    public static Optional<String> namedLog(Exception failure) {
        return LOG.matcher(String.valueOf(failure.getMessage()))
                .results()
                .map(MatchResult::group)
                .findFirst();
    }

    /** Whether a write that must not wait was refused. It has had no effect. */
    static boolean isWriteStall(RocksDBException failure) {
        return code(failure) == Code.Incomplete && text(failure).contains("Write stall");
    }

    public static Code code(RocksDBException failure) {
        Status status = failure.getStatus();
        return status == null ? Code.Undefined : status.getCode();
    }

    public static Damage damage(RocksDBException failure) {
        String said = BLAME.matcher(text(failure)).replaceAll("");
        return new Damage(StoreFiles.ROCKSDB + "/" + file(said), said);
    }

    /** Describes damage that RocksDB does not notice: an object that does not match its own checksum. */
    public static Damage damagedObject(byte[] stored) {
        // The text reaches logs and the KVCluster's status, so it leaves out the key.
        String place = "slot " + StoredKey.slot(stored) + " of bucket " + StoredKey.bucket(stored);
        return new Damage(StoreFiles.ROCKSDB, "an object in " + place + " does not match its checksum");
    }

    private static String file(String text) {
        Matcher named = FILE.matcher(text);
        if (named.find()) {
            return named.group();
        }
        Matcher numbered = LOG_NUMBER.matcher(text);
        if (numbered.find()) {
            return "%06d.log".formatted(Long.parseLong(numbered.group(1)));
        }
        if (text.contains("no WAL files")) {
            return "*.log";
        }
        // RocksDB's error names no file. Unless the whole database is missing, blame a table file, because logs and
        // manifests are scanned for damage separately.
        return text.contains(MISSING_DATABASE) ? "CURRENT" : "*.sst";
    }

    private static String text(RocksDBException failure) {
        return String.valueOf(failure.getMessage());
    }
}
