package dev.kvorum.server.background;

import dev.kvorum.core.overload.BackgroundScheduler.Cpu;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the CPU limit of this process's cgroup, version 1 or 2, and whether it was reached. For one thread. */
final class CpuLimit {

    /** Cgroup and limit may change while the node runs, but seldom do. */
    static final int READS_PER_SEARCH = 20;

    private final Path root;
    private final int loops;
    private long throttledPeriods = Long.MAX_VALUE;
    private @Nullable Path group;
    private int millicores;
    private int reads;

    /**
     * @param root of the file system
     * @param loops the number of event loops, each of which can use one core
     */
    CpuLimit(Path root, int loops) {
        this.root = root;
        this.loops = loops;
    }

    /** The state since the last call. Without a limit that can be read, nothing is throttled. */
    Cpu read() {
        try {
            if (reads++ % READS_PER_SEARCH == 0) {
                search();
            }
            if (group != null) {
                long before = throttledPeriods;
                throttledPeriods = lines(group.resolve("cpu.stat"))
                        .filter(line -> line.startsWith("nr_throttled "))
                        .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                        .sum();
                return new Cpu(millicores, throttledPeriods > before);
            }
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException unreadable) {
            group = null;
        }
        return new Cpu(1_000 * loops, false);
    }

    private void search() throws IOException {
        Path own = ownGroup();
        long limit = own == null ? -1 : limitMillicores(own);
        group = limit < 0 ? null : own;
        millicores = Math.clamp(limit, 1, 1_000 * loops);
    }

    /** A container may see its own cgroup as the root, although its path is that on the host. */
    private @Nullable Path ownGroup() throws IOException {
        Path mounts = root.resolve("sys/fs/cgroup");
        return lines(root.resolve("proc/self/cgroup"))
                .map(line -> List.of(line.split(":", 3)))
                .filter(entry -> entry.get(1).isEmpty() || entry.get(1).matches("(.*,)?cpu(,.*)?"))
                .flatMap(entry -> {
                    Path mount = entry.get(1).isEmpty() ? mounts : mounts.resolve("cpu");
                    return Stream.of(mount.resolve(entry.get(2).substring(1)), mount);
                })
                .filter(found -> Files.exists(found.resolve("cpu.stat")))
                .findFirst()
                .orElse(null);
    }

    /** Negative if there is no limit. */
    private static long limitMillicores(Path group) throws IOException {
        Path unified = group.resolve("cpu.max");
        List<String> words = Files.exists(unified)
                ? List.of(text(unified).split(" ", -1))
                : List.of(text(group.resolve("cpu.cfs_quota_us")), text(group.resolve("cpu.cfs_period_us")));
        return words.get(0).equals("max") || words.get(0).equals("-1")
                ? -1
                : Long.parseLong(words.get(0)) * 1_000 / Math.max(1, Long.parseLong(words.get(1)));
    }

    private static Stream<String> lines(Path file) throws IOException {
        return text(file).lines();
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    }
}
