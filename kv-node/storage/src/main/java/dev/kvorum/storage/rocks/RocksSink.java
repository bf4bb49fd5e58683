package dev.kvorum.storage.rocks;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.CommitSink;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.NoSpaceException;
import dev.kvorum.storage.files.DurableFiles;
import dev.kvorum.storage.files.VolumeFiles;
import dev.kvorum.storage.files.Witnesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Writes the committer's batches to RocksDB. Each batch contains a {@link BatchMark} with its number. Afterwards the
 * number also goes to the file {@code commit}, so that the next open notices a truncated log.
 */
public final class RocksSink implements CommitSink, AutoCloseable {

    private static final long STOPPED_NANOS = 1_000_000;

    private final NativeHandles handles = new NativeHandles();
    private final RocksStore store;
    private final VolumeFiles volume;
    private final DamageLog damages;
    private final Witnesses witnesses;
    private final StoredTree tree;
    private final byte[] mark;
    private final BatchBytes batch = new BatchBytes();
    private final Map<Family, Integer> familyIds = new EnumMap<>(Family.class);
    private final WriteOptions synced = handles.own(new WriteOptions()).setSync(true);
    private final WriteOptions unsynced = handles.own(new WriteOptions());
    private volatile CompactionRoom room;
    private volatile long syncedNumber;
    private boolean isSealed;

    public RocksSink(
            RocksStore store, VolumeFiles volume, DamageLog damages, Witnesses witnesses, CompactionRoom room) {
        this.store = store;
        this.volume = volume;
        this.damages = damages;
        this.witnesses = witnesses;
        this.room = room;
        this.tree = StoredTree.open(store, volume.commit().mark().committed(), damages);
        this.mark = BatchMark.template(volume.boot(), volume.identity().volumeId());
        this.syncedNumber = volume.commit().mark().synced();
        for (Family family : Family.values()) {
            familyIds.put(family, store.family(family).getID());
        }
    }

    public StoredTree tree() {
        return tree;
    }

    public CompactionRoom room() {
        return room;
    }

    /** Takes the room of a database that is being reopened. */
    public void use(CompactionRoom next) {
        room = next;
    }

    public Witnesses witnesses() {
        return witnesses;
    }

    @Override
    public void add(Change change) {
        switch (change) {
            case Change.Put(Family family, byte[] key, byte[] value) -> batch.put(id(family), key, value);
            case Change.PutObject(byte[] key, byte[] value, long hashChange) -> {
                batch.put(id(Family.DATA), key, value);
                tree.add(StoredKey.slot(key), hashChange);
                if (Heads.mayHaveOne(value) && store.heads.areUsed()) {
                    putHead(key, Heads.NONE);
                }
            }
            case Change.PutHead(byte[] key, byte[] head, long hashChange) -> {
                putHead(key, head);
                tree.add(StoredKey.slot(key), hashChange);
            }
            case Change.DeleteHead(byte[] key) -> {
                if (store.heads.areUsed()) {
                    store.heads.onChanging(key);
                    batch.delete(id(Family.HEADS), key);
                }
            }
            case Change.DeleteObject(byte[] key, long hashChange) -> {
                batch.delete(id(Family.DATA), key);
                tree.add(StoredKey.slot(key), hashChange);
            }
            case Change.DeleteSlots(int first, int end) -> {
                deleteSlots(first, end);
                tree.reset(first, end);
            }
            case Change.FreeSlots(int first, int end) -> deleteSlots(first, end);
            case Change.AddHashes(int first, long[] hashes) -> tree.add(first, hashes);
            case Change.Deferred deferred -> throw new IllegalArgumentException("only the committer runs " + deferred);
            case Change.Delete(Family family, byte[] key) -> batch.delete(id(family), key);
            case Change.DeleteRange(Family family, byte[] from, byte[] to) -> batch.deleteRange(id(family), from, to);
            case Change.Together(List<Change> changes) -> changes.forEach(this::add);
        }
    }

    private void putHead(byte[] key, byte[] head) {
        store.heads.onChanging(key);
        batch.put(id(Family.HEADS), key, head);
    }

    /**
     * RocksDB never splits a table that holds only range deletions. Such a table can span all slots, and compacting it
     * would need room for all data. So each range also gets the deletion of one key, which no object has.
     */
    private void deleteSlots(int first, int end) {
        batch.deleteRange(id(Family.DATA), StoredKey.firstOf(first), StoredKey.firstOf(end));
        batch.delete(id(Family.DATA), StoredKey.firstOf(first));
        if (store.heads.areUsed()) {
            store.heads.onChangingAll();
            batch.deleteRange(id(Family.HEADS), StoredKey.firstOf(first), StoredKey.firstOf(end));
        }
    }

    private int id(Family family) {
        return Objects.requireNonNull(familyIds.get(family));
    }

