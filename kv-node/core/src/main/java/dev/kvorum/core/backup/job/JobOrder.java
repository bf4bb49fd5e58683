package dev.kvorum.core.backup.job;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.Catalogue;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What somebody has asked for.
 *
 * @param name the same kind and name again ask for the same job
 * @param backup the id of the backup to read or delete, or {@code latest}; empty for a backup
 * @param beforeMs {@code latest} means only backups that began before this time of day
 * @param selection null unless it is a restore
 * @param atMs a restore takes the change log's last point up to this time; {@link #ANY_TIME} asks for the newest
 */
public record JobOrder(
        Kind kind,
        String name,
        boolean full,
        String backup,
        long beforeMs,
        @Nullable Selection selection,
        OptionalLong atMs) {
    public static final long ANY_TIME = Long.MAX_VALUE;

    private static final int FULL = 1;

    /** Only from feature level 22 on. */
    private static final int WITH_TIME = 2;

    private static final int OVERWRITES = 1;

    /** Only from feature level 23 on. */
    private static final int WITH_DATABASE = 2;

    /** Stored by ordinal. */
    public enum Kind {
        BACKUP,
        REHEARSAL,
        RESTORE,
        DELETION;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Which keys a restore takes from the backup, and into which bucket it writes them.
     *
     * @param database empty for all of them
     */
    public record Selection(String bucket, OptionalInt database, String prefix, String into, boolean overwrites) {
        public Selection {
            database.ifPresent(number -> Checks.requireRange("database", number, 0, BucketSettings.DATABASES - 1));
        }

        public Selection(String bucket, String prefix, String into, boolean overwrites) {
            this(bucket, OptionalInt.empty(), prefix, into, overwrites);
        }

        static Selection read(WireReader in) {
            String bucket = in.getText();
            String prefix = in.getText();
            String into = in.getText();
            int flags = in.getByte();
            OptionalInt database = (flags & WITH_DATABASE) == 0 ? OptionalInt.empty() : OptionalInt.of(in.getByte());
            return new Selection(bucket, database, prefix, into, (flags & OVERWRITES) != 0);
        }

        void write(WireWriter out) {
            out.putText(bucket).putText(prefix).putText(into);
            out.putByte((overwrites ? OVERWRITES : 0) | (database.isPresent() ? WITH_DATABASE : 0));
            database.ifPresent(out::putByte);
        }
    }

    public JobOrder {
        Checks.require(name.matches("[A-Za-z0-9._:/-]{1,320}"), "name", name, "use 1 to 320 letters, digits and ._:/-");
        boolean isLatest = backup.equals(Catalogue.LATEST) && kind != Kind.DELETION;
        Checks.require(
                kind == Kind.BACKUP || isLatest || BackupRef.isId(backup),
                "backup",
                backup,
                "use an id like 20270105T090000Z-3f9a");
        Checks.require(isLatest || beforeMs == ANY_TIME, "backup", backup, "use either an id or before");
        Checks.require(
                atMs.isEmpty() || (isLatest && beforeMs == ANY_TIME),
                "backup",
                backup,
                "use only one of an id, before and at");
    }

    public JobOrder(Kind kind, String name, boolean full, String backup, long beforeMs, @Nullable Selection selection) {
        this(kind, name, full, backup, beforeMs, selection, OptionalLong.empty());
    }

    /** What all nodes must know before they get this order. */
    public Feature neededFeature() {
        if (selection != null && selection.database().isPresent()) {
            return Feature.UNDO;
        }
        return atMs.isPresent() ? Feature.CHANGE_LOG : Feature.BACKUPS;
    }

    /** A backup that is incremental if it can be. */
    public static JobOrder backup(String name) {
        return of(Kind.BACKUP, name, "");
    }

    public static JobOrder fullBackup(String name) {
        return new JobOrder(Kind.BACKUP, name, true, "", ANY_TIME, null);
    }

    /** A rehearsal or deletion. */
    public static JobOrder of(Kind kind, String name, String backup) {
        return new JobOrder(kind, name, false, backup, ANY_TIME, null);
    }

    static JobOrder read(WireReader in) {
        Kind kind = in.getEnum(Kind.values());
        String name = in.getText();
        int flags = in.getByte();
        return new JobOrder(
                kind,
                name,
                (flags & FULL) != 0,
                in.getText(),
                in.getLong(),
                kind == Kind.RESTORE ? Selection.read(in) : null,
                (flags & WITH_TIME) == 0 ? OptionalLong.empty() : OptionalLong.of(in.getLong()));
    }

    void write(WireWriter out) {
        out.putEnum(kind).putText(name).putByte((full ? FULL : 0) | (atMs.isPresent() ? WITH_TIME : 0));
        out.putText(backup).putLong(beforeMs);
        if (selection != null) {
            selection.write(out);
        }
        atMs.ifPresent(out::putLong);
    }
}
