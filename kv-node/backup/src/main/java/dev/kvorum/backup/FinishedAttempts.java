package dev.kvorum.backup;

import dev.kvorum.core.backup.catalogue.BackupRef;
import dev.kvorum.core.backup.catalogue.StoredRange;
import dev.kvorum.core.ring.SlotRange;
import java.util.Collection;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The attempts of a running backup that had a note when the store was listed. A later attempt may build on any of them,
 * because a note is written last, and no file is deleted until the backup has its manifest or fails. For any thread.
 */
public final class FinishedAttempts {

    private final Carrier carrier;
    private final BackupRef backup;
    private final NavigableSet<String> notes = new TreeSet<>();

    FinishedAttempts(Carrier carrier, BackupRef backup, Collection<String> files) {
        this.carrier = carrier;
        this.backup = backup;
        files.stream().filter(name -> name.endsWith(".json")).forEach(notes::add);
    }

    /** Reads the range's notes, and returns the attempt that has uploaded the most under the current key. */
    public Optional<StoredRange> furthest(SlotRange slots) {
        String stem = backup.file(StoredRange.stem(slots));
        return notes.subSet(stem, stem + Character.MAX_VALUE).stream()
                .flatMap(name -> read(name).stream())
                .filter(range -> range.keyId().equals(carrier.keyId))
                .max(Comparator.comparingLong(StoredRange::storedBytes));
    }

    private Optional<StoredRange> read(String note) {
        return carrier.store.get(note).map(file -> SealedJson.read(note, file, ManifestJson::readRange));
    }
}
