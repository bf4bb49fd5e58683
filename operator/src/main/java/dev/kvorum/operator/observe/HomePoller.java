package dev.kvorum.operator.observe;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.autoscale.HomeBalance;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.RingReport;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Samples what each node coordinates as a home, and triggers a pass when the {@link HomeBalance} wants a move. */
final class HomePoller {

    /** A cluster's ring, and the admin API of each node that holds shards, by id. */
    record Task(RingReport ring, Map<String, Door> doors) {}

    private final NodeAdmin admin;
    private final Map<ClusterRef, Watched> watched = new ConcurrentHashMap<>();
    private volatile long tickedAtMs;

    HomePoller(NodeAdmin admin) {
        this.admin = admin;
    }

    void watch(ClusterRef name, Task task) {
        Watched cluster = watched.computeIfAbsent(name, first -> new Watched(task, tickedAtMs));
        cluster.task = task;
        cluster.watchedAtMs = tickedAtMs;
    }

    void forget(ClusterRef name) {
        watched.remove(name);
    }

    /** Only one pass gets a move. If that does not carry it out, the next sample decides again. */
    Optional<HomeBalance.Move> takeMove(ClusterRef name) {
        return Optional.ofNullable(watched.get(name)).flatMap(cluster -> cluster.move.getAndSet(Optional.empty()));
    }

    void tick(long nowMs, Executor executor, Consumer<ClusterRef> wake) {
        tickedAtMs = nowMs;
        watched.values().removeIf(cluster -> nowMs - cluster.watchedAtMs > LoadPoller.FORGOTTEN_AFTER_MS);
        watched.forEach((name, cluster) -> {
            if (nowMs >= cluster.dueAtMs) {
                cluster.dueAtMs = Long.MAX_VALUE;
                executor.execute(() -> decide(cluster, nowMs, () -> wake.accept(name)));
            }
        });
    }

    private void decide(Watched cluster, long nowMs, Runnable wake) {
        Task task = cluster.task;
        try {
            Optional<HomeBalance.Move> move = cluster.balance.decide(nowMs, task.ring(), sample(task));
            cluster.move.set(move);
            move.ifPresent(_ -> wake.run());
        } finally {
            cluster.dueAtMs = nowMs + HomeBalance.SAMPLE_EVERY_MS;
        }
    }

    /** Empty if a node is silent. Nodes that are too old to move homes report no counts, and are left out. */
    private Map<String, HomeBalance.Counts> sample(Task task) {
        var nodes = new TreeMap<String, HomeBalance.Counts>();
        try {
            task.doors().forEach((id, door) -> {
                JsonNode stats = admin.resizing().stats(door);
                if (stats.has("homeRequests")) {
                    nodes.put(id, counts(stats));
                }
            });
            return nodes;
        } catch (NodeAdminException | NumberFormatException e) {
            return Map.of();
        }
    }

    private static HomeBalance.Counts counts(JsonNode stats) {
        var byShard = new TreeMap<Integer, Long>();
        stats.path("homeRequests").forEachEntry((shard, count) -> byShard.put(Integer.valueOf(shard), count.asLong()));
        return new HomeBalance.Counts(stats.path("uptimeMs").asLong(), byShard);
    }

    private static final class Watched {

        final HomeBalance balance = new HomeBalance();
        final AtomicReference<Optional<HomeBalance.Move>> move = new AtomicReference<>(Optional.empty());
        volatile Task task;
        volatile long watchedAtMs;
        volatile long dueAtMs;

        Watched(Task task, long nowMs) {
            this.task = task;
            this.watchedAtMs = nowMs;
        }
    }
}
