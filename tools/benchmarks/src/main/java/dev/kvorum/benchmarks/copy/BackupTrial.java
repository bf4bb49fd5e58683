package dev.kvorum.benchmarks.copy;

import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.dataset.Filling;
import dev.kvorum.benchmarks.servers.Backups;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.benchmarks.servers.ProcessUsage;
import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Sweep;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Measures a full backup under load, an increment of 1 % of the keys, and a cluster founded from them. */
final class BackupTrial {

    private static final Duration LOOK = Duration.ofMillis(200);
    private static final List<Integer> NODES = List.of(0, 1, 2);

    private final KvorumCluster cluster;
    private final Copies.Plan plan;
    private final Transfer move;
    private final Consumer<String> report;
    private final Ledger ledger;
    private JsonObject job = new JsonObject();

    BackupTrial(KvorumCluster cluster, Copies.Plan plan, Transfer move, Consumer<String> report) {
        this.cluster = cluster;
        this.plan = plan;
        this.move = move;
        this.report = report;
        this.ledger = new Ledger(plan.dataset());
    }

    /**
     * Returns whether nothing was lost, and no request failed twice.
     *
     * @param keys a keys directory that names the store; empty for an encrypted one in a temporary directory
     */
    boolean run(String keys) {
        long replicaBytes = cluster.withSavedData((saved, _) -> storedBytes(saved));
        cluster.restore(Map.of("KV_NODE_KEYS", keys.isEmpty() ? Backups.temporaryStore(cluster) : keys));
        Traffic.Counts counts = full();
        double fullBytes = job.getLong("bytes");
        say(
                "the store holds %.1f MB, %.2f times one replica's %.1f MB",
                fullBytes / 1e6, fullBytes / replicaBytes, replicaBytes / 1e6);
        backUp(JsonObject.of("name", "what-clients-wrote"));
        changeOnePercent();
        Transfer increment = timed(1, () -> backUp(JsonObject.of("name", "one-percent")));
        say(
                "changing 1 %% of the keys adds %.2f %%, in %.1f s",
                100 * job.getLong("bytes") / fullBytes, increment.seconds());
        cluster.startEmpty();
        sayRate("restore", timed(NODES.size(), () -> cluster.foundFrom(job.getString("id"))));
        long lost = new Audit(cluster, ledger).lostOn(NODES) + counts.wrong();
        say("%d keys lost", lost);
        return lost == 0 && counts.failed() == 0;
    }

    private Traffic.Counts full() {
        Trial.warmUp(cluster, plan);
        Traffic traffic = Traffic.start(cluster.addresses(), ledger, plan.perSecond());
        Histogram atRest;
        Histogram during;
        try (traffic) {
            atRest = Trial.rest(traffic, plan);
            during = traffic.nextPhase();
            sayRate("backup", timed(1, () -> backUp(JsonObject.of("name", "full", "full", true))));
        }
        Traffic.Counts counts = traffic.counts();
        say(
                "p99 %.1f ms at rest, %.1f ms during the backup; of %d requests %d retried, %d failed",
                Trial.p99Ms(atRest), Trial.p99Ms(during), counts.requests(), counts.retried(), counts.failed());
        return counts;
    }

    private void backUp(JsonObject order) {
        job = cluster.admin().send(0, "POST", "backups", order);
        while (!Backups.isCompleted(job)) {
            Pause.of(LOOK);
            cluster.requireAlive();
            job = cluster.admin().get(0, "jobs/" + job.getString("id"));
        }
    }

    private void changeOnePercent() {
        Dataset dataset = plan.dataset();
        IntStream keys = IntStream.range(0, dataset.keys()).filter(key -> key % 100 == 0);
        var sweep = new Sweep("changing", dataset::setSecond, (key, _) -> ledger.acknowledge(key));
        Filling.run(sweep, cluster.addresses(), 0, List.of(keys.toArray()));
    }

    private Transfer timed(int copies, Runnable work) {
        long beganNs = System.nanoTime();
        long cpuBeforeMs = ProcessUsage.cpuMs(cluster.pids());
        work.run();
        return new Transfer(
                (double) copies * plan.dataset().bytes(),
                (System.nanoTime() - beganNs) / 1e9,
                ProcessUsage.cpuMs(cluster.pids()) - cpuBeforeMs);
    }

    private void sayRate(String what, Transfer transfer) {
        say(
                "%s: %.1f s, %.1f MB/s a node, %.2f times the rate of the move, %.1f cpu s/GB",
                what,
                transfer.seconds(),
                transfer.megabytesPerSecond() / NODES.size(),
                transfer.megabytesPerSecond() / move.megabytesPerSecond(),
                transfer.cpuSecondsPerGigabyte());
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    private void say(String format, Object... values) {
        String line = String.format(Locale.ROOT, format, values);
        System.out.println("  " + line);
        report.accept(line);
    }

    /** The size of the table files. The write-ahead logs would count some objects twice. */
    private static long storedBytes(Path volume) {
        try {
            return Directories.files(volume).stream()
                    .filter(file -> file.toString().endsWith(".sst"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException unread) {
            throw new UncheckedIOException(unread);
        }
    }
}
