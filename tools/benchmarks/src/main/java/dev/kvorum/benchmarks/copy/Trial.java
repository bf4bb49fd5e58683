package dev.kvorum.benchmarks.copy;

import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.dataset.Filling;
import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.benchmarks.servers.ProcessUsage;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Sweep;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Measures one copy on a cluster whose filled data are saved. Each trial restarts the nodes on those data, so it does
 * not depend on the one before, which may have been ended half-way.
 */
final class Trial {

    /** Asking for the progress takes processor time from the copy, so it is frequent only near the end. */
    private static final Duration LOOK = Duration.ofSeconds(1);

    private static final Duration LAST_LOOKS = Duration.ofMillis(200);
    private static final int PROGRESS_SECONDS = 10;
    private static final int WARM_UP_ROUND_KEYS = 1_000;

    /** The warm-up writes only so many keys, so that it leaves little to compact. */
    private static final int WARM_UP_WRITTEN_KEYS = 1_000;

    /** The clients connect, and the nodes compile what a light load needs, before the latency at rest counts. */
    private static final Duration LEAD = Duration.ofSeconds(3);

    private final KvorumCluster cluster;
    private final Copies.Plan plan;
    private final Copy copy;
    private final Ledger ledger;
    private Copy.Progress progress = new Copy.Progress(0, Copy.SHARDS, false);

    Trial(KvorumCluster cluster, Copies.Plan plan, Copy copy) {
        this.cluster = cluster;
        this.plan = plan;
        this.copy = copy;
        this.ledger = new Ledger(plan.dataset());
    }

    Outcome run(double mostSeconds) {
        cluster.restore(Map.of());
        warmUp(cluster, plan);
        Traffic traffic =
                Traffic.start(cluster.addresses().subList(0, copy.targets().getFirst()), ledger, plan.perSecond());
        Histogram atRest;
        Histogram during;
        Transfer transfer;
        try (traffic) {
            atRest = rest(traffic, plan);
            Supplier<Optional<Copy.Progress>> watch = copy.begin(cluster);
            during = traffic.nextPhase();
            transfer = await(watch, mostSeconds, traffic);
        }
        Audit audit = new Audit(cluster, ledger);
        long lost = progress.isOver() ? audit.lostOn(copy.targets()) : audit.lostByQuorum();
        var clients = new Outcome.Clients(p99Ms(atRest), p99Ms(during), traffic.counts());
        return new Outcome(
                copy, progress, transfer, clients, lost + traffic.counts().wrong());
    }

    /** Reads any keys, and writes some with the values that they have, through all nodes. */
    static void warmUp(KvorumCluster cluster, Copies.Plan plan) {
        Dataset dataset = plan.dataset();
        Sweep sweep = new Sweep(
                "warming up",
                key -> key % 3 == 0 ? dataset.setFirst(key % WARM_UP_WRITTEN_KEYS) : Requests.getWords(key),
                (key, value) -> {});
        SplittableRandom random = new SplittableRandom(1);
        long endNs = System.nanoTime() + plan.warmUp().toNanos();
        while (System.nanoTime() < endNs) {
            List<int[]> keys = cluster.addresses().stream()
                    .map(node ->
                            random.ints(WARM_UP_ROUND_KEYS, 0, dataset.keys()).toArray())
                    .toList();
            Filling.run(sweep, cluster.addresses(), 0, keys);
        }
        Filling.awaitRest(cluster);
    }

    static Histogram rest(Traffic traffic, Copies.Plan plan) {
        Pause.of(plan.perSecond() > 0 ? LEAD : Duration.ZERO);
        Histogram atRest = traffic.nextPhase();
        Pause.of(plan.perSecond() > 0 ? plan.rest() : Duration.ZERO);
        traffic.nextPhase();
        return atRest;
    }

    private Transfer await(Supplier<Optional<Copy.Progress>> watch, double mostSeconds, Traffic traffic) {
        long beganNs = System.nanoTime();
        long cpuBeforeMs = ProcessUsage.cpuMs(cluster.pids());
        double seconds = 0;
        int nextLine = PROGRESS_SECONDS;
        while (!progress.isOver() && seconds < mostSeconds) {
            Pause.of(progress.done() < progress.all() * 4 / 5 ? LOOK : LAST_LOOKS);
            cluster.requireAlive();
            progress = watch.get().orElse(progress);
            seconds = (System.nanoTime() - beganNs) / 1e9;
            if (seconds >= nextLine) {
                nextLine += PROGRESS_SECONDS;
                show(seconds, traffic.counts());
            }
        }
        double bytes = (double) plan.dataset().bytes() * progress.done() / Copy.SHARDS;
        return new Transfer(bytes, seconds, ProcessUsage.cpuMs(cluster.pids()) - cpuBeforeMs);
    }

    private void show(double seconds, Traffic.Counts counts) {
        System.out.printf(
                Locale.ROOT,
                "  %.0f s: %d of %d shards; %d requests retried, %d failed%n",
                seconds,
                progress.done(),
                progress.all(),
                counts.retried(),
                counts.failed());
    }

    static double p99Ms(Histogram latencies) {
        return latencies.getTotalCount() == 0 ? Double.NaN : latencies.getValueAtPercentile(99) / 1e6;
    }
}
