package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.Locale;

/**
 * What one source has uploaded for one range of slots.
 *
 * @param attempt a random number in the names of the files, so that two sources never overwrite each other
 * @param keyId names the key that encrypts the files; empty if none does
 * @param files the hash list, then the pieces in order; none if nothing has changed since the parent
 */
public record StoredRange(SlotRange slots, long attempt, Contents contents, String keyId, List<StoredFile> files) {

    public StoredRange {
        files = List.copyOf(files);
        Checks.requireRange("keys", contents.keys(), 0, 1L << 40);
        Checks.requireRange("bytes", contents.bytes(), 0, Long.MAX_VALUE);
    }

    public static StoredRange read(WireReader in) {
        return new StoredRange(
                SlotRange.read(in),
                in.getLong(),
                new Contents(in.getVar(), in.getLong(), in.getVar(), in.getLong()),
                in.getText(),
                Bootstrap.readList(in, StoredFile.SHA_BYTES, StoredFile::read));
    }

    public void write(WireWriter out) {
        slots.write(out);
        out.putLong(attempt).putVar(contents.keys()).putLong(contents.hash()).putVar(contents.bytes());
        out.putLong(contents.highestHlc()).putText(keyId).putVar(files.size());
        files.forEach(file -> file.write(out));
    }

    /** The name of the file at this place of {@link #files}. */
    public String fileName(int place) {
        return stem(slots, attempt) + (place == 0 ? "hashes" : (place - 1) + ".sst");
    }

    /** How the names of an attempt's files begin. */
    public static String stem(SlotRange slots, long attempt) {
        return String.format(Locale.ROOT, "%04d-%04d.%016x.", slots.first(), slots.end() - 1, attempt);
    }

    public long storedBytes() {
        return files.stream().mapToLong(StoredFile::sizeBytes).sum();
    }
}
