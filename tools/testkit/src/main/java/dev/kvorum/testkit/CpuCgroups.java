package dev.kvorum.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/** Gives processes a container's CPU limit or request, with cgroups of version 1 or 2. Needs root. */
public final class CpuCgroups {

    private static final int KUBERNETES_PERIOD_US = 100_000;

    /** A process that is just ending cannot be moved, and keeps its cgroup busy for a moment. */
    private static final String REMOVE = """
            for attempt in $(seq 100); do
              for pid in $(cat "$1/cgroup.procs"); do echo "$pid" >"$1/../cgroup.procs"; done
              rmdir "$1" && exit
              sleep 0.3
            done 2>/dev/null
            rmdir "$1"
            """;

    private CpuCgroups() {}

    /** Limits a process, unless it has ended. Closing the result moves it to the {@link #parent}. */
    public static Cleanup throttle(long pid, int millicores) throws IOException {
        return move(pid, "kvorum-throttled-", OptionalInt.of(millicores));
    }

    /** Gives a process a share of the CPU however many threads others run, as a container's CPU request does. */
    public static Cleanup reserve(long pid) throws IOException {
        return move(pid, "kvorum-reserved-", OptionalInt.empty());
    }

    private static Cleanup move(long pid, String prefix, OptionalInt millicores) throws IOException {
        Path group = Files.createDirectory(parent(Path.of("/")).resolve(prefix + pid));
        var cleanup = new Cleanup(REMOVE, group.toString());
        try {
            if (millicores.isPresent()) {
                setQuota(group, millicores.getAsInt(), KUBERNETES_PERIOD_US);
            }
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
        } catch (IOException refused) {
            if (ProcessHandle.of(pid).isPresent()) {
                cleanup.close();
                throw refused;
            }
        }
        return cleanup;
    }

    /**
     * Where new cgroups belong. In version 1 this is the cgroup of this process, whose limits therefore still apply. In
     * version 2 only the root can have both processes and children with limits.
     */
    public static Path parent(Path root) throws IOException {
        Path mounts = root.resolve("sys/fs/cgroup");
        for (String line : Files.readAllLines(root.resolve("proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            if (List.of(fields[1].split(",", -1)).contains("cpu")) {
                Path own = mounts.resolve("cpu" + fields[2]);
                // A container sees its own cgroup as the root, although the path is that on the host.
                return Files.isDirectory(own) ? own : mounts.resolve("cpu");
            }
        }
        Path controllers = mounts.resolve("cgroup.subtree_control");
        if (!List.of(Files.readString(controllers).split("\\s", -1)).contains("cpu")) {
            throw new IOException(controllers + " lacks cpu");
        }
        return mounts;
    }

    public static void setQuota(Path group, int millicores, int periodUs) throws IOException {
        long quotaUs = (long) millicores * periodUs / 1_000;
        if (Files.exists(group.resolve("cpu.max"))) {
            Files.writeString(group.resolve("cpu.max"), quotaUs + " " + periodUs);
        } else {
            Files.writeString(group.resolve("cpu.cfs_period_us"), Integer.toString(periodUs));
            Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quotaUs));
        }
    }
}
