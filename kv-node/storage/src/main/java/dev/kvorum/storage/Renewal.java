package dev.kvorum.storage;

import dev.kvorum.storage.Arrival.FormerVolume;
import dev.kvorum.storage.files.CommitFile;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.Identity;
import dev.kvorum.storage.files.Starts;
import dev.kvorum.storage.files.StartsFile;
import java.io.IOException;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * Replaces a store that has lost or damaged data by an empty one, and moves it aside. The new store is complete before
 * the old one moves. After a crash before {@code SET_ASIDE} the old store is still there, and the next open checks it
 * again. After a later crash the next open moves the new store into place.
 */
final class Renewal {

    private final StoreFiles files;
    private final StoreMaking making;
    private final Passage passage;

    Renewal(StoreFiles files, StoreMaking making, Passage passage) {
        this.files = files;
        this.making = making;
        this.passage = passage;
    }

    /** Completes a replacement that a crash interrupted. Must run before anything else looks at the directory. */
    static void resume(StoreFiles files) throws IOException {
        if (DurableFiles.exists(files.successor())) {
            if (DurableFiles.exists(files.store())) {
                DurableFiles.deleteTree(files.successor());
            } else {
                DurableFiles.move(files.successor(), files.store());
            }
        }
    }

    /** @param told the owner of the present store, if it is known */
    void renew(String name, Optional<Identity> told) throws IOException, RocksDBException {
        Optional<FormerVolume> former = countStart(told);
        passage.passed(Passage.Step.FORMER_START_COUNTED);
        Identity identity =
                told.map(owner -> Identity.mint(name, owner.nodeId())).orElseGet(() -> Identity.mint(name));
        replaceBy(making.make(identity, Optional.of(ArrivalRecord.anew(former))));
    }

    void replaceBy(StoreFiles made) throws IOException {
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
     * Counts one more start of the former volume. Other nodes were told of lower numbers only, so only a node that had
     * the volume, or a copy of it, can know this one. The number is written to the volume's own file. If that file is
     * damaged, the number is one more than the last start in the commit file, which is written before any other node is
     * told of a start.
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
