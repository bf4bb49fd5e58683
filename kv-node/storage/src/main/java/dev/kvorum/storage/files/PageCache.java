package dev.kvorum.storage.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Identifies the page cache that holds writes which were acknowledged but not synced. They are lost when the kernel
 * restarts. They are also lost when the file system shut down after disk errors and was mounted again: then the kernel
 * runs on, but has dropped them.
 *
 * @param kernel Linux's boot id, which changes with every reboot; see {@link BootId}
 * @param mount a number that changes whenever the file system is mounted again. Or {@link #NOTHING} if no write is
 *     unsynced, {@link #UNKNOWN} if Linux shows no such number, or {@link #UNTOLD} if an older release stored none
 */
public record PageCache(UUID kernel, long mount) {

    /**
     * A special value of {@code mount}, which normally detects that a remount of the file system has dropped unsynced
     * writes. It says that every write was synced, so a remount loses nothing.
     */
    public static final long NOTHING = -1;

    /**
     * A special value of {@code mount}: on the data directory's file system a remount cannot be detected. A remount may
     * drop unsynced writes, so a node that restarts with such writes must assume that they are lost.
     */
    public static final long UNKNOWN = -2;

    /**
     * The value of {@code mount} in a file {@code commit} from an older release, which did not record the file system's
     * mount. Then only a reboot, not a remount, is taken as a sign that unsynced writes may be lost.
     */
    public static final long UNTOLD = 0;

    private static final Path DEVICES = Path.of("/sys/dev/block");
    private static final Path FILE_SYSTEMS = Path.of("/sys/fs");

    /**
     * Identifies the current kernel boot, and the current mount of the data directory's file system. If either differs
     * at the node's next start, unsynced writes may be lost. Tests replace it to simulate that.
     */
    @FunctionalInterface
    public interface Source {

        /** Reads the real boot id and mount from {@code /proc} and {@code /sys}. */
        Source KERNEL = directory -> new PageCache(BootId.read(BootId.KERNEL), mountOf(directory));

        PageCache of(Path directory);
    }

    /**
     * Whether unsynced writes that went into this page cache are certain to have survived. A reboot drops them, and a
     * remount of the file system may.
     *
     * @param now identifies the current kernel boot and mount
     */
    public boolean isKeptIn(PageCache now) {
        return kernel.equals(now.kernel)
                && (mount == UNTOLD || mount == NOTHING || (mount == now.mount && mount != UNKNOWN));
    }

    PageCache holding(long other) {
        return new PageCache(kernel, other);
    }

    /**
     * Identifies the current mount of a directory's file system, so that the next start notices a remount, which may
     * have dropped unsynced writes. The id is the inode number of the device's directory in {@code /sys/fs} (ext4, XFS
     * and F2FS have one). Each mount creates a new one, and the kernel does not reuse its numbers. All containers of a
     * host see the same number. The kernel's mount id would not do: each start of a container gets another one, and the
     * next mount may get the old one again.
     */
    private static long mountOf(Path directory) {
        try {
            String device = deviceOf(directory);
            try (DirectoryStream<Path> fileSystems = Files.newDirectoryStream(FILE_SYSTEMS)) {
                for (Path fileSystem : fileSystems) {
                    Path mounted = fileSystem.resolve(device);
                    if (Files.isDirectory(mounted)) {
                        return (Long) Files.getAttribute(mounted, "unix:ino");
                    }
                }
            }
            return UNKNOWN;
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException notShown) {
            return UNKNOWN;
        }
    }

    /** The name that the kernel gives to the device of a directory. */
    private static String deviceOf(Path directory) throws IOException {
        long number = (Long) Files.getAttribute(directory, "unix:dev");
        long major = (number >>> 8) & 0xfff;
        long minor = (number & 0xff) | ((number >>> 12) & 0xfff00);
        return String.valueOf(DEVICES.resolve(major + ":" + minor).toRealPath().getFileName());
    }
}
