package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.ground.StandInGround;
import dev.kvorum.e2e.soak.Availability;
import dev.kvorum.e2e.soak.Measure;
import dev.kvorum.e2e.soak.SoakLoad;
import dev.kvorum.e2e.soak.SoakPage;
import dev.kvorum.e2e.soak.Throughput;
import dev.kvorum.e2e.soak.Timeline;
import dev.kvorum.testkit.Directories;
import dev.kvorum.testkit.Minio;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.SlowLinks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * The soak test: a {@link SoakLoad} under {@link SoakFaults}, on a cluster with TLS, users and continuous backup.
 * The load has a rush in each cycle of about half an hour, for which the cluster gets a fourth node. The first cycle
 * fills the caches. A node that is never restarted must then need no more resources in the last cycle than in the
 * second. In the end, new clusters are restored from the last recovery point and from the last backup, and must hold
 * all that was acknowledged. A miss of {@link Availability} or of the {@link SoakChangeLog} fails the test only then,
 * so that one run shows all of them.
 */
@Needs({Ability.LOOPBACK_FILTER, Ability.LOOP_DEVICES})
@Order(Grounds.AFTER_DEMO)
@EnabledIfSystemProperty(named = "kvorum.e2e.soakMinutes", matches = ".+", disabledReason = "runs with --soak")
class SoakE2E {

    private static final int MINUTES = Integer.getInteger("kvorum.e2e.soakMinutes", 10);
    private static final long SEED = Long.getLong("kvorum.e2e.seed", 1);
    private static final int CYCLE_MINUTES = 30;
    private static final int CYCLES = Math.max(1, MINUTES / CYCLE_MINUTES);
    private static final int SURE_REHEARSAL_SECONDS = 20 * 60;
    private static final double MAX_GROWTH = 1.1;

    /** Most resident memory is the fixed heap, so a tenth of it would hide a leak. */
    private static final int MAX_MEMORY_GROWTH_MIB = 24;

    private static final Duration REST = Duration.ofSeconds(8);
    private static final Duration SYNC = Duration.ofMillis(2);

    private final StandInGround ground = (StandInGround) Grounds.empty();
    private final Path directory = ground.home().resolve("target/soak");
    private final Path logs = ground.home().resolve(".kvorum/logs");
    private final List<String> findings = new ArrayList<>();
    private final List<Timeline.Span> cycles = new ArrayList<>();
    private final SortedMap<String, String> backupJobs = new TreeMap<>();
    private final Availability availability = new Availability();
    private final List<String> misses = new ArrayList<>();
    private final Throughput throughput = new Throughput();
    private final Timeline timeline = new Timeline(() -> ScaledCluster.secondsSince(this.begunNs));
    private long begunNs = System.nanoTime();
    private String oldestBackup = "";
    private String oldestLogFile = "";

    private record Ended(SoakLoad load, String survivor, Instant lastPoint, String lastBackup) {}

    @Test
    void faultsAndResizesLoseNothingAndLeakNothing(@TempDir Path objects) throws IOException {
        assumeTrue(SlowLinks.isAvailable(), "iptables is not installed");
        assumeTrue(Minio.isInstalled(), "minio is not installed");
        Directories.delete(directory);
        Files.createDirectories(directory);
        ground.apply(S3Server.SECRETS);
        try (Closeable _ = this::cleanUp;
                var store = new S3Server(objects, StandInGround.FIRST_NODE)) {
            Ended ended = soak(store);
            List<Measure> grown = grownOn(ended.survivor);
            verifyRestored("replayed", "at: '" + ended.lastPoint + "'", store, ended.load);
            verifyRestored("restored", "acceptLoss: true, backup: " + ended.lastBackup, store, ended.load);
            assertThat(misses).as("the misses").isEmpty();
            assertThat(grown).as("what has grown").isEmpty();
            writePage("passed");
        } catch (IOException | RuntimeException | AssertionError failure) {
            note("Failed: " + failure + (failure.getCause() == null ? "" : ", caused by " + failure.getCause()));
            writePage("failed");
            throw failure;
        }
    }

    private void cleanUp() throws IOException {
        System.out.println("The plots are in " + directory.resolve("index.html"));
        Files.copy(logs.resolve("operator.log"), directory.resolve("operator.txt"));
        ground.kubectl("delete", "secret/s3-keys", "secret/backup-key");
    }

    /** Without a key, because nodes that lack the optimizing compiler would encrypt in plain Java. */
    private static String fieldOf(S3Server store) {
        return "store: {s3: " + store.s3() + ", prefix: soak}";
    }

    private void verifyRestored(String name, String source, S3Server store, SoakLoad load) throws IOException {
        try (var restored = new SoakCluster(ground, name, "restore: {" + source + ", " + fieldOf(store) + "}")) {
            load.verify(restored::client);
            restored.crashes().assertNone();
            assertThat(SoakRecorder.loggedErrors(logs, name)).isEmpty();
        }
        note("A new cluster was restored with " + source + ", and holds the same.");
    }

