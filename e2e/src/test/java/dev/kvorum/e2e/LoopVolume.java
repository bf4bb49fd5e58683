package dev.kvorum.e2e;

import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An ext4 file system in a file, which takes the place of a volume of the stand-in so that a test can fill it. */
final class LoopVolume implements AutoCloseable {

    private static final long SIZE_BYTES = 2L << 30;

    /** On one disk, each volume's syncs would wait for the writes of all others, which a cloud's volumes do not. */
    private static final Path MEMORY = Path.of("/dev/shm");

    private final Path image;
    private final Path mount;
    private final Path filler;
    private final Thread onExit = new Thread(this::unmount);

    /** @param volume the empty directory of a PersistentVolume, which becomes a link */
    LoopVolume(Path volume) throws IOException {
        image = Files.createTempFile(MEMORY, "kvorum-volume-", ".ext4");
        mount = Files.createTempDirectory("kvorum-volume-");
        filler = mount.resolve("filler");
        image.toFile().deleteOnExit();
        mount.toFile().deleteOnExit();
        try (var file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(SIZE_BYTES);
        }
        Shell.run("mkfs.ext4", "-q", "-m", "0", image.toString()).mustSucceed();
        Shell.run("mount", "-o", "loop", image.toString(), mount.toString()).mustSucceed();
        Runtime.getRuntime().addShutdownHook(onExit);
        Files.delete(volume);
        Files.createSymbolicLink(volume, Files.createDirectory(mount.resolve("data")));
    }

    /** Also counts deleted files that are still open. */
    synchronized long usedBytes() throws IOException {
        var store = Files.getFileStore(mount);
        return store.getTotalSpace() - store.getUnallocatedSpace() - (Files.exists(filler) ? Files.size(filler) : 0);
    }

    /** The node writes meanwhile, so fallocate may find less space than it asks for. It then takes all. */
    synchronized void leaveFree(long bytes) {
        try {
            long length = Files.getFileStore(mount).getUsableSpace() - bytes;
            Shell.run("fallocate", "-l", Long.toString(length), filler.toString());
            if (Files.getFileStore(mount).getUsableSpace() > bytes + (64 << 20)) {
                throw new IOException(mount + " could not be filled");
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    synchronized void free() {
        Shell.run("rm", "-f", filler.toString()).mustSucceed();
    }

    private void unmount() {
        Shell.run("umount", "--lazy", mount.toString()).mustSucceed();
        Shell.run("rm", "-df", image.toString(), mount.toString()).mustSucceed();
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(onExit);
        unmount();
    }
}
