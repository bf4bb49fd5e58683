package dev.kvorum.storage.recovery;

import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.LogScan;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.rocks.RocksStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The number and the synced size of RocksDB's manifest after the last ingestion. Only the manifest knows of ingested
 * files, and RocksDB opens one that ends too early without a complaint. A manifest with a higher number is safe,
 * because it begins with a list of all files, without which it does not open.
 */
public record ManifestMark(long number, long sizeBytes) {

    private static final String MANIFEST = "MANIFEST-";

    /** Where the manifest of an open database ends now. */
    public static ManifestMark of(RocksStore store) throws RocksDBException {
        RocksDB.LiveFiles live = store.database().getLiveFiles(false);
        String name = live.files.stream()
                .filter(file -> file.contains(MANIFEST))
                .findFirst()
                .orElseThrow();
        return new ManifestMark(number(name), live.manifestFileSize);
    }

    /** The mark that the store holds; empty if it has never ingested a file. */
    static Optional<ManifestMark> read(RocksStore store) throws RocksDBException {
        return Optional.ofNullable(store.get(Family.META, RocksStore.manifestKey()))
                .map(ByteBuffer::wrap)
                .map(in -> new ManifestMark(in.getLong(), in.getLong()));
    }

    private static long number(String name) {
        return Long.parseLong(name.substring(name.indexOf(MANIFEST) + MANIFEST.length()));
    }

    /** The change that stores this mark. */
    public Change change() {
        ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES).putLong(number).putLong(sizeBytes);
        return new Change.Put(Family.META, RocksStore.manifestKey(), out.array());
    }

    /** Checks that the manifest in use is intact up to this mark. RocksDB must have opened it before. */
    Optional<Damage> flaw(StoreFiles files) throws IOException {
        Path current = files.rocksdb().resolve("CURRENT");
        String name = Files.readString(current).strip();
        if (number(name) > number) {
            return Optional.empty();
        }
        if (number(name) < number) {
            String what = "names %s, but files were ingested under manifest %d".formatted(name, number);
            return Optional.of(new Damage(files.name(current), what));
        }
        Path manifest = files.rocksdb().resolve(name);
        long intactBytes = LogScan.firstDamage(manifest).orElse(Files.size(manifest));
        String what = "is intact for %d bytes, but had %d when files were ingested".formatted(intactBytes, sizeBytes);
        return intactBytes < sizeBytes ? Optional.of(new Damage(files.name(manifest), what)) : Optional.empty();
    }
}
