package dev.kvorum.core.lane;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.core.version.KvObject;
import java.util.List;

/**
 * A Merkle tree over the objects in a node's database, by which replicas find out where they differ. Its leaves are the
 * 16,384 slots to which keys are hashed. The hash of any range of slots is the XOR of the hashes of its objects, as in
 * Riak's Tictac trees. So a write updates the tree without reading other keys, and the order of writes does not matter.
 *
 * <p>Not thread-safe. Hashes are stored and compared between builds, so {@link #hashOf} must never change.
 */
public final class HashTree {

    private static final int BRANCH_SLOTS = 64;
    private static final long ODD = 0x9E3779B97F4A7C15L;

    private final long[] leaves = new long[Slots.COUNT];
    private final long[] branches = new long[Slots.COUNT / BRANCH_SLOTS];

    /** The hash that one object contributes, by XOR, to its key's leaf of the tree; 0 for an absent object. */
    public static long hashOf(Key key, KvObject object) {
        return hashOf(hashOf(key), object);
    }

    private static long hashOf(long keyHash, KvObject object) {
        return object.isAbsent() ? 0 : mix(mix(keyHash ^ object.digest()));
    }

    private static long hashOf(Key key) {
        long hash = mix(key.bucket() + 1L);
        for (byte next : key.bytes()) {
            hash = mix(hash ^ next);
        }
        return hash;
    }

    /** The XOR difference to {@link #apply} to the key's leaf of the tree when {@code next} replaces {@code former}. */
    public static long change(Key key, KvObject former, KvObject next) {
        long keyHash = hashOf(key);
        return hashOf(keyHash, former) ^ hashOf(keyHash, next);
    }

    /** One hash of the ranges and their hashes. Unlike an XOR, it differs if the ranges do. */
    public static long digestOf(List<SlotRange> ranges, List<Long> hashes) {
        long digest = 0;
        for (int i = 0; i < ranges.size(); i++) {
            SlotRange range = ranges.get(i);
            digest = mix(mix(digest + ((long) range.first() << Integer.SIZE) + range.end()) + hashes.get(i));
        }
        return digest;
    }

    private static long mix(long number) {
        long product = number * ODD;
        return product ^ (product >>> 32);
    }

    /**
     * XORs a change into the hash of a slot, which is one leaf of the tree. Applying the same change again undoes it.
     */
    public void apply(int slot, long change) {
        leaves[slot] ^= change;
        branches[slot / BRANCH_SLOTS] ^= change;
    }

    public long leaf(int slot) {
        return leaves[slot];
    }

    public List<Long> hashes(List<SlotRange> ranges) {
        return ranges.stream().map(this::hash).toList();
    }

    public long hash(SlotRange range) {
        long hash = 0;
        int slot = range.first();
        while (slot < range.end()) {
            boolean isBranch = slot % BRANCH_SLOTS == 0 && slot + BRANCH_SLOTS <= range.end();
            hash ^= isBranch ? branches[slot / BRANCH_SLOTS] : leaves[slot];
            slot += isBranch ? BRANCH_SLOTS : 1;
        }
        return hash;
    }
}
