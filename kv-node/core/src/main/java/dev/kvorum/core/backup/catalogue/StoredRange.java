package dev.kvorum.core.backup.catalogue;

import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What one source has uploaded for one range of slots.
 *
 * @param attempt a random number in the names of the files, so that two sources never overwrite each other
 * @param keyId names the key that encrypts the files; empty if none does
 * @param files the hash list, then the pieces in order; none if nothing has changed since what it builds on
 * @param earlier the attempts of the same backup on which this one builds as on the parent, oldest first. Their own
 *     lists of earlier attempts are empty
 * @param horizonMs in a base of the change log, the range has each key that has died since this time; otherwise 0
 */
public record StoredRange(
        SlotRange slots,
        long attempt,
        Contents contents,
        String keyId,
        List<StoredFile> files,
        List<StoredRange> earlier,
        long horizonMs) {

    public StoredRange {
        files = List.copyOf(files);
        earlier = List.copyOf(earlier);
        Checks.requireRange("keys", contents.keys(), 0, 1L << 40);
        Checks.requireRange("bytes", contents.bytes(), 0, Long.MAX_VALUE);
    }

    public StoredRange(SlotRange slots, long attempt, Contents contents, String keyId, List<StoredFile> files) {
        this(slots, attempt, contents, keyId, files, List.of(), 0);
    }

    public static StoredRange read(WireReader in) {
        return new StoredRange(
                SlotRange.read(in),
                in.getLong(),
                new Contents(in.getVar(), in.getLong(), in.getVar(), in.getLong()),
                in.getText(),
                in.getList(StoredFile.SHA_BYTES, StoredFile::read),
                in.getList(Long.BYTES, StoredRange::read),
                in.getVar());
    }

    public void write(WireWriter out) {
        slots.write(out);
        out.putLong(attempt).putVar(contents.keys()).putLong(contents.hash()).putVar(contents.bytes());
        out.putLong(contents.highestHlc()).putText(keyId).putList(files, file -> file.write(out));
        out.putList(earlier, range -> range.write(out)).putVar(horizonMs);
    }

    public StoredRange withEarlier(List<StoredRange> attempts) {
        return new StoredRange(slots, attempt, contents, keyId, files, attempts, horizonMs);
    }

    public StoredRange withHorizon(long ms) {
        return new StoredRange(slots, attempt, contents, keyId, files, earlier, ms);
    }

    /** The earlier attempts and then this one, each on its own. Those without files are left out. */
    public List<StoredRange> attempts() {
        return files.isEmpty()
                ? earlier
                : Stream.concat(earlier.stream(), Stream.of(withEarlier(List.of())))
                        .toList();
    }

    /** The name of the file at this place of {@link #files}. */
    public String fileName(int place) {
        return stem(slots, attempt) + (place == 0 ? "hashes" : (place - 1) + ".sst");
    }

    /** How the names of an attempt's files begin. */
    public static String stem(SlotRange slots, long attempt) {
        return stem(slots) + String.format(Locale.ROOT, "%016x.", attempt);
    }

    /** How the names of all files of a range begin. */
    public static String stem(SlotRange slots) {
        return String.format(Locale.ROOT, "%04d-%04d.", slots.first(), slots.end() - 1);
    }

    /** Includes the earlier attempts. */
    public long storedBytes() {
        return files.stream().mapToLong(StoredFile::sizeBytes).sum()
                + earlier.stream().mapToLong(StoredRange::storedBytes).sum();
    }
}