    private Ended soak(S3Server store) throws IOException {
        String backups = "backup: {" + fieldOf(store) + ", schedule: '*/2 * * * *', continuous: {},"
                + " rehearse: '5-59/10 * * * *', fullEvery: 10m, keep: 20m}";
        try (var cluster = new SoakCluster(ground, "soak", backups);
                var links = cluster.slowLinks();
                var load = new SoakLoad(cluster::client, throughput, SEED);
                var log = new SoakChangeLog(ground, cluster, load, timeline, SEED)) {
            List<Node> firstNodes = cluster.findNodes();
            load.start(cluster.javaClient(), cluster::cachingConnection);
            links.delay(SoakFaults.ROUND_TRIP);
            cluster.syncs().delayAll(SYNC);
            load.awaitProgress();
            log.awaitPointAfter(Instant.now());
            begunNs = System.nanoTime();
            for (Node node : firstNodes) {
                load.startOn(node.name(), bucket -> cluster.clientOf(node, bucket), availability, timeline);
            }
            var faults = new SoakFaults(cluster, links, store, timeline, SEED);
            Run run;
            try (Closeable _ = () -> noteTotals(cluster, load, faults);
                    var recorder = new SoakRecorder(cluster, timeline, throughput, logs, directory)) {
                run = new Run(cluster, load, faults, recorder, log);
                for (int cycle = 0; cycle < CYCLES; cycle++) {
                    run.runCycle(60.0 * MINUTES / CYCLES);
                    assertBackupsExpire(cluster.oldestBackup(store));
                    judgePruning(cluster.oldestLogFile(store));
                }
                while (MINUTES >= CYCLE_MINUTES && !faults.hasInjectedEachKind()) {
                    run.disturb(timeline.now());
                }
            }
            return run.endUnharmed();
        }
    }

    private void assertBackupsExpire(String oldest) {
        assertThat(oldest).as("the oldest backup, as others expire").isGreaterThan(oldestBackup);
        oldestBackup = oldest;
    }

    private void judgePruning(String oldest) {
        System.out.printf("%5.0f s: the change log begins with %s%n", timeline.now(), oldest);
        if (oldest.compareTo(oldestLogFile) <= 0) {
            misses.add("The change log was not pruned in a whole cycle, and still has " + oldest + ".");
        }
        oldestLogFile = oldest;
    }

    private void noteTotals(SoakCluster cluster, SoakLoad load, SoakFaults faults) {
        note(faults.count() + " faults and " + 2 * cycles.size() + " resizes have ended.");
        note("Availability or recovery points were missed " + misses.size() + " times.");
        misses.forEach(this::note);
        note("Operations that succeeded: " + load.done());
        note("Operations that failed, by error: " + load.failed());
        note(Collections.frequency(backupJobs.values(), "Completed") + " scheduled backup jobs have completed.");
        note("The autoscaler's last reason: " + cluster.field(".status.autoscaler.reason"));
    }

    /** What needs the running cluster. */
    private final class Run {
        private final SoakCluster cluster;
        private final SoakLoad load;
        private final SoakFaults faults;
        private final SoakRecorder recorder;
        private final SoakChangeLog log;
        private final Node survivor;

        Run(SoakCluster cluster, SoakLoad load, SoakFaults faults, SoakRecorder recorder, SoakChangeLog log) {
            this.cluster = cluster;
            this.load = load;
            this.faults = faults;
            this.recorder = recorder;
            this.log = log;
            this.survivor = cluster.findNodes().getFirst();
        }

        void runCycle(double seconds) throws IOException {
            double from = timeline.now();
            int backups = Collections.frequency(backupJobs.values(), "Completed");
            String rehearsed = cluster.field(".status.backup.lastRehearsed");
            double planned = cycles.size() * seconds;
            disturbUntil(planned + 0.3 * seconds);
            load.beginRush();
            resizeUntil(6, 4, planned + 0.65 * seconds);
            load.endRush();
            resizeUntil(3, 3, planned + seconds);
            assertThat(Collections.frequency(backupJobs.values(), "Completed"))
                    .as("the completed backup jobs")
                    .isGreaterThan(backups);
            if (seconds >= SURE_REHEARSAL_SECONDS) {
                assertThat(cluster.field(".status.backup.lastRehearsed"))
                        .as("the last rehearsal")
                        .isNotEqualTo(rehearsed);
            }
            cycles.add(new Timeline.Span(from, timeline.now()));
        }

        /**
         * The autoscaler only recommends, because it adds a node to each zone, and six nodes can saturate two cores. It
         * recommends no scale-down while nodes keep failing, so faults wait until it has decided. Slow moves leave CPU
         * time for the clients, and meet several faults. One that a fault has interrupted is slower still.
         */
        private void resizeUntil(int recommended, int size, double endSecond) throws IOException {
            cluster.limitMoves("256Ki");
            SoakCluster.await("the autoscaler wants " + recommended + " nodes", () -> {
                load.assertRight();
                return cluster.field(".status.autoscaler.targetReplicas").equals(Integer.toString(recommended));
            });
            System.out.printf("%5.0f s: %s%n", timeline.now(), cluster.field(".status.autoscaler.reason"));
            cluster.resize(size);
            disturbUntil(endSecond);
            cluster.limitMoves("128Mi");
            SoakCluster.await("the cluster has " + size + " nodes", () -> {
                load.assertRight();
                return cluster.findNodes().size() == size && cluster.isSettled();
            });
        }

