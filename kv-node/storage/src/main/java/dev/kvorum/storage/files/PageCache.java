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
 * @param kernel the run of the kernel, as {@link BootId} shows it
 * @param mount identifies the mount of the file system; or {@link #NOTHING}, {@link #UNKNOWN}, {@link #UNTOLD}
 */
public record PageCache(UUID kernel, long mount) {

    /** In place of a mount's id: every write was synced, so losing the page cache loses nothing. */
    public static final long NOTHING = -1;

    /** In place of a mount's id: the mount cannot be identified, so every start must assume a remount. */
    public static final long UNKNOWN = -2;

    /** In place of a mount's id: an older release wrote the record, and stored only the kernel's boot id. */
    public static final long UNTOLD = 0;

    private static final Path DEVICES = Path.of("/sys/dev/block");
    private static final Path FILE_SYSTEMS = Path.of("/sys/fs");

    /** Identifies the kernel boot and the mount under which a directory is used now. Tests replace it. */
    @FunctionalInterface
    public interface Source {

        /** Reads the real boot id and mount from {@code /proc} and {@code /sys}. */
        Source KERNEL = directory -> new PageCache(BootId.read(BootId.KERNEL), mountOf(directory));

        PageCache of(Path directory);
    }

    /** Whether unsynced writes that were made under this kernel boot and mount have survived until {@code now}. */
    public boolean isKeptIn(PageCache now) {
        return kernel.equals(now.kernel)
                && (mount == UNTOLD || mount == NOTHING || (mount == now.mount && mount != UNKNOWN));
    }

    PageCache holding(long other) {
        return new PageCache(kernel, other);
    }

    /**
     * Identifies the current mount of a directory's file system, by the inode number of the device's directory in
     * {@code /sys/fs} (ext4, XFS and F2FS have one). Each mount creates a new one, and the kernel does not reuse its
     * numbers. All containers of a host see the same number. The kernel's mount id would not do: each start of a
     * container gets another one, and the next mount may get the old one again.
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
