package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.ground.Release;
import dev.kvorum.testkit.Minio;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets the operator of a release bootstrap a cluster, and updates under load: first the operator to this checkout,
 * then the nodes, and then either the nodes back, or on to a closed cluster. No request may fail if retried once, and
 * nothing may be lost.
 *
 * <p>With {@code -Dkvorum.e2e.large=true} there are more nodes, shards and load, and the operator of the last
 * release repeats both updates of the nodes.
 */
@Needs({Ability.CHART, Ability.POD_NETWORK, Ability.LOAD_IMAGES})
@Order(Grounds.AFTER_DEMO)
class UpgradeE2E {

    private static final boolean IS_LARGE = Boolean.getBoolean("kvorum.e2e.large");
    private static final int NODES = IS_LARGE ? 6 : 3;
    private static final int SHARDS = IS_LARGE ? 256 : 16;
    private static final int PER_SECOND = IS_LARGE ? 500 : Grounds.IS_FULL_RUN ? 100 : 20;
    private static final String FIRST = "0.1.0";
    private static final List<String> REDIS = List.of("single:3", "spread");
    private static final String CLUSTER = "aged";
    private static final String ITS_OWN = "kvorum.dev/cluster=" + CLUSTER;

    /**
     * Nodes restart one at a time, and each may warm up for a minute. Stopping and starting take longer in the large
     * cluster, which saturates two cores.
     */
    private static final Duration LIMIT =
            Duration.ofSeconds(60 + (IS_LARGE ? 90 : 60)).multipliedBy(NODES);

    private final Ground ground = Grounds.empty();
    private final Release head = Release.at(ground.home());
    private Release operator = head;
    private long stepBegunNs = System.nanoTime();

    @AfterEach
    void leaveTheGroundAsItWas() {
        ground.kubectl("delete", "kvbackup,kvrestore", CLUSTER, "--ignore-not-found");
        ground.kubectl("delete", SecuredCluster.USER, "secret/s3-keys", "secret/backup-key", "--ignore-not-found");
        ground.kubectl("delete", "kvc/" + CLUSTER, "--ignore-not-found");
        ground.kubectl("delete", "pvc,secret", "-l", ITS_OWN, "--wait=false");
        if (!operator.equals(head)) {
            install(head);
        }
    }

    @Test
    void fromTheLastReleaseAndBackNothingFailsAndNothingIsLost(@TempDir Path directory) throws Exception {
        assumeTrue(Minio.isInstalled(), "minio is not installed");
        Release last = Release.last(ground.home());
        try (S3Server s3 = new S3Server(directory, ground)) {
            ground.apply(S3Server.SECRETS);
            boolean hasRedis = !last.version().equals("0.2.0");
            beginWith(last, (hasRedis ? RedisLoad.BUCKETS : "") + """
                      - {name: shop, mode: leader, oneSlot: true}
                      backup: {store: %s}
                    """.formatted(s3.store()));
            try (RetryingClient user = userOverTls();
                    CollectionLoad saved = new CollectionLoad(user, "saved-", 100);
                    CollectionLoad growing = new CollectionLoad(user, "growing-", 100);
                    RedisLoad redis = new RedisLoad(() -> ground.doors(CLUSTER), hasRedis ? REDIS : List.of())) {
                complete("KVBackup", "full: true");
                saved.delete();
                growing.start();
                upgradeAndDowngrade(last, () -> {
                    complete("KVRestore", "backup: latest, bucket: shop, prefix: saved-");
                    done(saved.endUnharmed() + " elements of each collection are restored");
                });
                done("%d elements in each collection, over TLS; %d requests tried twice"
                        .formatted(growing.endUnharmed(), user.retries()));
                done(redis.endUnharmed());
            }
        }
    }

