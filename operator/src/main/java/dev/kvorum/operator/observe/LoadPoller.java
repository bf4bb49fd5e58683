package dev.kvorum.operator.observe;

import dev.kvorum.operator.autoscale.Autoscaler;
import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.autoscale.DiskUse;
import dev.kvorum.operator.autoscale.NodeLoad;
import dev.kvorum.operator.autoscale.Policy;
import dev.kvorum.operator.autoscale.Sample;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * Samples the load of each cluster in the background and hands it to the cluster's autoscaler. The load differs with
 * every sample, so a pass is triggered only when the decided size, its reason or the silent nodes change.
 */
@Singleton
public class LoadPoller {
    private static final long TICK_MS = 250;

    /**
     * Sampling of a cluster ends when it has not been reconciled for this long. Its KVCluster must have been deleted
     * then, because existing ones are reconciled at least every two minutes.
     */
    static final long FORGOTTEN_AFTER_MS = 600_000;

    final HomePoller homes;
    final DiskPoller disks;

    private final NodeAdmin admin;
    private final Histories histories = new Histories();
    private final Map<ClusterRef, Watched> watched = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("ask-load-", 0).factory());
    private volatile long tickedAtMs;

    /**
     * The input that each pass leaves for the background thread that samples a cluster's load.
     *
     * @param situation the cluster's size, scaling policy and running operations, which the autoscaler needs besides
     *     the load
     * @param doors the admin API address of each node, by pod
     * @param claimBytes the size of each volume claim, by pod
     * @param share how full a disk counts for {@code storageUtilization}
     * @param told the autoscaler's decision that the pass has followed and written to the status. Sampling pauses until
     *     this is the latest decision, so that an outdated cluster size cannot undo it
     */
    record Task(
            Situation situation,
            Map<String, Door> doors,
            Map<String, Long> claimBytes,
            ToDoubleFunction<DiskUse> share,
            Optional<Decision> told) {}

    @Inject
    public LoadPoller(NodeAdmin admin) {
        this.admin = admin;
        this.homes = new HomePoller(admin);
        this.disks = new DiskPoller(admin);
    }

    /**
     * Starts sampling the load in the background. {@code wake} is called to trigger a pass of a cluster whose
     * autoscaler has made a new decision.
     */
    public void start(Consumer<ClusterRef> wake) {
        long begunNs = System.nanoTime();
        threads.execute(() -> {
            while (!threads.isShutdown()) {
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
     * For each cluster that is due, fetches the load of its nodes and passes it to its autoscaler. Each cluster is a
     * task of its own on the executor, so a silent node delays no other cluster.
     *
     * @param wake triggers a pass of a cluster whose autoscaler has made a new decision
     */
    public void tick(long nowMs, Executor executor, Consumer<ClusterRef> wake) {
        tickedAtMs = nowMs;
        histories.tick(nowMs);
        homes.tick(nowMs, executor, wake);
        disks.tick(nowMs, executor, wake);
        watched.values().removeIf(cluster -> nowMs - cluster.watchedAtMs > FORGOTTEN_AFTER_MS);
        watched.forEach((name, cluster) -> {
            if (cluster.isDue(nowMs)) {
                cluster.dueAtMs = Long.MAX_VALUE;
                executor.execute(() -> decide(name, cluster, nowMs, () -> wake.accept(name)));
            }
        });
    }

    void watch(ClusterRef name, Task task) {
        // While autoscaling is off, samples serve only the history. Switching it on begins a new look-back.
        Watched cluster = watched.compute(
                name,
                (_, known) -> known == null
                                || known.task.situation().isOff()
                                        != task.situation().isOff()
                        ? new Watched(task, tickedAtMs)
                        : known);
        cluster.task = task;
        cluster.watchedAtMs = tickedAtMs;
    }

    void forget(ClusterRef name) {
        watched.remove(name);
    }

    Optional<Decision> decision(ClusterRef name) {
        return Optional.ofNullable(watched.get(name)).flatMap(cluster -> cluster.decision);
    }

    private void decide(ClusterRef name, Watched cluster, long nowMs, Runnable wake) {
        Task task = cluster.task;
        Policy policy = task.situation().policy();
        try {
            Sample sample = sample(task, nowMs);
            Decision decision = cluster.autoscaler.decide(nowMs, sample, policy);
            histories.add(name.uid(), sample, task.situation().needed(), decision, policy.spec());
            if (!task.situation().isOff()
                    && cluster.decision.filter(decision::agreesWith).isEmpty()) {
                cluster.decision = Optional.of(decision);
                wake.run();
            }
        } finally {
            cluster.dueAtMs = nowMs + policy.sampleEveryMs();
        }
    }

    private Sample sample(Task task, long nowMs) {
        var loads = new ConcurrentHashMap<String, NodeLoad>();
        try (ExecutorService askers = Executors.newVirtualThreadPerTaskExecutor()) {
            task.doors()
                    .forEach((pod, door) ->
                            askers.execute(() -> ask(door, task.claimBytes().getOrDefault(pod, 0L), task.share())
                                    .ifPresent(load -> loads.put(pod, load))));
        }
        Situation now = task.situation();
        List<String> silent =
                now.needed().stream().filter(pod -> !loads.containsKey(pod)).toList();
        return new Sample(nowMs, now.replicas(), now.activity(), loads, silent, now.postponed(), now.hasNodeDown());
    }

    private Optional<NodeLoad> ask(Door door, long claimBytes, ToDoubleFunction<DiskUse> share) {
        try {
            return Optional.of(NodeLoad.of(admin.resizing().stats(door), claimBytes, share));
        } catch (NodeAdminException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static final class Watched {
        final Autoscaler autoscaler = new Autoscaler();
        volatile Task task;
        volatile Optional<Decision> decision = Optional.empty();
        volatile long watchedAtMs;
        volatile long dueAtMs;

        Watched(Task task, long nowMs) {
            this.task = task;
            this.watchedAtMs = nowMs;
        }

        /**
         * Whether to take the next sample now. Sampling pauses until a pass has acted on the autoscaler's last
         * decision. Before that, a sample would still show the former cluster size, and could undo the decision.
         */
        boolean isDue(long nowMs) {
            return nowMs >= dueAtMs && (task.situation().isOff() || task.told().equals(decision));
        }
    }
}
