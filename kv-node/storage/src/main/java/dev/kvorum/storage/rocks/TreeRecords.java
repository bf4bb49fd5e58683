package dev.kvorum.storage.rocks;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * How the hash tree is kept in the column family {@code tree}: a checkpoint of all leaves, and for each later batch a
 * journal entry with its changes. So the tree costs one record a batch, not one a write. Both kinds of record are a
 * batch number (u64), then pairs of a slot (u16) and a value to XOR into its hash (u64).
 */
public final class TreeRecords {

    /**
     * After this many write batches the whole hash tree is stored. In between, each batch stores only its changes to
     * the tree, keyed by its number modulo this constant, so new changes overwrite obsolete ones.
     */
    public static final int JOURNAL_BATCHES = 1_024;

    private static final byte[] CHECKPOINT_KEY = {'c'};

    private TreeRecords() {}

    static Change checkpoint(long batch, HashTree tree) {
        WireWriter out = new WireWriter().putLong(batch);
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            add(out, slot, tree.leaf(slot));
        }
        return new Change.Put(Family.TREE, CHECKPOINT_KEY, out.toBytes());
    }

    static Change journal(long batch, WireWriter changes, WireWriter corrections) {
        WireWriter out = new WireWriter(Long.BYTES + changes.size() + corrections.size()).putLong(batch);
        out.putRaw(changes.array(), 0, changes.size()).putRaw(corrections.array(), 0, corrections.size());
        return new Change.Put(Family.TREE, journalKey(batch), out.toBytes());
    }

    static void add(WireWriter changes, int slot, long change) {
        if (change != 0) {
            changes.putShort(slot).putLong(change);
        }
    }

    static void apply(WireReader changes, HashTree tree) {
        while (changes.remaining() > 0) {
            tree.apply(changes.getShort(), changes.getLong());
        }
    }

    /**
     * Restores the hash tree as of {@code lastBatch} from its checkpoint and journal. Empty if a batch has no journal
     * entry, because an older release without hash trees wrote it.
     */
    static Optional<HashTree> read(RocksStore store, long lastBatch) throws RocksDBException {
        HashTree tree = new HashTree();
        byte[] checkpoint = store.get(Family.TREE, CHECKPOINT_KEY);
        for (long batch = checkpoint == null ? 1 : replay(checkpoint, tree) + 1; batch <= lastBatch; batch++) {
            byte[] entry = store.get(Family.TREE, journalKey(batch));
            if (entry == null || replay(entry, tree) != batch) {
                return Optional.empty();
            }
        }
        return Optional.of(tree);
    }

    private static long replay(byte[] record, HashTree tree) {
        WireReader in = new WireReader(record);
        long batch = in.getLong();
        apply(in, tree);
        return batch;
    }

    private static byte[] journalKey(long batch) {
        int place = (int) (batch % JOURNAL_BATCHES);
        return new byte[] {'j', (byte) (place >> Byte.SIZE), (byte) place};
    }
}
