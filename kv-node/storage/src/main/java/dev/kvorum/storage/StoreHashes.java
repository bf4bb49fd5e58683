package dev.kvorum.storage;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.Rehash;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.storage.rocks.StoredTree;
import java.util.List;
import java.util.OptionalLong;

/** The hash tree over the objects of a store, by which replicas find out where they differ. For any thread. */
public final class StoreHashes {

    private final NodeStorage storage;
    private final StoreReader reader;
    private final StoredTree tree;

    StoreHashes(NodeStorage storage, StoreReader reader, StoredTree tree) {
        this.storage = storage;
        this.reader = reader;
        this.tree = tree;
    }

    /** The hashes of the objects in these ranges, as of the last batch written. Never waits for the disk. */
    public List<Long> hashes(List<SlotRange> ranges) {
        return tree.hashes(ranges);
    }

    /**
     * Whether the stored hash tree was missing or incomplete at the open. Then each leaf has a random hash until
     * {@link #rehash} has recomputed it from the objects.
     */
    public boolean wasUnknown() {
        return tree.wasUnknown();
    }

    /**
     * Reads all objects of these slots, and corrects their leaves in the hash tree; blocks. Must not run twice at once
     * for a slot.
     *
     * @return how many bytes were read; empty if the store is damaged or closed
     */
    public OptionalLong rehash(SlotRange slots) {
        Rehash rehash = new Rehash(slots);
        boolean isRead = reader.rehash(rehash, tree);
        byte[] damaged = rehash.damagedKey();
        if (damaged != null) {
            storage.damaged(StoredKey.slot(damaged), StoredKey.bucket(damaged), StoredKey.key(damaged));
        } else if (rehash.hasCorrected()) {
            // Corrected hashes are stored with the next write batch. An idle node writes none, so force one.
            storage.submit(
                    new WriteOp(new Change.Together(List.of()), Durability.FSYNC, 0, new AwaitedCommit("the tree")));
        }
        return isRead && damaged == null ? OptionalLong.of(rehash.readBytes()) : OptionalLong.empty();
    }
}
