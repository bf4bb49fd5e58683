package dev.kvorum.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.backup.store.BackupStore;
import dev.kvorum.core.backup.catalogue.BackupFailure.Code;
import dev.kvorum.keys.backup.Place;
import dev.kvorum.keys.backup.StoreSettings;
import dev.kvorum.testkit.Shell;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A named pipe blocks in the kernel as a dead NFS server does. */
class BadMountIT {
    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMountThatHangsIsSlow(@TempDir Path directory) throws Exception {
        String pipe = directory.resolve("file").toString();
        Shell.run("mkfifo", pipe).mustSucceed();
        var settings = new StoreSettings(new Place.Directory(directory.toString()), "", new TreeMap<>());

        try (BackupStore store = BackupStore.open(settings, Map.of(), Duration.ofMillis(250))) {
            assertThatThrownBy(() -> store.get("file"))
                    .hasFieldOrPropertyWithValue("code", Code.STORE_SLOW)
                    .hasMessageContaining("mount");
            try (var _ = new RandomAccessFile(pipe, "rw");
                    InputStream opened = store.get("file").orElseThrow()) {
                assertThatThrownBy(opened::read).hasFieldOrPropertyWithValue("code", Code.STORE_SLOW);
            }
            assertThat(store.list("").fileSizes()).containsOnlyKeys("file");
        }
    }
}
