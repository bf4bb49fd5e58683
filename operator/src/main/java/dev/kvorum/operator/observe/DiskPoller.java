package dev.kvorum.operator.observe;

import dev.kvorum.operator.autoscale.DiskUse;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Samples the disks of clusters with {@code autoGrow}, and triggers a pass when one has changed by a percent. */
final class DiskPoller {

    private static final long SAMPLE_EVERY_MS = 5_000;

    /** The admin API of each node and the size of its claim, by pod. */
    record Task(Map<String, Door> doors, Map<String, Long> claimBytes) {}

    private final NodeAdmin admin;
    private final Map<ClusterRef, Watched> watched = new ConcurrentHashMap<>();
    private volatile long tickedAtMs;

    DiskPoller(NodeAdmin admin) {
        this.admin = admin;
    }

    void watch(ClusterRef name, Task task) {
        Watched cluster = watched.computeIfAbsent(name, _ -> new Watched(task, tickedAtMs));
        cluster.task = task;
        cluster.watchedAtMs = tickedAtMs;
    }

    void forget(ClusterRef name) {
        watched.remove(name);
    }

    /** The disks of the nodes that answered last time, by pod. */
    Map<String, DiskUse> disks(ClusterRef name) {
        Watched cluster = watched.get(name);
        return cluster == null ? Map.of() : cluster.disks;
    }

    void tick(long nowMs, Executor executor, Consumer<ClusterRef> wake) {
        tickedAtMs = nowMs;
        watched.values().removeIf(cluster -> nowMs - cluster.watchedAtMs > LoadPoller.FORGOTTEN_AFTER_MS);
        watched.forEach((name, cluster) -> {
            if (nowMs >= cluster.dueAtMs) {
                cluster.dueAtMs = Long.MAX_VALUE;
                executor.execute(() -> sample(cluster, nowMs, () -> wake.accept(name)));
            }
        });
    }

    private void sample(Watched cluster, long nowMs, Runnable wake) {
        Task task = cluster.task;
        Map<String, DiskUse> former = cluster.disks;
        var disks = new TreeMap<String, DiskUse>();
        try {
            task.doors()
                    .forEach((pod, door) ->
                            ask(door, task.claimBytes().getOrDefault(pod, 0L)).ifPresent(disk -> disks.put(pod, disk)));
            cluster.disks = disks;
            if (disks.entrySet().stream().anyMatch(disk -> differs(disk.getValue(), former.get(disk.getKey())))) {
                wake.run();
            }
        } finally {
            cluster.dueAtMs = nowMs + SAMPLE_EVERY_MS;
        }
    }

    private Optional<DiskUse> ask(Door door, long claimBytes) {
        try {
            return Optional.of(DiskUse.of(admin.resizing().stats(door), claimBytes))
                    .filter(disk -> disk.volumeBytes() > 0);
        } catch (NodeAdminException e) {
            return Optional.empty();
        }
    }

    private static boolean differs(DiskUse disk, @Nullable DiskUse former) {
        return former == null
                || disk.usedPercent() != former.usedPercent()
                || disk.volumeBytes() != former.volumeBytes();
    }

    private static final class Watched {
        volatile Map<String, DiskUse> disks = Map.of();
        volatile Task task;
        volatile long watchedAtMs;
        volatile long dueAtMs;

        Watched(Task task, long nowMs) {
            this.task = task;
            this.watchedAtMs = nowMs;
        }
    }
}