    @Test
    void continuousBackupWaitsUntilTheNodesAreUpgraded(@TempDir Path directory) throws Exception {
        assumeTrue(Minio.isInstalled(), "minio is not installed");
        try (S3Server s3 = new S3Server(directory, ground)) {
            ground.apply(S3Server.SECRETS);
            beginWith(Release.of(ground.home(), "0.3.0"), RedisLoad.BUCKETS + "  backup: {store: " + s3.store() + "}");
            changeOperator(head);
            try (RedisLoad redis = new RedisLoad(() -> ground.doors(CLUSTER), REDIS)) {
                List<Node> before = ground.nodes(CLUSTER);
                ground.patchSpec(CLUSTER, "{'backup':{'continuous':{}}}");
                awaitArchiving("False NodesTooOld .*" + CLUSTER + "-zone-.*update spec.image.*");
                complete("KVBackup", "full: true");
                ground.awaitReady(CLUSTER, LIMIT);
                assertThat(ground.nodes(CLUSTER)).as("the running nodes").isEqualTo(before);

                roll(head);
                awaitArchiving("True .*");
                done(redis.endUnharmed());
            }
        }
    }

    private void awaitArchiving(String pattern) {
        SecuredCluster cluster = new SecuredCluster(ground, CLUSTER);
        await().untilAsserted(() ->
                assertThat(cluster.condition("kvc/" + CLUSTER, "Archiving")).matches(pattern));
        done("Archiving is " + cluster.condition("kvc/" + CLUSTER, "Archiving"));
    }

    @Test
    void fromTheFirstReleaseAndBackNothingFailsAndNothingIsLost() throws Exception {
        Release first = Release.of(ground.home(), FIRST);
        beginWith(first, "");
        upgradeAndDowngrade(first, () -> {});
    }

    private RetryingClient userOverTls() {
        ground.declare("KVUser", "shop", "cluster: {name: " + CLUSTER + "}, defaultBucket: shop");
        SecuredCluster secured = new SecuredCluster(ground, CLUSTER);
        secured.awaitUser();
        secured.awaitNodes(node -> assertThat(node.at("/keys/use").asText())
                .as("TLS between nodes")
                .isEqualTo("1"));
        RetryingClient user = new RetryingClient(() -> ground.doors(CLUSTER));
        user.use(secured.binding());
        return user;
    }

    private void complete(String kind, String fields) {
        ground.declare(kind, CLUSTER, "cluster: " + CLUSTER + ", " + fields);
        await().untilAsserted(() ->
                assertThat(ground.peek("{.status}", kind, CLUSTER)).contains("\"phase\":\"Completed\""));
        done("the " + kind + " is completed");
    }

    private void upgradeAndDowngrade(Release last, UnderLoad.Change whileUpgraded) throws Exception {
        try (RetryingClient client = new RetryingClient(() -> ground.doors(CLUSTER));
                OpenLoad values = new OpenLoad(client, "value-", 5 * PER_SECOND, PER_SECOND, 30);
                CounterLoad counters = new CounterLoad(client, "counter-", PER_SECOND / 5);
                KeyLives lives = new KeyLives(client, ground.doors(CLUSTER).getFirst(), PER_SECOND / 10)) {
            for (Release next : IS_LARGE ? List.of(head, last) : List.of(head)) {
                changeOperator(next);
                roll(head);
                lives.check();
                whileUpgraded.happen();
                roll(last);
            }
            endUnharmed(values, counters);
            assertThat(lives.end()).isEmpty();
            assertThat(lives.written()).isGreaterThan(PER_SECOND / 2);
            done("%d keys that stay, go or expire; %d requests tried twice"
                    .formatted(lives.written(), client.retries() + lives.retries()));
        }
    }

    /** One client keeps its connections through the changes. The other shakes hands and logs in for each request. */
    @Test
    void afterTheRollClosingAndRotatingFailNoAttempt() throws Exception {
        beginWith(Release.of(ground.home(), FIRST), "");
        changeOperator(head);
        ground.configureOperator("KVORUM_OPERATOR_CA_OVERLAP=" + Closing.OVERLAP);
        try (RetryingClient lasting = new RetryingClient(() -> ground.doors(CLUSTER));
                RetryingClient brief = new RetryingClient(() -> ground.doors(CLUSTER));
                OpenLoad values = new OpenLoad(lasting, "value-", 5 * PER_SECOND, 3 * PER_SECOND, 33);
                CounterLoad counters = new CounterLoad(brief, "counter-", PER_SECOND / 20)) {
            brief.connectForEachRequest();
            roll(head);
            // An idle connection to a pod of before the roll would fail its next request.
            lasting.reconnect();
            await().until(() -> lasting.isUndisturbed() && brief.isUndisturbed());
            done(values.succeeded() + " reads and writes, " + (lasting.retries() + brief.retries()) + " tried twice");

            var closing = new Closing(new SecuredCluster(ground, CLUSTER), List.of(lasting, brief), this::done);
            closing.carryOut();
            endUnharmed(values, counters);
            closing.assertNoAttemptFailed();
        } finally {
            ground.configureOperator("KVORUM_OPERATOR_CA_OVERLAP-");
        }
    }

