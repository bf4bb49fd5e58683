package dev.kvorum.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.storage.Count;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.rocks.StorageConfig;
import dev.kvorum.storage.rocks.StoredKey;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeFillerIT {

    private static final int KEYS = 1_234;

    @Test
    void everyKeyOfTheWorkloadHasItsValueAndNoOtherKeyIsThere(@TempDir Path volume) throws IOException {
        StorageConfig config = StorageConfig.of(volume, "node");
        ((Recovery.Fresh) NodeStorage.open(config)).storage().close();
        VolumeFiller.fill(volume, "node", new Workload(Operation.GET, 1, 100, KEYS, 0, 1));
        try (NodeStorage storage = ((Recovery.Clean) NodeStorage.open(config)).storage()) {
            assertThat(storage.count(0, StoredKey.SLOTS)).isEqualTo(new Count.Counted(KEYS));
            for (int number = 0; number < KEYS; number++) {
                Key key = new Key(0, Requests.key(number));
                byte[] stored = ((Read.Found) storage.getBlocking(key.slot(), 0, key.bytes())).value();
                assertThat(KvObject.decode(stored).valueBytes()).isEqualTo(100);
            }
        }
    }
}
