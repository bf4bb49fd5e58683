package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.StoredFile;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.ring.SlotRange;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A piece or hash list that a manifest names, with its name below the store's prefix. */
record ListedFile(String name, String keyId, StoredFile stored) {

    /** The hash list, then the pieces. */
    static List<ListedFile> of(BackupRef backup, StoredRange range) {
        return IntStream.range(0, range.files().size())
                .mapToObj(place -> new ListedFile(
                        backup.file(range.fileName(place)),
                        range.keyId(),
                        range.files().get(place)))
                .toList();
    }

    /** Throws {@link BackupFailure} unless a listing has shown the file with this size, which is the right one. */
    void requireSize(@Nullable Long listed) {
        if (listed == null) {
            throw BackupFailure.missing(name);
        } else if (listed != stored.sizeBytes()) {
            throw BackupFailure.damaged(name, "it has " + listed + " bytes instead of " + stored.sizeBytes());
        }
    }

    boolean isHashList() {
        return name.endsWith(".hashes");
    }

    boolean touches(SlotRange slots) {
        return stored.slots().overlaps(slots);
    }
}
