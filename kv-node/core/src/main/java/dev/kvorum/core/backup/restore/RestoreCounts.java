package dev.kvorum.core.backup.restore;

import dev.kvorum.core.backup.job.Findings;
import dev.kvorum.core.backup.job.Findings.Kind;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Hlc;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * What a restore into a running cluster has done with the keys of some slots.
 *
 * @param kept keys that had a value, and were left alone
 */
public record RestoreCounts(long written, long kept, Findings findings) {
    public static final RestoreCounts NONE = new RestoreCounts(0, 0, Findings.NONE);
    public static final RestoreCounts EXPIRED = of(Findings.one(Kind.EXPIRED));
    public static final RestoreCounts FLATTENED = of(Findings.one(Kind.FLATTENED));
    static final RestoreCounts WRITTEN = new RestoreCounts(1, 0, Findings.NONE);
    private static final RestoreCounts KEPT_EQUAL = new RestoreCounts(0, 1, Findings.NONE);

    private static final int SHOWN_CHARACTERS = 40;

    static RestoreCounts of(Findings findings) {
        return new RestoreCounts(0, 0, findings);
    }

    public static RestoreCounts ofUnfit(Key key, String why) {
        return of(Findings.one(Kind.UNFIT, quoted(key) + " (" + why + ")"));
    }

    /**
     * Counts a key that has the backup's value. If it has got that since the restore began, a write or a whole range
     * was repeated, and the key did not exist before.
     */
    static RestoreCounts ofEqual(long revision, long beganMs) {
        return Hlc.millis(revision) > beganMs ? WRITTEN : KEPT_EQUAL;
    }

    static RestoreCounts ofDifferent(Key key) {
        return new RestoreCounts(0, 1, Findings.one(Kind.DIFFERENT, quoted(key)));
    }

    static RestoreCounts ofSkippedLibrary(String name, String why) {
        String shown = quoted(name.getBytes(StandardCharsets.ISO_8859_1));
        return of(Findings.one(Kind.LIBRARY_SKIPPED, shown + " (" + why + ")"));
    }

    /** Counts the last reply to the write of a key, without comparing values. */
    static RestoreCounts of(Key key, ClientReply reply) {
        if (reply instanceof ClientReply.Failed failed) {
            return ofUnfit(key, failed.code().word());
        }
        return reply instanceof ClientReply.ConditionFailed ? ofDifferent(key) : WRITTEN;
    }

    private static String quoted(Key key) {
        return quoted(key.bytes()) + (key.database() == 0 ? "" : " in database " + key.database());
    }

    /** Escapes as in a URL whatever could end the name, or mean something to a terminal or between shell quotes. */
    private static String quoted(byte[] name) {
        var shown = new StringBuilder();
        int at = 0;
        for (; at < name.length && shown.length() < SHOWN_CHARACTERS; at++) {
            byte each = name[at];
            boolean isPlain = each > ' ' && each <= '~' && "%'\"\\;".indexOf(each) < 0;
            shown.append(
                    isPlain ? Character.toString(each) : "%" + HexFormat.of().toHexDigits(each));
        }
        return "'" + shown + (at < name.length ? "'..." : "'");
    }

    /** The keys that the bucket cannot store. */
    public Findings.Finding unfit() {
        return findings.of(Kind.UNFIT);
    }

    public RestoreCounts plus(RestoreCounts more) {
        return new RestoreCounts(written + more.written, kept + more.kept, findings.plus(more.findings));
    }
}
