package dev.kvorum.storage.recovery;

import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.files.CommitFile;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.Identity;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.Starts;
import dev.kvorum.storage.files.StartsFile;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.recovery.Arrival.FormerVolume;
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
 *
 * <p>A store that has lost or damaged data is moved aside, and an empty one is put in its place. The new store is fully
 * created before the old one moves. After a crash before that move, the old store is still there, and the next open
 * checks it again. After a later crash the next open moves the new store into place.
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

    /**
     * Cleans up after a crash during the replacement of a store. If the old store was moved aside already, moves the
     * new one into place; otherwise deletes the new one. Must run before the directory is inspected.
     */
    public void resume() throws IOException {
        if (DurableFiles.exists(files.successor())) {
            if (DurableFiles.exists(files.store())) {
                DurableFiles.deleteTree(files.successor());
            } else {
                DurableFiles.move(files.successor(), files.store());
            }
        }
    }

    /**
     * Replaces the damaged store by an empty one with a new volume id.
     *
     * @param told the identity in the damaged store's files, if it is known; the new store keeps its node id
     */
    public void renew(String name, Optional<Identity> told) throws IOException, RocksDBException {
        Optional<FormerVolume> former = countStart(told);
        passage.passed(Passage.Step.FORMER_START_COUNTED);
        Identity identity =
                told.map(owner -> Identity.mint(name, owner.nodeId())).orElseGet(() -> Identity.mint(name));
        replaceBy(make(identity, Optional.of(ArrivalRecord.anew(former))));
    }

    public void replaceBy(StoreFiles made) throws IOException {
        DurableFiles.move(made.store(), files.successor());
        passage.passed(Passage.Step.SUCCESSOR_READY);
        DurableFiles.deleteTree(files.former());
        passage.passed(Passage.Step.EARLIER_EVIDENCE_DELETED);
        DurableFiles.move(files.store(), files.former());
        passage.passed(Passage.Step.SET_ASIDE);
        DurableFiles.move(files.successor(), files.store());
        passage.passed(Passage.Step.STORE_IN_PLACE);
    }

    /**
     * Raises the count of starts in a damaged store that an empty one is about to replace, and returns the damaged
     * store's id with the new count. The cluster would accept a count above all that it has seen as proof that the
     * replacement is genuine. The server does not send it, because anybody with a copy of the old files could do the
     * same.
     *
     * <p>If the file {@code starts} is damaged, it stays as it is, and the result is one more than the count in the
     * file {@code commit}. That file is updated before any other node is told of a start.
     */
    private Optional<FormerVolume> countStart(Optional<Identity> told) throws IOException {
        if (told.isEmpty()) {
            return Optional.empty();
        }
        String volumeId = told.get().volumeId();
        Optional<Starts> counted = StartsFile.read(files.starts()).filter(starts -> isOf(volumeId, starts.owner()));
        Optional<Long> marked = CommitFile.read(files.commit())
                .filter(content -> isOf(volumeId, content.owner()))
                .map(content -> content.mark().boot());
        if (counted.isEmpty()) {
            return marked.map(boot -> new FormerVolume(volumeId, boot + 1));
        }
        Starts next = counted.get().after(Math.max(counted.get().boot(), marked.orElse(0L)));
        StartsFile.write(files.starts(), next);
        return Optional.of(new FormerVolume(volumeId, next.boot()));
    }

    private static boolean isOf(String volumeId, Identity owner) {
        return owner.volumeId().equals(volumeId);
    }
}
