package dev.kvorum.benchmarks.busy;

import dev.kvorum.benchmarks.copy.Copy;
import dev.kvorum.benchmarks.dataset.Dataset;
import dev.kvorum.benchmarks.dataset.Filling;
import dev.kvorum.benchmarks.dataset.Placement;
import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.servers.Backups;
import dev.kvorum.benchmarks.servers.BucketKind;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Sweep;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Fills a cluster, runs one scene after another under saturating load, and prints a row for each. */
public final class Scenes {

    /**
     * What is measured, and for how long.
     *
     * @param dataset of each bucket
     * @param settle the time between the end of a scene and the next baseline
     * @param giveUp the longest time for a move, a rebuild or a backup
     */
    public record Plan(
            List<Scene> scenes,
            Dataset dataset,
            int clients,
            Duration warmUp,
            Duration settle,
            Duration baseline,
            Duration giveUp) {}

    private static final String HEAD =
            "scene    seconds  before/s  share  worst second  p99 before  p99 during  slowest  errors  closed";

    /** Each look takes CPU time from the clients. */
    private static final Duration LOOK = Duration.ofMillis(500);

    private final KvorumCluster cluster;
    private final Plan plan;
    private final int firstSize;
    private final Failures betweenScenes = new Failures();
    private final BusyClients clients;

    public Scenes(KvorumCluster cluster, Plan plan) {
        this.cluster = cluster;
        this.plan = plan;
        this.firstSize = cluster.addresses().size();
        this.clients = new BusyClients(cluster.addresses(), plan.dataset(), betweenScenes);
    }

    /** Returns whether nothing was lost or applied twice. Errors are a result, and do not fail the run. */
    public boolean run() {
        fill();
        System.out.println("Shares refer to the " + plan.baseline().toSeconds()
                + " s before each scene, so that of shrink to six nodes. Latencies are in ms.\n" + HEAD);
        try (clients) {
            clients.start(plan.clients());
            Duration lead = plan.warmUp();
            for (Scene scene : plan.scenes()) {
                Pause.of(lead);
                measure(scene);
                lead = plan.settle();
            }
        }
        System.out.println(
                "outside the scenes: " + betweenScenes.errors() + " errors, " + betweenScenes.closed() + " closed");
        betweenScenes.lines().forEach(System.out::println);
        return verify();
    }

    private void fill() {
        Dataset dataset = plan.dataset();
        System.out.printf(
                Locale.ROOT,
                "feature level %d; writing %d keys into each of three buckets, %.0f MB in all%n",
                cluster.admin().featureLevel(0),
                dataset.keys(),
                BucketKind.values().length * dataset.bytes() / 1e6);
        for (BucketKind bucket : BucketKind.values()) {
            sweep(new Sweep("writing", dataset::setFirst, (_, _) -> {}), bucket, IntStream.range(0, dataset.keys()));
        }
    }

    private void measure(Scene scene) {
        Interval before = clients.during(() -> Pause.of(plan.baseline()));
        Failures failures = new Failures();
        clients.countIn(failures);
        Interval during = switch (scene) {
            case GROW -> grow();
            case SHRINK -> shrink();
            case REBUILD -> rebuild();
            case BACKUP -> clients.during(this::backUp);
            case RESTART -> clients.during(this::restart);
        };
        clients.countIn(betweenScenes);
        clients.returnToOwnNodes();
        System.out.println(line(scene, before, during, failures));
        failures.lines().forEach(System.out::println);
    }

    /** The clock leaves out the start of the new JVMs, which elsewhere would not take the old nodes' CPU time. */
    private Interval grow() {
        cluster.join(Copy.MOVE.targets());
        return clients.during(() -> changeRing(cluster.addresses().size()));
    }

    private Interval shrink() {
        Interval during = clients.during(() -> changeRing(firstSize));
        cluster.retireDownTo(firstSize);
        return during;
    }

    private void changeRing(int size) {
        awaitCopy("the ring change", Copy.beginRingChange(cluster.admin(), size));
    }

    private Interval rebuild() {
        int node = Copy.REBUILD.targets().getFirst();
        clients.avoid(node);
        Interval during = clients.during(() -> awaitCopy("the rebuild", Copy.REBUILD.begin(cluster)));
        cluster.awaitSteady(node);
        return during;
    }

    private void backUp() {
        // With a name, a repeated request gives the same job.
        JsonObject order = JsonObject.of("name", "full-" + System.currentTimeMillis(), "full", true);
        String job = "jobs/" + cluster.admin().send(0, "POST", "backups", order).getString("id");
        await("the backup", () -> Backups.isCompleted(cluster.admin().get(0, job)));
    }

    private void restart() {
        for (int node = 0; node < cluster.addresses().size(); node++) {
            clients.avoid(node);
            cluster.restart(node);
        }
    }

    private void awaitCopy(String what, Supplier<Optional<Copy.Progress>> progress) {
        await(what, () -> progress.get().filter(Copy.Progress::isOver).isPresent());
    }

    private void await(String what, BooleanSupplier isOver) {
        long deadlineNs = System.nanoTime() + plan.giveUp().toNanos();
        while (!isOver.getAsBoolean()) {
            cluster.requireAlive();
            if (System.nanoTime() > deadlineNs) {
                throw new IllegalStateException(
                        what + " has not ended after " + plan.giveUp().toSeconds() + " s");
            }
            Pause.of(LOOK);
        }
    }

    private boolean verify() {
        cluster.requireAlive();
        long wrong = clients.misses();
        for (BucketKind bucket : BucketKind.values()) {
            Counters counters = clients.counters(bucket);
            sweep(new Sweep("reading back", Requests::getWords, counters::check), bucket, counters.usedKeys());
            System.out.println(bucket.word() + ": " + counters.acknowledged() + " increments acknowledged, "
                    + counters.lost() + " lost, " + counters.surplus() + " applied twice");
            wrong += counters.lost() + counters.surplus();
        }
        System.out.println(clients.misses() + " reads found no value");
        return wrong == 0;
    }

    private void sweep(Sweep sweep, BucketKind bucket, IntStream keys) {
        Placement placement = Placement.of(cluster.admin().get(0, "ring"));
        Filling.run(
                sweep,
                cluster.addresses(),
                bucket.database(),
                placement.divide(keys, replicas -> replicas.subList(0, 1)));
    }

    static String line(Scene scene, Interval before, Interval during, Failures failures) {
        return String.format(
                Locale.ROOT,
                "%-8s %7.1f %9.0f %6.2f %13.2f %11.1f %11.1f %8.0f %7d %7d",
                scene.word(),
                during.seconds(),
                before.perSecond(),
                during.perSecond() / before.perSecond(),
                during.worstSecond() / before.perSecond(),
                before.p99Ms(),
                during.p99Ms(),
                during.slowestMs(),
                failures.errors(),
                failures.closed());
    }
}