    /**
     * Applies the release's own example, because its definition may not know all fields of ours.
     *
     * @param furtherSpec lines to append; the example ends with its list of buckets
     */
    private void beginWith(Release release, String furtherSpec) throws IOException {
        release.images().forEach(ground::load);
        done("built and loaded " + release.version());
        install(release);
        ground.apply(Files.readString(release.home().resolve("examples/kvcluster.yaml"))
                        .replace("name: demo", "name: " + CLUSTER)
                        .replaceFirst("replicas: 3", "replicas: " + NODES + "\n  shards: " + SHARDS)
                + furtherSpec);
        awaitReady(release);
        done("founded " + NODES + " nodes of " + release.version());
    }

    private void changeOperator(Release release) {
        List<Node> before = ground.nodes(CLUSTER);
        install(release);
        // Once it has made this object again, the new operator has seen the cluster.
        ground.run("delete", "pdb/" + CLUSTER);
        await().until(() -> ground.kubectl("get", "pdb/" + CLUSTER).code() == 0);
        ground.awaitReady(CLUSTER, LIMIT);
        // An older operator may restart nodes, to take out of their pods what it does not know.
        if (release.equals(head)) {
            assertThat(ground.nodes(CLUSTER))
                    .as("an update of the operator restarts no node")
                    .isEqualTo(before);
        }
    }

    private void install(Release release) {
        operator = release;
        ground.upgradeOperator(release.home(), "--reset-values");
        await().until(() -> imageOfTheLeader().equals(release.operatorImage()));
        done("the operator of " + release.version() + " leads");
    }

    private String imageOfTheLeader() {
        String leader = ground.operator();
        return leader.isEmpty() ? "" : ground.peek("{.spec.containers[0].image}", "pod", leader, "-n", "kvorum-system");
    }

    private void roll(Release release) {
        List<Node> before = ground.nodes(CLUSTER);
        // The operator of 0.2.0 does not know spec.pod.env.
        String pod = IS_LARGE ? "{}" : ShortLivedNodes.POD;
        ground.patchSpec(CLUSTER, "{'image':'" + release.nodeImage() + "','pod':" + pod + "}");
        awaitReady(release);
        assertThat(ground.nodes(CLUSTER)).hasSize(NODES).doesNotContainAnyElementsOf(before);
        done("all nodes run " + release.version());
    }

    /** Waits until the status is of the present spec, is Ready, and says that all nodes run this release. */
    private void awaitReady(Release release) {
        String path = "{.metadata.generation} {.status.observedGeneration} {.status.version}"
                + " {.status.conditions[?(@.type==\"Ready\")]['status', 'message']}";
        await().untilAsserted(() ->
                assertThat(ground.peek(path, "kvc/" + CLUSTER)).matches("(\\d+) \\1 " + release.version() + " True.*"));
    }

    private void endUnharmed(OpenLoad values, CounterLoad counters) throws IOException {
        values.stop();
        CounterLoad.Tally tally = counters.end();
        List<String> missing = values.missing();
        done("%d reads and writes, %d increments".formatted(values.succeeded(), tally.acknowledged()));
        assertThat(List.of(missing, values.failures(), counters.failures()))
                .allSatisfy(failures -> assertThat(failures).isEmpty());
        assertThat(tally.lost()).as("lost counts").isZero();
        assertThat(tally.doubled()).as("doubled counts").isZero();
        assertThat(List.of(values.written(), tally.acknowledged())).allMatch(count -> count > PER_SECOND / 2);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1));
    }

    private void done(String step) {
        long nowNs = System.nanoTime();
        System.out.println("upgrade, " + Duration.ofNanos(nowNs - stepBegunNs).toSeconds() + " s: " + step);
        stepBegunNs = nowNs;
    }
}