    @Override
    public void commit(long number, Durability durability) throws IOException {
        if (!isSealed) {
            witnesses.changes().forEach(this::add);
            add(tree.seal(number));
            BatchMark.number(mark, number);
            batch.put(id(Family.META), RocksStore.commitKey(), mark);
            isSealed = true;
        }
        WriteOptions options = switch (durability) {
            case FSYNC, DEFERRED -> synced;
            case OS -> unsynced;
        };
        try (WriteBatch whole = batch.build()) {
            write(whole, options);
        } catch (RocksDBException failure) {
            if (RocksErrors.isNoSpace(failure) || store.isReadOnly()) {
                // RocksDB refuses all writes until it has flushed its memtables, and then drops the torn log. If the
                // batch is whole in it, a reopening replays it, and writing it again changes nothing.
                throw new NoSpaceException("batch " + number + " found no space: " + failure.getMessage(), failure);
            }
            damages.metWhileWriting(failure);
            throw new IOException("batch " + number + " was not written: " + failure.getMessage(), failure);
        }
        batch.begin();
        isSealed = false;
        tree.onWritten(number);
        store.heads.onWritten();
    }

    /**
     * Waits for a free memtable here instead of in RocksDB. If the flush finds no space, RocksDB's recovery queues
     * behind the waiting write, and neither ever ends. A mere slowdown is left to RocksDB.
     */
    private void write(WriteBatch whole, WriteOptions options) throws RocksDBException {
        while (!writesAtOnce(whole, options)) {
            if (store.slowsWrites()) {
                store.database().write(options.setNoSlowdown(false), whole);
                return;
            }
            LockSupport.parkNanos(this, STOPPED_NANOS);
        }
    }

    private boolean writesAtOnce(WriteBatch whole, WriteOptions options) throws RocksDBException {
        try {
            store.database().write(options.setNoSlowdown(true), whole);
            return true;
        } catch (RocksDBException failure) {
            if (!RocksErrors.isWriteStall(failure)) {
                throw failure;
            }
            return false;
        }
    }

    @Override
    public void reached(long number, Durability durability) {
        switch (durability) {
            case FSYNC, DEFERRED -> {
                volume.commit().reach(number);
                syncedNumber = number;
            }
            case OS -> volume.commit().reachUnsynced(number);
        }
    }

    @Override
    public boolean isEmpty(Change.FreeSlots slots) {
        try {
            return store.isEmpty(new SlotRange(slots.first(), slots.end()));
        } catch (RocksDBException unknown) {
            damages.metWhileWriting(unknown);
            return false;
        }
    }

    @Override
    public void deleteTables(Change.FreeSlots slots) throws IOException {
        try {
            store.deleteTables(new SlotRange(slots.first(), slots.end()));
        } catch (RocksDBException failure) {
            damages.metWhileWriting(failure);
            if (!RocksErrors.isNoSpace(failure)) {
                throw new IOException("the tables of " + slots + " were not deleted: " + failure.getMessage(), failure);
            }
        }
    }

    @Override
    public long tableBytes() {
        try {
            // The file manager's total lacks the files that were ingested since the open.
            return store.tableBytes();
        } catch (RocksDBException unknown) {
            return room.manager().getTotalSize();
        }
    }

    @Override
    public void hasRoom(long freeBytes) {
        room.follow(freeBytes);
        if (freeBytes < DurableFiles.LAST_BYTES) {
            // RocksDB writes each change of its options to a file.
            return;
        }
        try {
            store.resize(room.sizes());
        } catch (RocksDBException failure) {
            // RocksDB did not apply the options for memtable and file sizes. The next check of the free disk space, in
            // 100 ms, tries again. If the disk is at fault, the next write reports that.
            damages.metWhileWriting(failure);
        }
    }

    /**
     * Syncs the writes that were acknowledged without a sync, so that a remount of the file system before the next open
     * loses nothing. Only for an orderly close: after a failed write, a successful sync does not prove that everything
     * is on the disk.
     */
    public void catchUp() {
        if (volume.commit().isAhead()) {
            try {
                store.database().syncWal();
                volume.commit().catchUp();
            } catch (RocksDBException failure) {
                // Syncing the write-ahead log failed, so its last writes stay marked as unsynced, and the next open
                // checks whether they survived. If the cause is corruption, record that too.
                damages.metWhileWriting(failure);
            } catch (UncheckedIOException | InternalError notWritten) {
                // The write-ahead log is synced, but recording that in the memory-mapped file "commit" failed. At
                // worst, after a remount the node fetches writes from other replicas that it has not lost.
            }
        }
    }

    /** Number of the last batch known to be synced. */
    public long syncedNumber() {
        return syncedNumber;
    }

    @Override
    public void close() {
        handles.close();
    }
}
