package dev.kvorum.storage.rocks;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.storage.commit.Change;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * The in-memory hash tree over a store's objects, which replicas compare to find differences. The committer updates it
 * with each batch, and any thread may read or correct it. No method waits for the disk while it holds the lock, because
 * event loops take the lock too.
 */
public final class StoredTree {

    /**
     * A RocksDB snapshot, with the hashes that some leaves of the hash tree had at that moment. The snapshot may
     * already contain the batch that was being written, so the hashes come in two versions.
     *
     * @param before the hashes after the batch {@code lastBatch}
     * @param after the hashes after the next batch
     */
    record Moment(Snapshot snapshot, long lastBatch, List<Long> before, List<Long> after) {}

    private final HashTree tree;
    private final boolean wasUnknown;

    /**
     * The hash changes of the write batch that is being built. Until {@link #seal} ends the batch, only the committer
     * touches them.
     */
    private final WireWriter changes = new WireWriter();

    /**
     * Corrections to leaves of the hash tree that turned out wrong when they were recomputed from the stored objects.
     * They are applied in memory already, and go to the disk with the next write batch.
     */
    private final WireWriter corrections = new WireWriter();

    private final Lock ingesting = new ReentrantLock();
    private boolean isSealed;
    private boolean owesCheckpoint;
    private long lastBatch;

    private StoredTree(Optional<HashTree> kept, long lastBatch) {
        this.tree = kept.orElseGet(StoredTree::unknown);
        this.wasUnknown = kept.isEmpty();
        this.owesCheckpoint = wasUnknown;
        this.lastBatch = lastBatch;
    }

    static StoredTree open(RocksStore store, long lastBatch, DamageLog damages) {
        try {
            return new StoredTree(TreeRecords.read(store, lastBatch), lastBatch);
        } catch (RocksDBException failure) {
            damages.met(failure);
            return new StoredTree(Optional.empty(), lastBatch);
        }
    }

    /** A tree of random hashes, for a store whose tree is missing. With zeros, two such replicas would seem equal. */
    private static HashTree unknown() {
        HashTree tree = new HashTree();
        SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            tree.apply(slot, random.nextLong());
        }
        return tree;
    }

    public boolean wasUnknown() {
        return wasUnknown;
    }

    public synchronized List<Long> hashes(List<SlotRange> ranges) {
        return tree.hashes(ranges);
    }

    /**
     * Held from before an ingestion until the batch with its hashes is written. In between, the tree does not match the
     * objects, and a {@link Rehash} that began then would add the same hashes a second time.
     */
    public Lock ingesting() {
        return ingesting;
    }

    // ---- the committer

    void add(int first, long[] hashes) {
        for (int i = 0; i < hashes.length; i++) {
            add(first + i, hashes[i]);
        }
    }

    void add(int slot, long change) {
        TreeRecords.add(changes, slot, change);
    }

    /**
     * Makes the current write batch reset the hashes of these slots to 0, because their objects are deleted. This also
     * cancels the changes that the batch has made to them so far.
     */
    synchronized void reset(int first, int end) {
        HashTree batch = new HashTree();
        TreeRecords.apply(new WireReader(changes.array(), 0, changes.size()), batch);
        for (int slot = first; slot < end; slot++) {
            add(slot, tree.leaf(slot) ^ batch.leaf(slot));
        }
    }

    /**
     * Ends the collection of hash changes for this write batch. Returns the records that the batch must store: a
     * journal entry with the changes, and sometimes a checkpoint of the whole tree.
     */
    synchronized Change seal(long batch) {
        isSealed = true;
        if (owesCheckpoint || batch % TreeRecords.JOURNAL_BATCHES == 0) {
            owesCheckpoint = false;
            corrections.reset();
            return new Change.Together(
                    List.of(TreeRecords.checkpoint(batch - 1, tree), TreeRecords.journal(batch, changes, corrections)));
        }
        Change entry = TreeRecords.journal(batch, changes, corrections);
        corrections.reset();
        return entry;
    }

    synchronized void onWritten(long batch) {
        toggleSealed();
        changes.reset();
        isSealed = false;
        lastBatch = batch;
    }

    /**
     * XORs the hash changes of the write batch in progress into the hash tree over the stored objects. A second call
     * undoes that, so {@link #moment} can read the hashes both with and without a batch that may not be written yet.
     */
    private void toggleSealed() {
        if (isSealed) {
            TreeRecords.apply(new WireReader(changes.array(), 0, changes.size()), tree);
        }
    }

    // ---- checks

    /**
     * Takes a RocksDB snapshot together with the hashes of these slots. The caller holds {@link #ingesting}, and must
     * release the snapshot.
     */
    synchronized Moment moment(RocksDB database, SlotRange slots) {
        List<SlotRange> leaves = slots.split(slots.size());
        List<Long> before = tree.hashes(leaves);
        toggleSealed();
        List<Long> after = tree.hashes(leaves);
        toggleSealed();
        return new Moment(database.getSnapshot(), lastBatch, before, after);
    }

    synchronized void correct(int slot, long error) {
        tree.apply(slot, error);
        TreeRecords.add(corrections, slot, error);
    }
}
