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
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.SlowLinks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * The soak test: a {@link SoakLoad} under {@link SoakFaults}, on a cluster with TLS, users, backups and autoscaling.
 * The load has a rush in each cycle of about half an hour, for which the cluster grows to six nodes. The first cycle
 * fills the caches. A node that is never restarted must then need no more resources in the last cycle than in the
 * second. In the end, a new cluster is restored from the last backup, and must hold all that was acknowledged.
 * A miss of {@link Availability} fails the test only then, so that one run shows all of them.
 */
@Needs({Ability.LOOPBACK_FILTER, Ability.LOOP_DEVICES, Ability.SIX_NODES})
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
    private static final Duration ROUND_TRIP = Duration.ofMillis(1);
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

    private record Ended(SoakLoad load, String survivor, String lastBackup) {}

    @Test
    void faultsAndResizesLoseNothingAndLeakNothing() throws IOException {
        assumeTrue(SlowLinks.isAvailable(), "iptables is not installed");
        Directories.delete(directory);
        Files.createDirectories(directory);
        try (Closeable _ = this::cleanUp) {
            Ended ended = soak();
            List<Measure> grown = grownOn(ended.survivor);
            String backup = ended.lastBackup;
            String restore = "restore: {backup: " + backup + ", store: {claimName: soak-backups, prefix: soak}}";
            try (SoakCluster restored = new SoakCluster(ground, "restored", restore)) {
                ended.load.verify(restored::client);
                new SoakFaults(ground, restored, timeline, SEED).assertNoCrash();
                assertThat(SoakRecorder.loggedErrors(logs, restored.name())).isEmpty();
            }
            note("A new cluster was restored from the last backup, " + backup + ", and holds the same.");
            assertThat(misses).as("the misses of availability").isEmpty();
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
        ground.kubectl("delete", "pvc/soak-backups", "--wait=false");
    }

    private Ended soak() throws IOException {
        String backups = "backup: {store: {claimName: soak-backups, prefix: soak}, schedule: '*/2 * * * *',"
                + " rehearse: '5-59/10 * * * *', fullEvery: 10m, keep: 20m}";
        try (var cluster = new SoakCluster(ground, "soak", backups);
                var links = cluster.slowLinks();
                var load = new SoakLoad(cluster::client, throughput, SEED)) {
            List<Node> firstNodes = cluster.findNodes();
            load.start(cluster.javaClient());
            links.delay(ROUND_TRIP);
            cluster.syncs().delayAll(SYNC);
            load.awaitProgress();
            cluster.allowSixNodes();
            begunNs = System.nanoTime();
            for (Node node : firstNodes) {
                load.startOn(node.name(), bucket -> cluster.clientOf(node, bucket), availability, timeline);
            }
            var faults = new SoakFaults(ground, cluster, timeline, SEED);
            Run run;
            try (Closeable _ = () -> noteTotals(cluster, load, faults);
                    var recorder = new SoakRecorder(cluster, timeline, throughput, logs, directory)) {
                run = new Run(cluster, load, faults, recorder);
                for (int cycle = 0; cycle < CYCLES; cycle++) {
                    run.runCycle(60.0 * MINUTES / CYCLES);
                }
                while (MINUTES >= CYCLE_MINUTES && !faults.hasInjectedEachKind()) {
                    run.disturb();
                }
            }
            return new Ended(load, cluster.survivor(), run.endUnharmed());
        }
    }

    private void noteTotals(SoakCluster cluster, SoakLoad load, SoakFaults faults) {
        note(faults.count() + " faults and " + 2 * cycles.size() + " resizes have ended.");
        note("Availability was missed " + misses.size() + " times.");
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
        private final Node survivor;
        private String oldestBackup = "";

        Run(SoakCluster cluster, SoakLoad load, SoakFaults faults, SoakRecorder recorder) {
            this.cluster = cluster;
            this.load = load;
            this.faults = faults;
            this.recorder = recorder;
            this.survivor = cluster.findNodes().getFirst();
        }

        void runCycle(double seconds) throws IOException {
            double from = timeline.now();
            int backups = Collections.frequency(backupJobs.values(), "Completed");
            String rehearsed = cluster.field(".status.backup.lastRehearsed");
            double planned = cycles.size() * seconds;
            disturbUntil(planned + 0.3 * seconds);
            load.beginRush();
            resizeUntil(6, planned + 0.65 * seconds);
            load.endRush();
            resizeUntil(3, planned + seconds);
            assertThat(Collections.frequency(backupJobs.values(), "Completed"))
                    .as("the completed backup jobs")
                    .isGreaterThan(backups);
            if (seconds >= SURE_REHEARSAL_SECONDS) {
                assertThat(cluster.field(".status.backup.lastRehearsed"))
                        .as("the last rehearsal")
                        .isNotEqualTo(rehearsed);
            }
            String oldest = cluster.oldestBackup();
            assertThat(oldest).as("the oldest backup, as others expire").isGreaterThan(oldestBackup);
            oldestBackup = oldest;
            cycles.add(new Timeline.Span(from, timeline.now()));
        }

        /** The autoscaler starts no scale-down while nodes keep failing, so faults wait until it has decided. */
        private void resizeUntil(int size, double endSecond) throws IOException {
            SoakCluster.await("the autoscaler wants " + size + " nodes", () -> {
                load.assertRight();
                return cluster.field(".status.autoscaler.targetReplicas").equals(Integer.toString(size));
            });
            System.out.printf("%5.0f s: %s%n", timeline.now(), cluster.field(".status.autoscaler.reason"));
            disturbUntil(endSecond);
            SoakCluster.await("the cluster has " + size + " nodes", () -> {
                load.assertRight();
                return cluster.findNodes().size() == size && cluster.isSettled();
            });
        }

        private void disturbUntil(double endSecond) throws IOException {
            do {
                disturb();
            } while (timeline.now() < endSecond);
        }

        void disturb() throws IOException {
            SoakFaults.Injected fault = faults.injectNext();
            load.awaitProgress();
            judge(fault);
            assertThat(cluster.findNodes()).as("the running nodes").contains(survivor);
            noteBackupJobs();
            writePage("running");
            // The sample stalls the node, which needs the rest to get its homes back before the next fault.
            recorder.sampleHeap(survivor);
            Pause.of(REST);
        }

        private void judge(SoakFaults.Injected fault) {
            Availability.Verdict verdict = availability.judge(fault.span(), fault.healthy());
            System.out.printf("%5.0f s:   %s%n", timeline.now(), verdict.summary());
            for (String miss : verdict.misses()) {
                System.out.printf("%5.0f s:   MISSED: %s%n", timeline.now(), miss);
                misses.add("During the %s at %.0f s, %s."
                        .formatted(fault.title(), fault.span().from(), miss));
            }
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

        /** Returns the id of the last backup. */
        String endUnharmed() throws IOException {
            load.close();
            load.assertRight();
            load.verify(cluster::client);
            note("No answer was wrong, no connection hung, and the cluster holds all that was acknowledged.");
            ground.declare("KVBackup", "last", "cluster: soak");
            SoakCluster.await(
                    "the last backup has ended",
                    () -> List.of("Completed", "Failed", "Partial")
                            .contains(ground.get("kvbackup/last")
                                    .at("/status/phase")
                                    .asText()));
            JsonNode status = ground.get("kvbackup/last").path("status");
            assertThat(status.path("phase").asText()).as("%s", status).isEqualTo("Completed");
            ground.run("delete", "kvbackup/last");
            noteBackupJobs();
            faults.assertNoCrash();
            assertThat(SoakRecorder.loggedErrors(directory, cluster.name())).isEmpty();
            note("No process crashed, and no node logged an error.");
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
        return grown;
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
