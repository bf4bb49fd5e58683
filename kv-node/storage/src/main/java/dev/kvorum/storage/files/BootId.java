package dev.kvorum.storage.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Tells one run of the kernel from the next. When the kernel restarts, all writes are lost that were only in its page
 * cache.
 */
public final class BootId {

    /** The file in which Linux shows the id. It is the same for all containers of a host. */
    public static final Path KERNEL = Path.of("/proc/sys/kernel/random/boot_id");

    private BootId() {}

    /**
     * Reads the kernel's boot id from {@code source}. If there is none, returns a random id, so that every start of the
     * node looks like the first after a reboot. The node then merges before it votes, which is slow but safe.
     */
    public static UUID read(Path source) {
        try {
            return UUID.fromString(Files.readString(source).strip());
        } catch (IOException | IllegalArgumentException unknown) {
            return UUID.randomUUID();
        }
    }
}
