package dev.kvorum.storage;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.commit.Gate;
import dev.kvorum.storage.rocks.DamageLog;
import dev.kvorum.storage.rocks.Rehash;
import dev.kvorum.storage.rocks.RocksErrors;
import dev.kvorum.storage.rocks.RocksStore;
import dev.kvorum.storage.rocks.SlotSample;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.storage.rocks.StoredTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status.Code;

/**
 * Reads from the database unless the storage is closing. Every failed read is recorded in the {@link DamageLog}, which
 * takes the node out of service. All methods but {@link #getFromMemory} may wait for the disk.
 */
final class StoreReader {

    private static final int USUAL_VALUE_BYTES = 16 << 10;

    private final RocksStore store;
    private final DamageLog damages;
    private final Gate gate;

    StoreReader(RocksStore store, DamageLog damages, Gate gate) {
        this.store = store;
        this.damages = damages;
        this.gate = gate;
    }

    /** Looks a key up without waiting for the disk. Returns {@link Read.NeedsIo} when the answer is not in memory. */
    Read getFromMemory(Family family, byte[] key) {
        if (!gate.tryEnter()) {
            return gate.isClosed() ? new Read.Closed() : new Read.NeedsIo();
        }
        try {
            return answer(store.getFromMemory(family, key));
        } catch (RocksDBException failure) {
            return RocksErrors.code(failure) == Code.Incomplete
                    ? new Read.NeedsIo()
                    : new Read.Damaged(damages.met(failure));
        } finally {
            gate.exit();
        }
    }

    Read get(Family family, byte[] key) {
        if (!gate.enter()) {
            return new Read.Closed();
        }
        try {
            return getInside(family, key);
        } finally {
            gate.exit();
        }
    }

    private Read getInside(Family family, byte[] key) {
        try {
            return answer(store.get(family, key));
        } catch (RocksDBException failure) {
            return new Read.Damaged(damages.met(failure));
        }
    }

    /** Looks keys up together. Each gets the answer that {@link #get} would give, in the order of the keys. */
    List<Read> getAll(Family family, List<byte[]> keys) {
        if (!gate.enter()) {
            return Collections.nCopies(keys.size(), new Read.Closed());
        }
        try {
            List<Read> reads = new ArrayList<>(keys.size());
            List<? extends byte @Nullable []> values = store.getReadable(family, keys);
            long bytes = 0;
            for (byte[] value : values) {
                bytes += value == null ? 0 : value.length;
            }
            for (byte[] value : values) {
                if (value != null) {
                    reads.add(new Read.Found(value));
                } else if (bytes > RocksStore.MAX_BATCH_BYTES) {
                    reads.add(new Read.NeedsIo());
                } else {
                    // Only a single look-up tells an absent key from an unreadable one. Bloom filters make it cheap.
                    Read single = getInside(family, keys.get(reads.size()));
                    bytes += single instanceof Read.Found(byte[] found) ? found.length : 0;
                    reads.add(single);
                }
            }
            return reads;
        } catch (RocksDBException failure) {
            return Collections.nCopies(keys.size(), new Read.Damaged(damages.met(failure)));
        } finally {
            gate.exit();
        }
    }

    List<Read> getEach(Family family, List<byte[]> keys) {
        if (!gate.enter()) {
            return Collections.nCopies(keys.size(), new Read.Closed());
        }
        try {
            List<Read> reads = new ArrayList<>(keys.size());
            byte[] buffer = new byte[USUAL_VALUE_BYTES];
            long bytes = 0;
            for (byte[] key : keys) {
                Read read =
                        bytes > RocksStore.MAX_BATCH_BYTES ? new Read.NeedsIo() : getUnlessLarge(family, key, buffer);
                bytes += read instanceof Read.Found(byte[] found)
                        ? found.length
                        : read instanceof Read.Large ? RocksStore.MAX_BATCH_BYTES : 0;
                reads.add(read);
            }
            return reads;
        } catch (RocksDBException failure) {
            return Collections.nCopies(keys.size(), new Read.Damaged(damages.met(failure)));
        } finally {
            gate.exit();
        }
    }

    private Read getUnlessLarge(Family family, byte[] key, byte[] buffer) throws RocksDBException {
        int length = store.getInto(family, key, buffer);
        if (length <= buffer.length && !store.mayHaveHead(length)) {
            return answer(length < 0 ? null : Arrays.copyOf(buffer, length));
        }
        return length > RocksStore.MAX_BATCH_BYTES ? new Read.Large() : answer(store.get(family, key));
    }

    private static Read answer(byte @Nullable [] value) {
        return value == null ? new Read.Absent() : new Read.Found(value);
    }

    Scan scan(int fromSlot, int toSlot, Optional<byte[]> cursor, PageLimits limits, IntPredicate buckets) {
        if (!gate.enter()) {
            return new Scan.Closed();
        }
        try {
            PageCollector page = new PageCollector(limits, buckets);
            byte[] from = cursor.map(PageCollector::after).orElseGet(() -> StoredKey.firstOf(fromSlot));
            store.each(Family.DATA, from, StoredKey.firstOf(toSlot), page);
            return page.page();
        } catch (RocksDBException failure) {
            return new Scan.Damaged(damages.met(failure));
        } finally {
            gate.exit();
        }
    }

    Count count(int fromSlot, int toSlot) {
        if (!gate.enter()) {
            return new Count.Closed();
        }
        try {
            long[] keys = new long[1];
            store.each(Family.DATA, StoredKey.firstOf(fromSlot), StoredKey.firstOf(toSlot), at -> ++keys[0] > 0);
            return new Count.Counted(keys[0]);
        } catch (RocksDBException failure) {
            return new Count.Damaged(damages.met(failure));
        } finally {
            gate.exit();
        }
    }

    /** Recomputes leaves of the hash tree from the stored objects. Returns false if the objects could not be read. */
    boolean rehash(Rehash rehash, StoredTree tree) {
        // The lock comes before the gate: its holder waits for the committer, which may need the gate to be empty.
        tree.ingesting().lock();
        if (!gate.enter()) {
            tree.ingesting().unlock();
            return false;
        }
        try {
            try {
                rehash.begin(store, tree);
            } finally {
                tree.ingesting().unlock();
            }
            rehash.run(store, tree);
            return true;
        } catch (RocksDBException failure) {
            damages.met(failure);
            return false;
        } finally {
            gate.exit();
        }
    }

    SlotSample.Found sample(SlotRange slots, IntPredicate buckets, int parts, long nowMs) throws IOException {
        gate.enterOrThrow();
        try {
            return new SlotSample(store, nowMs).take(slots, buckets, parts);
        } catch (RocksDBException failure) {
            throw new IOException(damages.met(failure).toString(), failure);
        } catch (MalformedException damaged) {
            throw new IOException("a stored object in " + slots + " is damaged", damaged);
        } finally {
            gate.exit();
        }
    }

    void each(Family family, byte[] from, byte[] to, RocksStore.Visitor visitor) throws IOException {
        gate.enterOrThrow();
        try {
            store.each(family, from, to, visitor);
        } catch (RocksDBException failure) {
            throw new IOException(damages.met(failure).toString(), failure);
        } finally {
            gate.exit();
        }
    }
}
