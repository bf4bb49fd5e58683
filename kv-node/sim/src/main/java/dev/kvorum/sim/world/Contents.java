package dev.kvorum.sim.world;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The objects that can be read from a simulated disk, and the hash tree over them that anti-entropy compares. */
public final class Contents {

    final TreeMap<Key, byte[]> objects = new TreeMap<>(Key.STORE_ORDER);
    private HashTree tree = new HashTree();

    private int wrongChanges;

    Contents() {}

    public HashTree tree() {
        return tree;
    }

    /** How many writes came with an update of the hash tree that did not match the old and new object. */
    public int wrongChanges() {
        return wrongChanges;
    }

    /** Corrupts the hash tree's leaf for this slot, to test that anti-entropy corrects it. */
    public void spoil(int slot) {
        tree.apply(slot, 1);
    }

    /** A snapshot of the objects of these slots. */
    SortedMap<Key, byte[]> of(SlotRange slots) {
        TreeMap<Key, byte[]> snapshot = new TreeMap<>(objects);
        snapshot.keySet().removeIf(key -> !slots.contains(key.slot()));
        return snapshot;
    }

    void put(Key key, byte[] object, long hashChange) {
        byte[] former = isRemoval(object) ? objects.remove(key) : objects.put(key, object);
        tree.apply(key.slot(), hashChange);
        if (hashChange != (hash(key, former) ^ hash(key, object))) {
            wrongChanges++;
        }
    }

    private static boolean isRemoval(byte[] object) {
        return Arrays.equals(object, KvObject.ABSENT.encode());
    }

    /** Resets the objects and their hash tree to what has survived a loss of writes. */
    void become(Map<Key, byte[]> kept) {
        objects.clear();
        objects.putAll(kept);
        objects.values().removeIf(Contents::isRemoval);
        tree = new HashTree();
        objects.forEach((key, object) -> tree.apply(key.slot(), hash(key, object)));
    }

    /**
     * Recomputes the hash tree's leaves for these slots from the stored objects. Returns the total size of these
     * objects in bytes.
     */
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
