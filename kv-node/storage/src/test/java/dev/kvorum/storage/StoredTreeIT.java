package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.storage.rocks.TreeRecords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests that the stored hash tree matches the objects, also after restarts. A close writes nothing about the tree, so
 * these tests cover a killed process as well.
 */
class StoredTreeIT extends OnVolume {

    private static final List<SlotRange> PARTS = SlotRange.ALL.split(64);

    private final Map<Key, KvObject> objects = new HashMap<>();
    private long sequence;

    @Test
    void treeOutlivesRestartsBeforeAtAndAfterACheckpoint() {
        NodeStorage storage = volume.open();
        for (int batches : List.of(TreeRecords.JOURNAL_BATCHES - 1, 1, 1, TreeRecords.JOURNAL_BATCHES)) {
            write(storage, batches);
            storage.close();
            storage = volume.open();
            assertThat(storage.tree().wasUnknown()).isFalse();
            assertThat(storage.tree().hashes(PARTS)).isEqualTo(expected());
        }
        storage.close();
    }

    @Test
    void batchWithoutAJournalEntryMakesTheTreeUnknownUntilItIsComputedAnew() {
        try (NodeStorage storage = volume.open()) {
            write(storage, 10);
            Volume.apply(storage, new Change.Delete(Family.TREE, new byte[] {'j', 0, 5}));
        }
        try (NodeStorage storage = volume.open()) {
            assertThat(storage.tree().wasUnknown()).isTrue();
            assertThat(storage.tree().hashes(PARTS)).doesNotContainAnyElementsOf(expected());
            PARTS.forEach(part -> assertThat(storage.tree().rehash(part)).isPresent());
        }
        try (NodeStorage storage = volume.open()) {
            assertThat(storage.tree().wasUnknown()).isFalse();
            assertThat(storage.tree().hashes(PARTS)).isEqualTo(expected());
        }
    }

    /**
     * Recomputes a leaf of the hash tree again and again while another thread writes, and checks that no race causes a
     * false correction of the leaf. The writes are unsynced and a correction would be synced, so the test expects no
     * sync at all.
     */
    @Test
    void checksBesideWritesFindNothingToCorrect() {
        try (NodeStorage storage = volume.open()) {
            SlotRange slot = SlotRange.ofSlot(key(0).slot());
            CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> write(storage, 3_000));
            while (!writes.isDone()) {
                assertThat(storage.tree().rehash(slot)).isPresent();
            }
            writes.join();

            assertThat(storage.commits().syncs()).isZero();
            assertThat(storage.tree().hashes(PARTS)).isEqualTo(expected());
        }
    }

    @Test
    void checkFindsAnObjectThatDoesNotMatchItsChecksum() {
        try (NodeStorage storage = volume.open()) {
            Volume.apply(storage, Volume.put(1));

            assertThat(storage.tree().rehash(SlotRange.ALL)).isEmpty();
            assertThat(storage.damage()).isPresent();
        }
    }

    @Test
    void deletedSlotsLoseTheirHashesAlsoOfWritesInTheSameBatch() {
        int slot = key(0).slot();
        try (NodeStorage storage = volume.open()) {
            write(storage, 20);
            Change late = new Change.PutObject(StoredKey.of(slot, 0, new byte[1]), new byte[1], 4_711);
            Volume.apply(storage, new Change.Together(List.of(late, new Change.DeleteSlots(slot, slot + 1))));
            objects.remove(key(0));
            assertThat(storage.tree().hashes(PARTS)).isEqualTo(expected());
        }
        try (NodeStorage storage = volume.open()) {
            assertThat(storage.count(0, StoredKey.SLOTS)).isEqualTo(new Count.Counted(6));
            assertThat(storage.tree().hashes(PARTS)).isEqualTo(expected());
        }
    }

    private void write(NodeStorage storage, int batches) {
        for (int batch = 0; batch < batches; batch++) {
            Key key = key(++sequence % 7);
            KvObject former = objects.getOrDefault(key, KvObject.ABSENT);
            KvObject next = former.overwriteAll(Sibling.tombstone(new Dot(1, sequence), sequence, new byte[0]));
            objects.put(key, next);
            byte[] stored = StoredKey.of(key.slot(), key.bucket(), key.bytes());
            Volume.apply(storage, new Change.PutObject(stored, next.encode(), HashTree.change(key, former, next)));
        }
    }

    private static Key key(long number) {
        return new Key(0, Volume.key(number));
    }

    private List<Long> expected() {
        HashTree tree = new HashTree();
        objects.forEach((key, object) -> tree.apply(key.slot(), HashTree.hashOf(key, object)));
        return tree.hashes(PARTS);
    }
}
