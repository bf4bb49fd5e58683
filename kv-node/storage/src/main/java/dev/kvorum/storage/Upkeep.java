package dev.kvorum.storage;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Committer;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.files.Damage;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.WholeIndexes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * Background work on the files of an open storage: verifies table files one at a time, frees the space of deleted data,
 * and deletes a replaced store. All methods block, and may be called from any thread, also after the storage was
 * closed.
 */
public final class Upkeep {
    /**
     * After a key range is deleted, a manual compaction frees its disk space, unless the range takes at most this many
     * bytes. RocksDB estimates sizes in whole blocks, so even an empty range can seem to be a few blocks large.
     */
    private static final int NEGLIGIBLE_BYTES = 32 << 10;

    private static final Duration MAX_WRITE_WAIT = Duration.ofSeconds(10);

    private final OpenStore open;
    private final Gate gate;
    private final Committer committer;
    private final Garbage garbage;

    /** One of RocksDB's table files. It never changes, but a compaction may delete it at any time. */
    public record Table(Path file, long sizeBytes) {}

    /** May block, to leave the CPU to others. */
    public interface Rest {
        void after(Duration compacted) throws InterruptedIOException;
    }

    Upkeep(OpenStore open, Gate gate, Committer committer, Garbage garbage) {
        this.committer = committer;
        this.garbage = garbage;
        this.open = open;
        this.gate = gate;
    }

    /** The tables of all column families; none once the storage is closed. */
    public List<Table> tables() {
        return gate.getOr(
                List.of(),
                () -> open.store().database().getLiveFilesMetaData().stream()
                        .map(live -> new Table(Path.of(live.path(), live.fileName()), live.size()))
                        .toList());
    }

    /**
     * Reads a table file and verifies its checksums. Damage is returned but not recorded, because recording it with
     * {@link #giveUp} takes the node out of service, and the caller chooses when.
     *
     * @return empty if the table is intact, or no longer in use
     * @throws IOException on an I/O error, which does not prove damage
     */
    public Optional<Damage> verify(Table table) throws IOException {
        Optional<String> flaw;
        try {
            flaw = flaw(table);
        } catch (IOException unread) {
            if (tables().contains(table)) {
                throw unread;
            }
            return Optional.empty();
        }
        return flaw.filter(what -> tables().contains(table))
                .map(what -> new Damage(StoreFiles.ROCKSDB + "/" + table.file().getFileName(), what));
    }

    private static Optional<String> flaw(Table table) throws IOException {
        if (!DurableFiles.exists(table.file())) {
            return Optional.of("missing");
        }
        long sizeBytes = Files.size(table.file());
        if (sizeBytes != table.sizeBytes()) {
            return Optional.of("has " + sizeBytes + " bytes instead of " + table.sizeBytes());
        }
        try {
            read(table.file());
            return Optional.empty();
        } catch (RocksDBException failure) {
            if (RocksErrors.isCorruption(failure)) {
                return Optional.of(RocksErrors.damage(failure).what());
            }
            throw new IOException(failure.getMessage(), failure);
        }
    }

    /**
     * Verifies a table file's checksums. Bypasses the page cache where the file system allows it, because a cached page
     * says nothing about the disk.
     */
    private static void read(Path file) throws RocksDBException {
        try (Options options = new Options()) {
            try {
                read(file, options.setUseDirectReads(true));
            } catch (RocksDBException failure) {
                if (RocksErrors.isCorruption(failure)) {
                    throw failure;
                }
                read(file, options.setUseDirectReads(false));
            }
        }
    }

    private static void read(Path file, Options options) throws RocksDBException {
        try (SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        }
    }

    /** Records damage as if a read had found it. The next open then reports lost data ({@link Recovery.Amnesia}). */
    public void giveUp(Damage damage) {
        gate.runIfOpen(() -> open.damages().meet(damage));
    }

    /** Deletes {@code store.former}, where a replaced store is kept. Returns whether it existed. */
    public boolean deleteFormer() throws IOException {
        return gate.getOr(false, () -> {
            Path former = open.volume().names().former();
            boolean existed = DurableFiles.exists(former);
            DurableFiles.deleteTree(former);
            return existed;
        });
    }

    /** Marks the volume with at least this format number, so that older releases refuse it. Durable on return. */
    public void raiseFormat(int format) throws IOException {
        gate.enterOrThrow();
        try {
            open.volume().raiseFormat(format);
        } finally {
            gate.exit();
        }
    }

    /** About how many bytes these slots take in tables and memtables; 0 once the storage is closed. */
    public long sizeBytes(SlotRange slots) {
        return gate.getOr(0L, () -> open.store().sizeBytes(slots));
    }

