package dev.kvorum.core.backup.job;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Optional;

/**
 * The backup that a job writes, reads or deletes, as the authority's leader has chosen it from the store's listing.
 *
 * @param parent the id of the backup that it builds on; empty if it is full
 */
public record Subject(BackupRef ref, String parent, long sequence) {
    public static final Subject NONE = new Subject(new BackupRef("", ""), "", 0);

    public Optional<BackupRef> parentRef() {
        return parent.isEmpty() ? Optional.empty() : Optional.of(new BackupRef(ref.clusterId(), parent));
    }

    static Subject read(WireReader in) {
        return new Subject(new BackupRef(in.getText(), in.getText()), in.getText(), in.getVar());
    }

    void write(WireWriter out) {
        out.putText(ref.clusterId()).putText(ref.id()).putText(parent).putVar(sequence);
    }
}
