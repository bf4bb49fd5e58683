package dev.kvorum.benchmarks.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A memory cgroup (version 1), in which the kernel kills a process that takes too much, as in a container. It is made
 * below the cgroup of this process, whose limits therefore still apply.
 */
final class MemoryLimit implements AutoCloseable {

    private static final String CONTROLLER = ":memory:";

    private final Path group;

    /** @throws IllegalStateException if this machine or user cannot make such a cgroup */
    MemoryLimit(long bytes) {
        try {
            group = Files.createDirectory(
                    ownGroup().resolve("kvorum-bench-" + ProcessHandle.current().pid()));
            Files.writeString(group.resolve("memory.limit_in_bytes"), Long.toString(bytes));
            Files.writeString(group.resolve("memory.swappiness"), "0");
        } catch (IOException refused) {
            throw new IllegalStateException(
                    "cannot make a memory cgroup (" + refused + "): run as root with cgroup v1, or give --no-cgroup",
                    refused);
        }
    }

    private static Path ownGroup() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
            if (line.contains(CONTROLLER)) {
                return Path.of("/sys/fs/cgroup/memory", line.substring(line.indexOf(CONTROLLER) + CONTROLLER.length()));
            }
        }
        throw new IOException("no controller named memory");
    }

    /** A command that enters the cgroup and then becomes the given one, so that a JVM sees the limit from its start. */
    List<String> around(List<String> command) {
        String members = group.resolve("cgroup.procs").toString();
        List<String> whole = new ArrayList<>(List.of("sh", "-c", "echo $$ > \"$0\" && exec \"$@\"", members));
        whole.addAll(command);
        return whole;
    }

    /** Removes the cgroup, whose processes must have ended. */
    @Override
    public void close() {
        try {
            Files.deleteIfExists(group);
        } catch (IOException busy) {
            throw new UncheckedIOException("the cgroup " + group + " was not removed", busy);
        }
    }
}