    /**
     * Frees the disk space of deleted ranges of slots. Without further writes, RocksDB would keep their logs and tables
     * for ever. Tables that lie within a range go first, because that makes room for compacting the others. A range
     * that no longer takes space is skipped, so a table file with many of these ranges is rewritten only once.
     *
     * @param rest called between two compactions; if it throws, the remaining ranges are not tried
     * @return how many of the ranges needed a compaction
     * @throws IOException if a range has kept its space; the others were still tried
     */
    public int reclaim(List<SlotRange> deleted, Rest rest) throws IOException {
        for (SlotRange slots : deleted) {
            deleteTables(slots);
        }
        if (deleted.stream().anyMatch(slots -> sizeBytes(slots) > 0)) {
            flush();
        }
        int compacted = 0;
        IOException failed = null;
        Duration last = Duration.ZERO;
        for (SlotRange slots : deleted) {
            if (sizeBytes(slots) <= NEGLIGIBLE_BYTES) {
                continue;
            }
            if (last.isPositive()) {
                rest.after(last);
            }
            long begunNs = System.nanoTime();
            try {
                compact(slots);
                compacted++;
            } catch (IOException noRoom) {
                failed = noRoom;
            }
            last = Duration.ofNanos(System.nanoTime() - begunNs);
        }
        if (failed != null) {
            throw failed;
        }
        return compacted;
    }

    /** The same without rests. */
    public int reclaim(List<SlotRange> deleted) throws IOException {
        return reclaim(deleted, compacted -> {});
    }

    private void flush() throws IOException {
        requireWritable();
        whileOpen(() -> open.store().flush());
    }

    private void compact(SlotRange slots) throws IOException {
        requireWritable();
        compact(slots, 0);
    }

    /**
     * Runs one compaction at a time, because the end of one would take the reserve back from the other.
     *
     * @param deletedBytes how much the compaction is known to drop
     */
    private synchronized void compact(SlotRange slots, long deletedBytes) throws IOException {
        whileOpen(() -> {
            try {
                if (open.space().full()) {
                    open.sink().room().lendReserve(deletedBytes);
                }
                open.store().compact(slots);
            } finally {
                open.sink().room().keepReserve();
            }
        });
    }

    /**
     * A manual flush, with which a compaction begins too, can stop all writes until a {@link Reopening}: if its new log
     * finds no space, or if RocksDB is recovering from a lack of space and takes its own flush for a duplicate. Only a
     * write shows whether it has recovered.
     */
    private void requireWritable() throws IOException {
        if (open.space().isExhausted() || open.space().isStalled()) {
            throw new IOException("too little room to flush");
        }
        if (ask(open.store()::hasFailedInBackground)) {
            var nothing = new Change.Together(List.of());
            committer.commitBlocking(nothing, new AwaitedCommit("the write before a flush").within(MAX_WRITE_WAIT));
        }
    }

    private void deleteTables(SlotRange slots) throws IOException {
        if (ask(() -> open.store().hasTablesWithin(slots)) && !open.space().isExhausted()) {
            var change = new Change.FreeSlots(slots.first(), slots.end());
            committer.commitBlocking(change, new AwaitedCommit("the deletion of tables"));
        }
    }

    /** Notes that a write has deleted values of this size. Never blocks. */
    public void onDeleted(long bytes) {
        garbage.add(bytes);
    }

    /** Notes that so many bytes of a deleted bucket are being removed. May be called from any thread. */
    public void onPurged(long bytes) {
        garbage.purged.add(bytes);
    }

    /**
     * Flushes and compacts all objects if enough of them were deleted ({@link Garbage}). For one thread at a time.
     *
     * @throws IOException if it failed; the next call tries again
     */
    public void reclaimDeleted() throws IOException {
        long deletedBytes = garbage.bytes();
        if (ask(this::takeGarbageIfDue)) {
            try {
                flush();
                compact(SlotRange.ALL, deletedBytes);
            } catch (IOException failure) {
                garbage.putBack(deletedBytes);
                throw failure;
            }
        }
    }

    private boolean takeGarbageIfDue() throws RocksDBException, IOException {
        long tableBytes = open.store().tableBytes();
        long writtenBytes = committer.stats().bytes();
        long lackingBytes = open.space().reserveBytes() - open.space().freeBytes();
        boolean isDue = lackingBytes > 0
                ? !open.space().isExhausted() && garbage.takeIfUseful(tableBytes, writtenBytes, lackingBytes)
                : garbage.takeIfDue(tableBytes, writtenBytes);
        return isDue || (!open.space().isExhausted() && garbage.purged.takeIfDue(tableBytes));
    }

    /**
     * Rewrites one of the table files that make look-ups dear ({@link WholeIndexes}).
     *
     * @return false once there is none left
     * @throws IOException if it failed, as when a compaction has taken the file; the next call tries again
     */
    public boolean partitionOneTable() throws IOException {
        return ask(() -> new WholeIndexes(open.store()).rewriteOne());
    }

    private interface Question {
        boolean answer() throws RocksDBException, IOException;
    }

    /** The answer is {@code false} once the storage is closed. */
    private boolean ask(Question question) throws IOException {
        var answer = new AtomicBoolean();
        whileOpen(() -> answer.set(question.answer()));
        return answer.get();
    }

    private interface Work {
        void run() throws RocksDBException, IOException;
    }

    /** The work must not wait for the committer, which may need the gate to be empty. */
    private void whileOpen(Work work) throws IOException {
        if (gate.enter()) {
            try {
                work.run();
            } catch (RocksDBException failure) {
                open.damages().metWhileWriting(failure);
                // RocksDB's Java API has no name for the status of a compaction that found no room.
                boolean isNameless = "Undefined".equals(failure.getMessage());
                throw new IOException(isNameless ? "too little room to compact" : failure.getMessage(), failure);
            } finally {
                gate.exit();
            }
        }
    }
}
