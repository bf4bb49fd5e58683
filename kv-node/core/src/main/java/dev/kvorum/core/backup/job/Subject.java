package dev.kvorum.core.backup.job;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.PointRef;
import dev.kvorum.core.backup.catalogue.RestoreSource;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The backup that a job writes, reads or deletes, as the authority's leader has chosen it from the store's listing.
 *
 * @param parent the id of the backup that it builds on; empty if it is full
 * @param point up to which a restore or rehearsal replays the change log; null if it reads the backup alone
 */
public record Subject(
        BackupRef ref,
        String parent,
        long sequence,
        @Nullable PointRef point) {

    /** From feature level 22 on, this may precede the stored form. No cluster's id has a space. */
    private static final String WITH_POINT = " ";

    public static final Subject NONE = new Subject(new BackupRef("", ""), "", 0);

    public Subject(BackupRef ref, String parent, long sequence) {
        this(ref, parent, sequence, null);
    }

    public RestoreSource source() {
        return new RestoreSource(ref, point);
    }

    public Optional<BackupRef> parentRef() {
        return parent.isEmpty() ? Optional.empty() : Optional.of(new BackupRef(ref.clusterId(), parent));
    }

    static Subject read(WireReader in) {
        String first = in.getText();
        PointRef point = first.equals(WITH_POINT) ? new PointRef(in.getVar(), in.getVar()) : null;
        var ref = new BackupRef(point == null ? first : in.getText(), in.getText());
        return new Subject(ref, in.getText(), in.getVar(), point);
    }

    void write(WireWriter out) {
        if (point != null) {
            out.putText(WITH_POINT).putVar(point.sequence()).putVar(point.timeMs());
        }
        out.putText(ref.clusterId()).putText(ref.id()).putText(parent).putVar(sequence);
    }
}
