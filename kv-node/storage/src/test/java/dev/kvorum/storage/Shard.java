package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.storage.transfer.ImportStep;
import dev.kvorum.storage.transfer.SlotImport;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** The objects of a range of slots for tests of transfers, in the store's order. */
record Shard(SlotRange slots, List<Shard.Entry> entries) {

    private static final PageLimits EVERYTHING = new PageLimits(Integer.MAX_VALUE, Long.MAX_VALUE);

    @SuppressWarnings("ArrayRecordComponent") // entries are never compared
    record Entry(byte[] stored, byte[] value) {
        long hash() {
            return HashTree.hashOf(new Key(StoredKey.bucket(stored), StoredKey.key(stored)), KvObject.decode(value));
        }

        Change put() {
            return new Change.PutObject(stored, value, hash());
        }
    }

    /** So many objects with random values of this size; the same for the same arguments. */
    static Shard of(SlotRange slots, int keys, int valueBytes) {
        SplittableRandom random = new SplittableRandom(valueBytes);
        TreeMap<Key, Entry> sorted = new TreeMap<>(Key.STORE_ORDER);
        for (long number = 1; sorted.size() < keys; number++) {
            Key key = new Key(0, Volume.key(number));
            if (slots.contains(key.slot())) {
                byte[] value = new byte[valueBytes];
                random.nextBytes(value);
                Sibling only = new Sibling(new Dot(1, number), Kind.BYTES, "", 0, number, new byte[0], value);
                byte[] object = KvObject.ABSENT.overwriteAll(only).encode();
                sorted.put(key, new Entry(StoredKey.of(key.slot(), key.bucket(), key.bytes()), object));
            }
        }
        return new Shard(slots, List.copyOf(sorted.values()));
    }

    /** A shard that is too large for a batch, so that its import ingests a file. */
    static Shard ingested(SlotRange slots) {
        return of(slots, 100, 1_000);
    }

    long bytes() {
        return entries.stream()
                .mapToLong(entry -> entry.stored().length + entry.value().length)
                .sum();
    }

    /** What an export of these objects must give. */
    byte[] stream() {
        ByteBuffer out = ByteBuffer.allocate((int) bytes() + 6 * entries.size() + 7);
        CRC32C keys = new CRC32C();
        out.put((byte) 1);
        for (Entry entry : entries) {
            out.putShort((short) entry.stored().length).putInt(entry.value().length);
            out.put(entry.stored()).put(entry.value());
            keys.update(entry.stored());
        }
        return out.putShort((short) 0).putInt((int) keys.getValue()).array();
    }

    void writeTo(NodeStorage storage) {
        Volume.apply(
                storage, new Change.Together(entries.stream().map(Entry::put).toList()));
    }

    /** An import that lacks only its last step. */
    SlotImport pulledBy(NodeStorage storage) {
        SlotImport pulled = storage.transfers().begin(slots);
        assertThat(pulled.add(ByteBuffer.wrap(stream()))).isEqualTo(new ImportStep.Done());
        assertThat(pulled.finish()).isEqualTo(new ImportStep.Done());
        return pulled;
    }

    void importInto(NodeStorage storage) {
        assertThat(pulledBy(storage).ingest()).isEqualTo(new ImportStep.Done());
    }

    Shard emptied() {
        return new Shard(slots, List.of());
    }

    /** Checks that the slots hold these objects and no others, and that the tree has their hashes. */
    void assertIsIn(NodeStorage storage) {
        Scan.Page page = (Scan.Page) storage.scan(slots.first(), slots.end(), Optional.empty(), EVERYTHING);
        List<Entry> found = page.entries().stream()
                .map(entry -> new Entry(StoredKey.of(entry.slot(), entry.bucket(), entry.key()), entry.value()))
                .toList();
        assertThat(found.size()).as("objects in %s", slots).isEqualTo(entries.size());
        assertThat(ByteBuffer.wrap(new Shard(slots, found).stream())).isEqualTo(ByteBuffer.wrap(stream()));
        HashTree tree = new HashTree();
        entries.forEach(entry -> tree.apply(StoredKey.slot(entry.stored()), entry.hash()));
        List<SlotRange> leaves = slots.split(slots.size());
        assertThat(storage.tree().hashes(leaves)).as("hashes of %s", slots).isEqualTo(tree.hashes(leaves));
    }
}
