package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.storage.files.Identity;
import dev.kvorum.storage.files.IdentityFile;
import dev.kvorum.storage.files.StoreFiles;
import dev.kvorum.storage.rocks.FileSizes;
import dev.kvorum.storage.rocks.LogReplay;
import dev.kvorum.storage.rocks.RocksOptions;
import dev.kvorum.storage.rocks.RocksStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.RocksDBException;

/** Tests that a volume of a newer release is refused and left unchanged, so that release can still use it. */
class FormatIT extends OnVolume {

    @Test
    void aNewerFormatIsRefusedBeforeAnythingElseIsReadAndLeftAsItIs() throws IOException {
        Identity identity = written();
        IdentityFile.write(volume.dataDir().resolve(StoreFiles.IDENTITY), identity, IdentityFile.FORMAT + 1);
        // This release takes an empty file "commit" for damage, but a newer format may allow one. So the open must
        // refuse the format before it looks at that file.
        Harm.EMPTY.to(volume.dataDir().resolve(StoreFiles.COMMIT), volume.directory(), 0);
        assertRefused("it has format 18, the newest one known here is 17");
    }

    @Test
    void aDatabaseThatThisReleaseCannotReadIsRefusedAndNotTakenForDamaged() throws Exception {
        written();
        addFamily("index");
        assertRefused("Unknown column family: index");
    }

    @Test
    void theFormatRisesOnlyOnDemandAndOutlivesAnotherNodeId() throws IOException {
        Path file = volume.dataDir().resolve(StoreFiles.IDENTITY);
        try (NodeStorage storage = volume.open()) {
            assertThat(IdentityFile.format(file)).isOne();
            storage.upkeep().raiseFormat(IdentityFile.RING_CHANGES);
            storage.becomeNode(new NodeId(1, 2, 3));
        }
        volume.open().close();
        assertThat(IdentityFile.format(file)).isEqualTo(2);
    }

    private Identity written() {
        try (NodeStorage storage = volume.open()) {
            Volume.write(storage, 1, 20, Durability.FSYNC);
            return storage.identity();
        }
    }

    private void assertRefused(String why) throws IOException {
        Path store = volume.dataDir().resolve(StoreFiles.STORE);
        SortedMap<String, Long> before = Tree.checksums(store);
        Volume.assertRefused(volume.recover(), "a newer release", why);
        assertThat(Tree.checksums(store)).isEqualTo(before);
    }

    private void addFamily(String name) throws RocksDBException {
        RocksOptions options = new RocksOptions(Volume.SMALL, LogReplay.VERIFIED, FileSizes.LARGEST);
        try (RocksStore store = RocksStore.open(volume.dataDir().resolve(StoreFiles.ROCKSDB), options)) {
            store.database()
                    .createColumnFamily(new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.US_ASCII)))
                    .close();
        }
    }
}
