package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.testkit.Shell;
import io.vertx.core.json.JsonObject;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes on a tmpfs that shrinks until only a part of their reserve is free. */
class FullDisksIT {
    private static final long FREE_BYTES = 208 << 20;
    private static final List<Integer> DATABASES = List.of(0, 1);

    @Test
    void aFullClusterIsListedBackedUpAndEmptied(@TempDir Path directory) throws Exception {
        String path = directory.toString();
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=1g", "tmpfs", path), "cannot mount here");
        try (var site = new BackupSite(directory, 3)) {
            site.found(site.nodes.document("it", 4));
            site.job("backups", JsonObject.of("name", "empty"), "completed");
            for (int database : DATABASES) {
                assertThat(site.ask(database, "MSET {a}1 1 {a}2 2")).isEqualTo("+OK");
            }
            FileStore volume = Files.getFileStore(directory);
            long usedBytes = volume.getTotalSpace() - volume.getUsableSpace();
            assertThat(run("mount", "-o", "remount,size=" + (usedBytes + FREE_BYTES), path))
                    .isTrue();
            LoopbackNodes.awaitTrue(
                    "all nodes are full", () -> IntStream.range(0, 3).allMatch(node -> isFull(site, node)));

            JsonObject backup = site.job("backups", JsonObject.of("name", "rescue", "full", true), "completed");
            assertThat(backup.getLong("keys")).isEqualTo(4);
            for (int database : DATABASES) {
                assertOnlyShrinks(site, database);
            }
        } finally {
            run("umount", "--lazy", path);
        }
    }

    private static boolean isFull(BackupSite site, int node) {
        JsonObject state = site.admin.get(node, "node");
        return state.getBoolean("full", false);
    }

    private static void assertOnlyShrinks(BackupSite site, int database) {
        assertThat(site.ask(database, "SET {a}3 3")).contains("storage_full");
        assertThat(site.ask(database, "DBSIZE")).isEqualTo(":2");
        assertThat(site.ask(database, "KEYS *")).contains("{a}1", "{a}2");
        assertThat(site.ask(database, "DEL {a}1")).isEqualTo(":1");
        assertThat(site.ask(database, "FLUSHDB")).isEqualTo("+OK");
        assertThat(site.ask(database, "DBSIZE")).isEqualTo(":0");
    }

    private static boolean run(String... command) {
        return Shell.run(command).code() == 0;
    }
}
