package dev.kvorum.storage.recovery;

import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.files.CommitFile;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.Identity;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.Starts;
import dev.kvorum.storage.files.StartsFile;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.rocks.FileSizes;
import dev.kvorum.storage.rocks.LogReplay;
import dev.kvorum.storage.rocks.RocksOptions;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.StorageConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * Creates an empty store under a temporary name. The caller renames it when it is complete and synced, so a crash never
 * leaves half a store under its final name.
 */
public final class StoreMaking {

    private final StorageConfig config;
    private final StoreFiles files;
    private final Passage passage;

    public StoreMaking(StorageConfig config, StoreFiles files, Passage passage) {
        this.config = config;
        this.files = files;
        this.passage = passage;
    }

    /**
     * Creates the store in the temporary directory {@link StoreFiles#unfinished}.
     *
     * @param arrival the encoded record that names the damaged store which the new one replaces; empty if it replaces
     *     none
     */
    public StoreFiles make(Identity identity, Optional<byte[]> arrival) throws IOException, RocksDBException {
        DurableFiles.deleteTree(files.unfinished());
        StoreFiles made = files.inUnfinished();
        Files.createDirectories(made.store());
        RocksOptions options = new RocksOptions(config.memory(), LogReplay.VERIFIED, FileSizes.LARGEST);
        try (RocksStore store = RocksStore.create(made.rocksdb(), options)) {
            if (arrival.isPresent()) {
                store.putDurably(Family.META, RocksStore.arrivalKey(), arrival.get());
            }
            byte[] volume = identity.volumeId().getBytes(StandardCharsets.US_ASCII);
            store.putDurably(Family.META, RocksStore.volumeKey(), volume);
        }
        DurableFiles.syncDirectory(made.rocksdb());
        passage.passed(Passage.Step.DATABASE_MADE);
        CommitFile.create(made.commit(), identity, config.pageCache().of(made.store()));
        StartsFile.write(made.starts(), Starts.none(identity));
        IdentityFile.write(made.identity(), identity);
        passage.passed(Passage.Step.FILES_MADE);
        return made;
    }
}
