package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.HashTree;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Renewal;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.Family;
import dev.kvorum.storage.rocks.StoredKey;
import dev.kvorum.storage.transfer.ExportStep;
import dev.kvorum.storage.transfer.SlotExport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each way of reading the store shows a renewed object whole. */
class HeadsIT {

    private static final Key KEY = new Key(0, new byte[] {'k'});
    private static final byte[] STORED = StoredKey.of(KEY.slot(), KEY.bucket(), KEY.bytes());

    private static KvObject object(long revision, int bytes, long filling) {
        byte[] value = new byte[bytes];
        Arrays.fill(value, (byte) filling);
        return KvObject.ABSENT.overwriteAll(
                new Sibling(new Dot(0, revision), Kind.BYTES, "", revision << 40, revision, new byte[0], value));
    }

    private static void put(NodeStorage storage, KvObject former, KvObject next) {
        long hashChange = HashTree.change(KEY, former, next);
        Volume.apply(
                storage,
                Renewal.holds(former, next)
                        ? new Change.PutHead(STORED, Renewal.head(next.encode(), next.valueBytes()), hashChange)
                        : new Change.PutObject(STORED, next.encode(), hashChange));
    }

    private static KvObject read(NodeStorage storage) {
        return KvObject.decode(Volume.value(storage.getBlocking(KEY.slot(), KEY.bucket(), KEY.bytes())));
    }

    private static List<KvObject> exported(SlotExport export) throws IOException {
        List<KvObject> objects = new ArrayList<>();
        try (export) {
            assertThat(export.visit((_, object) -> objects.add(object))).isInstanceOf(ExportStep.End.class);
        }
        return objects;
    }

    private static void assertShows(NodeStorage storage, KvObject object) throws IOException {
        List<byte[]> found = new ArrayList<>();
        found.add(Volume.value(storage.getAllBlocking(List.of(STORED)).getFirst()));
        found.add(Volume.value(storage.getEachBlocking(List.of(STORED)).getFirst()));
        var page = (Scan.Page) storage.scan(0, StoredKey.SLOTS, Optional.empty(), new PageLimits(9, 1 << 20));
        found.add(page.entries().getFirst().value());
        storage.eachObject(KEY.slot(), KEY.bucket(), new byte[0], (_, value) -> found.add(value));
        assertThat(found).map(KvObject::decode).hasSize(4).containsOnly(object);
        assertThat(read(storage)).isEqualTo(object);
        assertThat(exported(storage.transfers().export(SlotRange.ALL))).containsExactly(object);
        assertThat(storage.tree().rehash(SlotRange.ALL)).isPresent();
        assertThat(storage.tree().hashes(List.of(SlotRange.ALL))).containsExactly(HashTree.hashOf(KEY, object));
    }

    @ParameterizedTest
    @ValueSource(ints = {Renewal.MIN_BYTES, 100_000})
    void aRenewalOutlastsARestartAndEndsWithItsValue(int bytes, @TempDir Path directory) throws IOException {
        Volume volume = new Volume(directory);
        try (NodeStorage storage = volume.open()) {
            put(storage, KvObject.ABSENT, object(1, bytes, 1));
            put(storage, object(1, bytes, 1), object(2, bytes, 1));
            SlotExport earlier = storage.transfers().export(SlotRange.ALL);
            put(storage, object(2, bytes, 1), object(300, bytes, 1));
            assertShows(storage, object(300, bytes, 1));
            assertThat(exported(earlier)).containsExactly(object(2, bytes, 1));
        }
        try (NodeStorage storage = volume.open()) {
            assertShows(storage, object(300, bytes, 1));
            put(storage, object(300, bytes, 1), object(301, bytes, 2));
            assertShows(storage, object(301, bytes, 2));
            put(storage, object(301, bytes, 2), object(302, bytes, 2));
            put(storage, object(302, bytes, 2), object(303, 5, 2));
            assertShows(storage, object(303, 5, 2));
        }
    }

    @Test
    void headsGoWithTheirKeysAndSlots(@TempDir Path directory) throws IOException {
        try (NodeStorage storage = new Volume(directory).open()) {
            for (Change deletion : List.of(new Change.DeleteSlots(0, StoredKey.SLOTS), new Change.DeleteHead(STORED))) {
                put(storage, KvObject.ABSENT, object(1, 20_000, 1));
                put(storage, object(1, 20_000, 1), object(2, 20_000, 1));
                Volume.apply(storage, deletion);
                List<byte[]> heads = new ArrayList<>();
                storage.each(Family.HEADS, new byte[0], StoredKey.firstOf(StoredKey.SLOTS), at -> heads.add(at.key()));
                assertThat(heads).isEmpty();
            }
        }
    }

    @Test
    void aReaderNeverJoinsAHeadWithAnotherValue(@TempDir Path directory) {
        try (NodeStorage storage = new Volume(directory).open()) {
            put(storage, KvObject.ABSENT, object(1, 100_000, 0));
            var writer = CompletableFuture.runAsync(() -> {
                for (int revision = 2; revision < 600; revision++) {
                    put(
                            storage,
                            object(revision - 1, 100_000, (revision - 1) / 2),
                            object(revision, 100_000, revision / 2));
                }
            });
            for (long last = 0; !writer.isDone(); ) {
                KvObject found = read(storage);
                assertThat(found.highestHlc()).isGreaterThanOrEqualTo(last);
                last = found.highestHlc();
                assertThat(found).isEqualTo(object(last, 100_000, last / 2));
            }
            writer.join();
        }
    }
}
