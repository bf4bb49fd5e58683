package dev.kvorum.storage.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

class BatchBytesTest {

    private final SplittableRandom random = new SplittableRandom(1);
    private final BatchBytes tested = new BatchBytes();

    @Test
    void buildsTheSameBytesAsRocksDb(@TempDir Path directory) throws RocksDBException {
        NativeLibrary.load();
        try (RocksDB database = RocksDB.open(directory.toString());
                ColumnFamilyHandle family = database.createColumnFamily(new ColumnFamilyDescriptor(new byte[] {'f'}))) {
            for (int changes : new int[] {0, 1, 300, 2}) {
                try (WriteBatch expected = new WriteBatch()) {
                    for (int i = 0; i < changes; i++) {
                        addToBoth(expected, family);
                    }
                    try (WriteBatch built = tested.build()) {
                        tested.begin();
                        assertThat(built.data()).isEqualTo(expected.data());
                        assertThat(built.count()).isEqualTo(changes);
                    }
                }
            }
        }
    }

    private void addToBoth(WriteBatch expected, ColumnFamilyHandle family) throws RocksDBException {
        byte[] first = bytes();
        byte[] second = bytes();
        switch (random.nextInt(3)) {
            case 0 -> {
                expected.put(family, first, second);
                tested.put(family.getID(), first, second);
            }
            case 1 -> {
                expected.delete(family, first);
                tested.delete(family.getID(), first);
            }
            default -> {
                expected.deleteRange(family, first, second);
                tested.deleteRange(family.getID(), first, second);
            }
        }
    }

    /** Random bytes of random length: from empty to so long that the length takes three bytes as a varint. */
    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(17))];
        random.nextBytes(bytes);
        return bytes;
    }
}
