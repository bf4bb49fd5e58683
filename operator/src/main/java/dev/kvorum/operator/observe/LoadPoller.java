package dev.kvorum.operator.observe;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.history.Histories;
import dev.kvorum.operator.node.NodeAdmin;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.NodeAdminException;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the stats of each cluster's nodes in the background, for the three kinds of {@link StatsConsumer}. Each has
 * its own interval. The intervals of a cluster count from the same moment, so that consumers which are due together
 * share one request to each node.
 */
@Singleton
public class LoadPoller {
    private static final long TICK_MS = 250;

    /**
     * Sampling of a cluster ends when it has not been reconciled for this long. Its KVCluster must have been deleted
     * then, because existing ones are reconciled at least every two minutes.
     */
    private static final long FORGOTTEN_AFTER_MS = 600_000;

    private final NodeAdmin admin;
    private final Histories histories = new Histories();
    private final Map<ClusterRef, Watched> watched = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("ask-load-", 0).factory());
    private volatile long tickedAtMs;

    @Inject
    public LoadPoller(NodeAdmin admin) {
        this.admin = admin;
    }

    /** Starts sampling in the background. {@code wake} triggers a pass of a cluster. */
    public void start(Consumer<ClusterRef> wake, Predicate<ClusterRef> exists) {
        long begunNs = System.nanoTime();
        threads.execute(() -> {
            while (!threads.isShutdown()) {
                watched.keySet().removeIf(exists.negate());
                tick(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNs), threads, wake);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MS));
            }
        });
    }

    public Histories histories() {
        return histories;
    }

    @PreDestroy
    public void stop() {
        threads.shutdownNow();
    }

    /**
     * Samples each cluster that has consumers which are due. Each cluster is a task of its own on the executor, so a
     * silent node delays no other cluster.
     */
    public void tick(long nowMs, Executor executor, Consumer<ClusterRef> wake) {
        tickedAtMs = nowMs;
        histories.tick(nowMs);
        watched.values().removeIf(cluster -> nowMs - cluster.watchedAtMs > FORGOTTEN_AFTER_MS);
        watched.forEach((name, cluster) -> {
            List<Turn> due = Stream.of(cluster.homes, cluster.disks, cluster.load)
                    .flatMap(slot -> slot.take(nowMs).stream())
                    .toList();
            if (!due.isEmpty()) {
                long originMs = cluster.originMs(nowMs);
                executor.execute(() -> {
                    Map<Door, JsonNode> answers = fetch(due);
                    due.forEach(turn -> executor.execute(() -> turn.run(originMs, answers, () -> wake.accept(name))));
                });
            }
        });
    }

    /** The consumers of a cluster, for a pass to read and to replace. */
    Watched watch(ClusterRef name) {
        return watched.compute(name, (_, known) -> {
            Watched cluster = known == null ? new Watched() : known;
            cluster.watchedAtMs = tickedAtMs;
            return cluster;
        });
    }

    /** Like {@link #watch}, but does not keep the sampling alive. */
    Watched peek(ClusterRef name) {
        return watched.getOrDefault(name, new Watched());
    }

    /** Asks all nodes at once. A silent one is left out. */
    private Map<Door, JsonNode> fetch(List<Turn> due) {
        var answers = new ConcurrentHashMap<Door, JsonNode>();
        try (ExecutorService askers = Executors.newVirtualThreadPerTaskExecutor()) {
            due.stream()
                    .flatMap(turn -> turn.consumer.doors().values().stream())
                    .distinct()
                    .forEach(door -> askers.execute(() -> ask(door).ifPresent(stats -> answers.put(door, stats))));
        }
        return answers;
    }

    private Optional<JsonNode> ask(Door door) {
        try {
            return Optional.of(admin.resizing().stats(door));
        } catch (NodeAdminException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    static final class Watched {
        final Slot<StatsConsumer.Load> load = new Slot<>();
        final Slot<StatsConsumer.Disks> disks = new Slot<>();
        final Slot<StatsConsumer.Homes> homes = new Slot<>();
        private volatile long watchedAtMs;
        private long originMs = -1;

        /** The time of the first sample. Only the ticking thread calls this. */
        private long originMs(long nowMs) {
            originMs = originMs < 0 ? nowMs : originMs;
            return originMs;
        }
    }

    /** Holds the latest consumer of one kind, if the cluster needs one. */
    static final class Slot<C extends StatsConsumer> {
        private @Nullable C consumer;
        private AtomicLong dueAtMs = new AtomicLong();

        synchronized Optional<C> get() {
            return Optional.ofNullable(consumer);
        }

        synchronized void set(C next) {
            consumer = next;
        }

        /** Ends the sampling. The next consumer is due at once. */
        synchronized void clear() {
            consumer = null;
            dueAtMs = new AtomicLong();
        }

        private synchronized Optional<Turn> take(long nowMs) {
            if (consumer == null || nowMs < dueAtMs.get() || consumer.isPaused()) {
                return Optional.empty();
            }
            long plannedMs = dueAtMs.getAndSet(Long.MAX_VALUE);
            // With the jitter of the ticks, a whole number of intervals would often be just short of a window.
            long atMs = plannedMs > 0 && nowMs - plannedMs < 2 * TICK_MS ? plannedMs : nowMs;
            return Optional.of(new Turn(consumer, atMs, dueAtMs));
        }
    }

    /** One sample for one consumer, which is not due again before it has ended. */
    private record Turn(StatsConsumer consumer, long nowMs, AtomicLong dueAtMs) {

        void run(long originMs, Map<Door, JsonNode> answers, Runnable wake) {
            try {
                var stats = new TreeMap<String, JsonNode>();
                consumer.doors().forEach((node, door) -> stats.compute(node, (_, _) -> answers.get(door)));
                if (consumer.accept(nowMs, stats)) {
                    wake.run();
                }
            } finally {
                // Rounding brings a consumer that has begun late, or has paused, in step with the others.
                long everyMs = consumer.sampleEveryMs();
                dueAtMs.set(originMs + (nowMs - originMs + everyMs * 3 / 2) / everyMs * everyMs);
            }
        }
    }
}
