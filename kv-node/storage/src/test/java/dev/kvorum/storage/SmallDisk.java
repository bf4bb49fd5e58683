package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A tmpfs of 64 MiB and 1,000 inodes that a test fills. The test is skipped if the process may not mount. */
record SmallDisk(Path root) {

    static final int MIB = 1 << 20;

    void mount() {
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=64m,nr_inodes=1000", "tmpfs", root.toString()),
                "cannot mount here");
    }

    void unmount() {
        run("umount", root.toString());
    }

    void resize(String size) {
        assertThat(run("mount", "-o", "remount,size=" + size, root.toString())).isTrue();
    }

    /** Unlike {@link #leaveFree}, this needs no inode. */
    void shrinkToFree(int mebibytes) throws IOException {
        long usedBytes = Files.getFileStore(root).getTotalSpace() - freeBytes();
        resize(String.valueOf(usedBytes + (long) mebibytes * MIB));
    }

    long freeBytes() throws IOException {
        return Files.getFileStore(root).getUsableSpace();
    }

    Path leaveFree(int mebibytes) throws IOException {
        return fill((int) (freeBytes() / MIB) - mebibytes);
    }

    /** Creates a file of this many MiB, or as large as fits, to use up disk space. */
    Path fill(int mebibytes) throws IOException {
        Path ballast = Files.createTempFile(root, "ballast", "");
        try (var out = Files.newOutputStream(ballast)) {
            byte[] mebibyte = new byte[MIB];
            for (int at = 0; at < mebibytes; at++) {
                out.write(mebibyte);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
        return ballast;
    }

    /** Creates a directory with as many empty files as fit. */
    Path takeAllInodes() throws IOException {
        Path ballast = Files.createTempDirectory(root, "ballast");
        try {
            for (int name = 0; ; name++) {
                Files.createFile(ballast.resolve(String.valueOf(name)));
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
        return ballast;
    }

    static void await(BooleanSupplier condition) {
        Pause.until("the condition holds", Duration.ofSeconds(10), Duration.ofMillis(1), condition);
    }

    private static boolean run(String... command) {
        return Shell.run(command).code() == 0;
    }
}
