package dev.kvorum.core.backup.job;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.stream.Stream;

/**
 * What holds a job up, why it has not completed, or why a completed restore may not have brought all data back.
 *
 * @param code one of the constants, or the word of a {@link Code}
 */
public record Setback(String code, String message) {
    public static final Setback NONE = new Setback("", "");

    public static final String REPLICAS_MISSING = "replicas_missing";
    public static final String STALLED = "stalled";
    public static final String INTERRUPTED = "interrupted";
    public static final String BACKUP_NEEDED = "backup_needed";
    public static final String BUCKET_UNKNOWN = "bucket_unknown";
    public static final String KEYS_UNFIT = "keys_unfit";
    public static final String KEYS_KEPT = "keys_kept";
    public static final String NONE_MATCHED = "none_matched";
    public static final String NOTED = "noted";
    public static final String BUCKET_REFUSED = "bucket_refused";

    public static Setback of(BackupFailure failure) {
        return new Setback(failure.code().word(), failure.message());
    }

    public static Setback cancelled(String why) {
        return new Setback(Code.CANCELLED.word(), why);
    }

    public static Setback replicasMissing(int shard) {
        return new Setback(REPLICAS_MISSING, "too few replicas of shard " + shard + " answer");
    }

    public boolean isNone() {
        return code.isEmpty();
    }

    public boolean isCancellation() {
        return isAny(Code.CANCELLED);
    }

    /** Whether the store works, but a backup in it cannot be used. */
    public boolean isDamage() {
        return isAny(Code.FILE_MISSING, Code.FILE_DAMAGED, Code.WRONG_KEY, Code.NEWER_FORMAT);
    }

    /** Whether the store will refuse the work until a person mends it or the settings. */
    public boolean isRefusal() {
        return isAny(Code.STORE_MISCONFIGURED, Code.STORE_DENIED, Code.STORE_MISSING, Code.STORE_FULL);
    }

    private boolean isAny(Code... codes) {
        return Stream.of(codes).map(Code::word).anyMatch(code::equals);
    }

    public static Setback read(WireReader in) {
        return new Setback(in.getText(), in.getText());
    }

    public void write(WireWriter out) {
        out.putText(code).putText(message);
    }
}
