package dev.kvorum.storage.transfer;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.RocksDBException;

/** Checks the objects of an import, computes the hashes of their slots, and keeps them in memory or in table files. */
final class ImportedObjects implements StreamReader.Receiver {

    /** A smaller file would stay in the last level for ever, because no compaction merges it with its neighbours. */
    private static final int TINY_BYTES = 64 << 10;

    /**
     * A few files in level 0 make a compaction rewrite the next level, however small they are. The memtable collects
     * small imports into large files.
     */
    private static final int SMALL_BYTES = 4 << 20;

    private final SlotRange slots;
    private final TableFiles files;
    private final LevelZero levelZero;
    private final long[] hashes;
    private final List<Change.Put> held = new ArrayList<>();
    private byte[] lastKey = {};

    /** Up to which size the import is better written as one ordinary batch. */
    private int batchMostBytes = TINY_BYTES;

    private long keys;
    private long bytes;

    ImportedObjects(SlotRange slots, TableFiles files, LevelZero levelZero) {
        this.slots = slots;
        this.files = files;
        this.levelZero = levelZero;
        this.hashes = new long[slots.size()];
    }

    long keys() {
        return keys;
    }

    long bytes() {
        return bytes;
    }

    /** The part of the import that goes into a batch: the hashes, and the objects if they are in no file. */
    Change change() {
        List<Change> changes = new ArrayList<>(held);
        changes.add(new Change.AddHashes(slots.first(), hashes));
        return new Change.Together(changes);
    }

    @Override
    public void receive(byte[] stored, byte[] object) throws IOException, RocksDBException {
        add(stored, new Key(StoredKey.bucket(stored), StoredKey.key(stored)), KvObject.decode(object));
    }

    void add(byte[] stored, Key key, KvObject decoded) throws IOException, RocksDBException {
        check(stored, key);
        byte[] object = decoded.encode();
        hashes[key.slot() - slots.first()] ^= HashTree.hashOf(key, decoded);
        if (keys == 0 && levelZero.wouldGet(slots)) {
            batchMostBytes = SMALL_BYTES;
            files.keepFew();
        }
        lastKey = stored;
        keys++;
        bytes += stored.length + object.length;
        if (bytes <= batchMostBytes) {
            held.add(new Change.Put(Family.DATA, stored, object));
        } else {
            writeHeld();
            files.put(stored, object);
        }
    }

    private void check(byte[] stored, Key key) {
        if (key.slot() != StoredKey.slot(stored)) {
            throw new MalformedException("a key of slot " + key.slot() + " is stored under " + StoredKey.slot(stored));
        }
        if (!slots.contains(key.slot())) {
            throw new MalformedException("a key of slot " + key.slot() + " is outside " + slots);
        }
        if (Arrays.compareUnsigned(lastKey, stored) >= 0) {
            throw new MalformedException("a key of slot " + key.slot() + " is out of order");
        }
    }

    private void writeHeld() throws IOException, RocksDBException {
        if (!held.isEmpty()) {
            for (Change.Put put : held) {
                files.put(put.key(), put.value());
            }
            held.clear();
        }
    }
}
