package dev.kvorum.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** File operations that are durable on return, and checks that tell a missing file from one that cannot be read. */
public final class DurableFiles {

    /** A file system may refuse a new file while it still reports this much as free. */
    public static final long LAST_BYTES = 1 << 20;

    /** The system's text for a lack of bytes or inodes. Java's exceptions do not have the error's number. */
    public static final String NO_SPACE = "No space left on device";

    private DurableFiles() {}

    /** Whether a file of one byte can be created in the directory now. Leaves none behind. */
    public static boolean takesNewFile(Path directory) throws IOException {
        try (FileChannel probe = FileChannel.open(
                directory.resolve("probe"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            return probe.write(ByteBuffer.allocate(1)) == 1;
        } catch (IOException failed) {
            if (isNoSpace(failed, directory)) {
                return false;
            }
            throw failed;
        }
    }

    /** Whether a failure came from a lack of bytes or inodes on the file system of this existing file. */
    static boolean isNoSpace(IOException failed, Path existing) throws IOException {
        return String.valueOf(failed.getMessage()).contains(NO_SPACE)
                || Files.getFileStore(existing).getUsableSpace() < LAST_BYTES;
    }

    /**
     * Whether the file is there. {@link Files#exists} also returns false when the disk does not answer.
     *
     * @throws IOException when it is unknown
     */
    public static boolean exists(Path file) throws IOException {
        try {
            Files.readAttributes(file, BasicFileAttributes.class);
            return true;
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /**
     * The whole content of a small file; empty when it is missing.
     *
     * @throws IOException when it is there and cannot be read
     */
    public static Optional<byte[]> read(Path file) throws IOException {
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    /**
     * Replaces a file atomically: a reader sees the old content or the new one, never a mixture, also after a crash.
     */
    public static void replace(Path file, ByteBuffer content) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel out = FileChannel.open(
                fresh, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                out.write(content);
            }
            out.force(true);
        }
        move(fresh, file);
    }

    /**
     * Like {@link #replace}, for a file of one sector. Without space for a second file it is overwritten in place,
     * which disks do atomically for one sector.
     */
    static void replaceSector(Path file, ByteBuffer sector) throws IOException {
        try {
            replace(file, sector.duplicate());
        } catch (IOException failed) {
            if (!exists(file) || !isNoSpace(failed, file)) {
                throw failed;
            }
            try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
                while (sector.hasRemaining()) {
                    out.write(sector);
                }
                out.force(true);
            }
        }
    }

    /** Renames a file or directory within its directory, and syncs that directory. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(Objects.requireNonNull(to.toAbsolutePath().getParent(), "a file is in a directory"));
    }

    /** Deletes a directory with all that is in it, if it is there; some of it may be left after a crash. */
    public static void deleteTree(Path root) throws IOException {
        if (exists(root)) {
            try (Stream<Path> tree = Files.walk(root)) {
                for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Makes changes to the names in {@code directory} durable, such as new, renamed and deleted files. */
    public static void syncDirectory(Path directory) throws IOException {
        try (FileChannel handle = FileChannel.open(directory, StandardOpenOption.READ)) {
            handle.force(true);
        }
    }
}