        private void disturbUntil(double endSecond) throws IOException {
            do {
                disturb(endSecond);
            } while (timeline.now() < endSecond);
        }

        void disturb(double endSecond) throws IOException {
            SoakFaults.Injected fault = faults.injectNext();
            load.awaitProgress();
            Availability.Verdict verdict = availability.judge(fault.span(), fault.healthy());
            System.out.printf("%5.0f s:   %s%n", timeline.now(), verdict.summary());
            verdict.misses().forEach(miss -> noteMiss(fault, miss));
            assertThat(cluster.findNodes()).as("the running nodes").contains(survivor);
            noteBackupJobs();
            writePage("running");
            // The sample stalls the node, which needs the rest to get its homes back before the next fault.
            recorder.sampleHeap(survivor);
            Pause.of(REST);
            log.judge(fault).ifPresent(miss -> noteMiss(fault, miss));
            recorder.awaitSpareCpu(endSecond);
            log.restoreAround(fault);
        }

        private void noteMiss(SoakFaults.Injected fault, String miss) {
            System.out.printf("%5.0f s:   MISSED: %s%n", timeline.now(), miss);
            misses.add("During the %s at %.0f s, %s."
                    .formatted(fault.title(), fault.span().from(), miss));
        }

        /** The operator keeps only the last few objects, so they are collected as the run goes. */
        private void noteBackupJobs() {
            for (JsonNode job : ground.get("kvbackups").path("items")) {
                String phase = job.at("/status/phase").asText();
                assertThat(phase).as("%s", job.path("status")).isNotIn("Failed", "Partial");
                backupJobs.put(job.at("/metadata/name").asText(), phase);
            }
            assertThat(cluster.field(".status.backup.rehearsalFailure")).isEmpty();
        }

        /**
         * The last writes must be in the change log alone, so no backup may follow them before the last point. One
         * precedes them, because the log may miss sloppy writes from the time of a fault.
         */
        Ended endUnharmed() throws IOException {
            ground.patchSpec(cluster.name(), "{'backup':{'schedule':null,'rehearse':null}}");
            log.finishRestore();
            backUp("base");
            log.awaitPointAfter(Instant.now());
            load.close();
            load.assertRight();
            load.verify(cluster::client);
            note("No answer was wrong, no connection hung, and the cluster holds all that was acknowledged.");
            Instant lastPoint = log.awaitPointAfter(Instant.now());
            note(log.summary());
            String lastBackup = backUp("last");
            // An idle point has no manifest, and a new cluster refuses a time after the last one. A backup causes one.
            log.awaitPointAfter(Instant.now());
            noteBackupJobs();
            cluster.crashes().assertNone();
            assertThat(SoakRecorder.loggedErrors(directory, cluster.name())).isEmpty();
            note("No process crashed, and no node logged an error.");
            return new Ended(load, cluster.survivor(), lastPoint, lastBackup);
        }

        /** Returns the backup's id. */
        private String backUp(String name) {
            ground.declare("KVBackup", name, "cluster: " + cluster.name());
            SoakCluster.await(
                    "the backup " + name + " has ended",
                    () -> List.of("Completed", "Failed", "Partial")
                            .contains(ground.read("{.status.phase}", "kvbackup/" + name)));
            JsonNode status = ground.get("kvbackup/" + name).path("status");
            assertThat(status.path("phase").asText()).as("%s", status).isEqualTo("Completed");
            ground.run("delete", "kvbackup/" + name);
            return status.path("backup").asText();
        }
    }

    private List<Measure> grownOn(String survivor) {
        if (CYCLES < 3) {
            note("Growth is judged only in runs of 90 minutes or more.");
            return List.of();
        }
        List<Measure> grown = new ArrayList<>();
        for (Measure measure : Measure.RESOURCES) {
            double before = timeline.level(measure, survivor, cycles.get(1));
            double after = timeline.level(measure, survivor, cycles.getLast());
            note("%s, on %s: %.0f in the second cycle, and %.0f in the last."
                    .formatted(measure.title(), survivor, before, after));
            if (after > (measure == Measure.MEMORY ? before + MAX_MEMORY_GROWTH_MIB : before * MAX_GROWTH)) {
                grown.add(measure);
            }
        }
        return Collections.unmodifiableList(grown);
    }

    private void note(String finding) {
        findings.add(finding);
        System.out.println(finding);
    }

    private void writePage(String state) throws IOException {
        String title = "Soak test of " + MINUTES + " minutes with seed " + SEED + ": " + state;
        Files.writeString(directory.resolve("index.html"), SoakPage.of(title, findings, timeline));
    }
}
