package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Minio;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs a cluster up to S3, in full and then incrementally under load, deletes its namespace, and restores it. */
@Needs({Ability.CONTAINERS, Ability.POD_NETWORK, Ability.SIX_NODES, Ability.KILL_NODE})
@Order(Grounds.AFTER_DEMO)
class BackupE2E {

    private static final String NAMESPACE = "doomed";
    private static final int CHANGED = 200;

    private final Ground ground = Grounds.empty();
    private final OwnCluster cluster = new OwnCluster(ground, NAMESPACE, "saved");
    private final RetryingClient client = new RetryingClient(cluster::doors);
    private S3Server s3;

    @BeforeEach
    void startStore(@TempDir Path directory) throws IOException {
        assumeTrue(Minio.isInstalled(), "minio is not installed");
        s3 = new S3Server(directory, ground);
    }

    @AfterEach
    void clearUp() throws IOException {
        try (var _ = s3;
                client) {
            ground.deleteNamespace(NAMESPACE);
        }
    }

    @Test
    void aDeletedNamespaceComesBackOnMoreNodes() throws Exception {
        loseAndRestore(new Filling(5_000, 200), 4, () -> {});

        client.call(0, "SET", "changed-1", "newer");
        client.call(0, "DEL", "changed-3");
        ground.apply("""
                apiVersion: kvorum.dev/v1alpha1
                kind: KVRestore
                metadata: {generateName: undo-, name: undo-x7k2p}
                spec: {cluster: saved, backup: latest, bucket: default, prefix: changed-, merge: true}
                """, "-n", NAMESPACE);
        awaitCompleted("kvrestore/undo-x7k2p");
        assertThat(client.call(0, "GET", "changed-1").text()).isEqualTo("newer");
        assertThat(client.call(0, "GET", "changed-3").text()).isEqualTo("new");
    }

    @Test
    void aMillionKeysOutlastFourKills() throws Exception {
        loseAndRestore(new Filling(1_000_000, 200), 6, () -> {
            amidTheBackup("a source", () -> kill(node -> !leads(node)));
            amidTheBackup("the leader", () -> kill(this::leads));
            amidTheBackup("the operator", ground::killOperator);
            amidTheBackup("the S3 server", s3::kill);
            cluster.await(
                    "the job names the cause",
                    _ -> lastJob().at("/cause/code").asText().equals("store_unavailable"));
            s3.startAgain();
        });
    }

    private void loseAndRestore(Filling filling, int nodesAfter, UnderLoad.Change faults) throws Exception {
        create(3, "512Ki");
        for (int key = 0; key < CHANGED; key++) {
            client.call(key, "SET", "changed-" + key, "old");
        }
        ask("KVBackup", "first", "full: true");
        awaitCompleted("kvbackup/first");
        filling.write(cluster.doors());
        cluster.underLoad("backup", () -> changeAndBackUp(faults));
        assertThat(lastJob().path("parent").isTextual()).as("incremental").isTrue();

        ground.deleteNamespace(NAMESPACE);
        long begunNs = System.nanoTime();
        create(nodesAfter, "50Mi");
        System.out.printf(Locale.ROOT, "restored in %.0f s%n", ScaledCluster.secondsSince(begunNs));
        assertThat(filling.missing(cluster.doors())).as("missing keys").isZero();
        for (int key = 0; key < CHANGED; key++) {
            assertThat(client.call(key, "GET", "changed-" + key).text()).isEqualTo(key % 2 == 0 ? null : "new");
        }
    }

    private void changeAndBackUp(UnderLoad.Change faults) throws Exception {
        for (int key = 0; key < CHANGED; key += 2) {
            client.call(key, "DEL", "changed-" + key);
            client.call(key, "SET", "changed-" + (key + 1), "new");
        }
        ask("KVBackup", "second", "full: false");
        faults.happen();
        awaitCompleted("kvbackup/second");
    }

    private void create(int nodes, String rate) throws IOException {
        ground.run("create", "namespace", NAMESPACE);
        ground.apply(S3Server.SECRETS, "-n", NAMESPACE);
        cluster.create("""
                {'replicas':%d,'backup':{'store':%s,'bytesPerSecondPerNode':'%s'},
                 'restore':{'backup':'latest','ifNone':'Empty'}}""".formatted(nodes, s3.store(), rate));
        client.reconnect();
    }

    private void ask(String kind, String name, String fields) {
        ground.declare(kind, name, "cluster: saved, " + fields, "-n", NAMESPACE);
    }

    private void awaitCompleted(String job) {
        cluster.await(
                job + " has ended", _ -> status(job).path("phase").asText().matches("Completed|Partial|Failed"));
        JsonNode status = status(job);
        System.out.println(job + ": " + status);
        assertThat(status.path("phase").asText()).isEqualTo("Completed");
    }

    private JsonNode status(String job) {
        return ground.get(job, "-n", NAMESPACE).path("status");
    }

    /** Strikes when the running backup has made further progress. */
    private void amidTheBackup(String victim, UnderLoad.Change fault) throws Exception {
        cluster.await("the backup runs", _ -> lastJob().path("phase").asText().equals("running"));
        int before = lastJob().path("rangesDone").asInt();
        cluster.await("the backup goes on", _ -> lastJob().path("rangesDone").asInt() > before);
        JsonNode job = lastJob();
        assertThat(job.path("phase").asText()).isEqualTo("running");
        System.out.println("killing " + victim + " at range " + job.path("rangesDone") + " of " + job.path("ranges"));
        fault.happen();
    }

    private JsonNode lastJob() {
        JsonNode jobs = cluster.ask("/admin/v1/jobs").getFirst().path("jobs");
        return jobs.path(jobs.size() - 1);
    }

    private boolean leads(Node node) {
        return cluster.seen().cluster().at("/status/ring/leader").asText().equals(node.name());
    }

    private void kill(Predicate<Node> which) {
        Node victim =
                cluster.seen().readyNodes().stream().filter(which).findFirst().orElseThrow();
        ground.kill(List.of(victim));
        cluster.await(victim.name() + " has restarted", now -> !now.processes().containsValue(victim.process()));
        cluster.awaitWhole(3);
    }
}
