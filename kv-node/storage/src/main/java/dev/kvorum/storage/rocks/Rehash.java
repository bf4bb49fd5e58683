package dev.kvorum.storage.rocks;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.commit.Family;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;

/**
 * Recomputes some leaves of the hash tree that replicas compare, from a RocksDB snapshot of their objects. It then XORs
 * into each leaf the error that the leaf had at the time of the snapshot. Writes may go on meanwhile: they XOR their
 * own changes into the leaves, which leaves the error the same.
 */
public final class Rehash implements RocksStore.Visitor {

    private final SlotRange slots;
    private final long[] hashes;
    private StoredTree.@Nullable Moment begun;
    private long readBytes;
    private boolean hasCorrected;
    private byte @Nullable [] damagedKey;

    public Rehash(SlotRange slots) {
        this.slots = slots;
        this.hashes = new long[slots.size()];
    }

    public long readBytes() {
        return readBytes;
    }

    public boolean hasCorrected() {
        return hasCorrected;
    }

    /** The stored key of an object that does not match its checksum. If there is one, no hash was corrected. */
    public byte @Nullable [] damagedKey() {
        return damagedKey;
    }

    /** Takes the snapshot. The caller holds {@link StoredTree#ingesting}, and must call {@link #run} next. */
    public void begin(RocksStore store, StoredTree tree) {
        begun = tree.moment(store.database(), slots);
    }

    public void run(RocksStore store, StoredTree tree) throws RocksDBException {
        StoredTree.Moment moment = Objects.requireNonNull(begun);
        try (ReadOptions then = new ReadOptions()) {
            then.setSnapshot(moment.snapshot());
            byte[] mark = store.database().get(store.family(Family.META), then, RocksStore.commitKey());
            long batch = mark == null ? 0 : BatchMark.read(mark).orElseThrow().number();
            store.each(Family.DATA, StoredKey.firstOf(slots.first()), StoredKey.firstOf(slots.end()), then, this);
            if (damagedKey == null) {
                correct(tree, batch == moment.lastBatch() ? moment.before() : moment.after());
            }
        } finally {
            store.database().releaseSnapshot(moment.snapshot());
        }
    }

    @Override
    public boolean visit(Cursor at) throws RocksDBException {
        byte[] stored = at.key();
        byte[] value = at.value();
        if (!KvObject.isIntact(value)) {
            damagedKey = stored;
            return false;
        }
        Key key = new Key(StoredKey.bucket(stored), StoredKey.key(stored));
        hashes[StoredKey.slot(stored) - slots.first()] ^= HashTree.hashOf(key, KvObject.decode(value));
        readBytes += stored.length + value.length;
        return true;
    }

    private void correct(StoredTree tree, List<Long> kept) {
        for (int i = 0; i < hashes.length; i++) {
            long error = hashes[i] ^ kept.get(i);
            if (error != 0) {
                tree.correct(slots.first() + i, error);
                hasCorrected = true;
            }
        }
    }
}
