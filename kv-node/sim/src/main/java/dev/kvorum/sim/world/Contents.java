package dev.kvorum.sim.world;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The objects that can be read from a simulated disk, and their hash tree. */
public final class Contents {

    final TreeMap<Key, byte[]> objects = new TreeMap<>(Key.STORE_ORDER);
    private HashTree tree = new HashTree();

    /** Whether a write has failed. The hash change of a later write may then assume an object that was never stored. */
    private boolean hasGaps;

    private int wrongChanges;

    Contents() {}

    public HashTree tree() {
        return tree;
    }

    /** How many writes changed the tree in another way than the objects, although none had failed. */
    public int wrongChanges() {
        return wrongChanges;
    }

    /** Makes the hash of a slot wrong. */
    public void spoil(int slot) {
        tree.apply(slot, 1);
    }

    void put(Key key, byte[] object, long hashChange) {
        byte[] former = isRemoval(object) ? objects.remove(key) : objects.put(key, object);
        tree.apply(key.slot(), hashChange);
        if (!hasGaps && hashChange != (hash(key, former) ^ hash(key, object))) {
            wrongChanges++;
        }
    }

    private static boolean isRemoval(byte[] object) {
        return Arrays.equals(object, KvObject.ABSENT.encode());
    }

    void onWriteFailed() {
        hasGaps = true;
    }

    /** Resets the objects and their hash tree to what has survived a loss of writes. */
    void become(Map<Key, byte[]> kept) {
        objects.clear();
        objects.putAll(kept);
        objects.values().removeIf(Contents::isRemoval);
        tree = new HashTree();
        objects.forEach((key, object) -> tree.apply(key.slot(), hash(key, object)));
    }

    /** Computes the hashes of these slots from their objects, and returns how many bytes those have. */
    long rehash(SlotRange slots) {
        for (int slot = slots.first(); slot < slots.end(); slot++) {
            tree.apply(slot, tree.leaf(slot));
        }
        long bytes = 0;
        for (var entry : objects.entrySet()) {
            if (slots.contains(entry.getKey().slot())) {
                tree.apply(entry.getKey().slot(), hash(entry.getKey(), entry.getValue()));
                bytes += entry.getValue().length;
            }
        }
        return bytes;
    }

    private static long hash(Key key, byte @Nullable [] object) {
        return object == null ? 0 : HashTree.hashOf(key, KvObject.decode(object));
    }
}
