package dev.kvorum.storage.transfer;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;

/**
 * Begins the exports and imports of a storage. All methods block, and may be called from any thread, also after the
 * storage was closed. The storage's close waits for the steps under way, and then closes each export and import.
 */
public final class Transfers {

    private final StoreParts parts;
    private final Gate gate;
    private final LevelZero levelZero;
    private final Compressing compressing = new Compressing();
    private final Set<SlotExport> exports = ConcurrentHashMap.newKeySet();
    private final Set<SlotImport> imports = ConcurrentHashMap.newKeySet();
    private final AtomicLong lastImport = new AtomicLong();

    public Transfers(StoreParts parts, Gate gate) {
        this.parts = parts;
        this.gate = gate;
        this.levelZero = new LevelZero(parts.store(), gate);
    }

    /** Begins to read the objects that the slots hold now. That includes every write that was answered. */
    public SlotExport export(SlotRange slots) {
        SlotExport export = new SlotExport(parts, exports::remove);
        boolean isOpen = gate.runIfOpen(() -> {
            exports.add(export);
            export.begin(slots);
        });
        if (!isOpen) {
            export.close();
        }
        return export;
    }

    /** Begins an import into these slots. */
    public SlotImport begin(SlotRange slots) {
        TableFiles files = new TableFiles(parts.store(), gate, compressing, newDirectory());
        SlotImport begun = new SlotImport(parts, levelZero, slots, files, imports::remove);
        if (!gate.runIfOpen(() -> imports.add(begun))) {
            begun.close();
        }
        return begun;
    }

    /** Room for the files of a backup. The caller closes it. */
    public Scratch scratch() {
        return new Scratch(newDirectory(), parts.space());
    }

    /** The size of the volume that has that room. Does not block. */
    public long volumeBytes() {
        return parts.space().volumeBytes();
    }

    private Path newDirectory() {
        return parts.volume().names().imports().resolve(Long.toString(lastImport.incrementAndGet()));
    }

    /** Whether an import into these slots would be accepted now, because they are known to hold no object. */
    public boolean isEmpty(SlotRange slots) {
        return gate.getOr(false, () -> parts.isEmpty(slots));
    }

    /**
     * Clears up after the imports that a crash has cut off. The open calls this before anybody else uses the storage.
     *
     * @param rehash corrects the hashes of these slots; false if their objects could not be read
     */
    public void recover(Predicate<SlotRange> rehash) throws IOException, RocksDBException {
        DurableFiles.deleteTree(parts.volume().names().imports());
        Optional<SlotRange> arriving = Ingestion.arriving(parts.store());
        if (arriving.isPresent() && rehash.test(arriving.get())) {
            parts.committer().commitBlocking(settled(), new AwaitedCommit("the hashes of " + arriving.get()));
        }
    }

    private Change settled() throws IOException, RocksDBException {
        gate.enterOrThrow();
        try {
            return Ingestion.settled(parts.store());
        } finally {
            gate.exit();
        }
    }

    /** Ends the exports, whose iterators must not outlive the database. The gate must be paused or closed. */
    public void closeExports() {
        exports.forEach(SlotExport::close);
    }

    /** For the storage's close, after it has closed the gate. */
    public void closeAll() {
        closeExports();
        imports.forEach(SlotImport::close);
    }
}
