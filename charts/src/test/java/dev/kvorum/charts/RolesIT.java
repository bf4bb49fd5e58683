package dev.kvorum.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.charts.Manifests.Kind;
import dev.kvorum.charts.stand.Stand;
import dev.kvorum.charts.stand.StandCluster;
import dev.kvorum.charts.stand.StandOperator;
import dev.kvorum.charts.stand.StandUser;
import dev.kvorum.local.api.Guard;
import dev.kvorum.local.objects.DeleteOptions;
import dev.kvorum.local.objects.Meta;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the chart's RBAC roles grant exactly what the operator uses, and that the operator survives a missing
 * permission.
 *
 * <p>The scenario here must make the operator use every granted permission. The operator's unit tests also check the
 * roles: their fake API server refuses requests that these do not grant.
 */
class RolesIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int SERVERS = 5;
    private static final int MISSING_PER_RUN = "all".equals(System.getenv("GROUNDS")) ? 1 : 6;
    private static final Path ROLES = Path.of("kustomize/operator.yaml");

    private static final String NAME_TAKEN = "the name is taken";

    private static final String BROKEN = StandCluster.THREE + """
            image: kvorum/kv-node:broken
            monitoring: {serviceMonitor: true}
            """;

    private static final String MENDED = """
            replicas: 1
            shards: 16
            zones: [{name: zone-a}]
            replication: {factor: 1}
            storage: {size: 1Gi, whenScaled: Delete}
            """;

    private static final String CHANGED = MENDED + "config: {requestTimeoutMs: 1900}\n";

    private static final String BACKED_UP = CHANGED + """
            backup:
              store: {s3: {bucket: backups, endpoint: "http://127.0.0.1:1", workloadIdentity: true}}
              schedule: "0 0 29 2 *"
            """;
    private static final String BACKUPS = "kvbackups.kvorum.dev";
    private static final String RESTORES = "kvrestores.kvorum.dev";
    private static final List<String> REPAIRED = List.of(
            "statefulsets.apps",
            "services",
            "configmaps",
            "secrets",
            "serviceaccounts",
            "networkpolicies.networking.k8s.io");

    @TempDir
    Path directory = Path.of("");

    @Test
    void rolesGrantExactlyWhatTheOperatorDoes() throws IOException {
        SortedSet<Grant> done = new ConcurrentSkipListSet<>();
        Guard recorder = call -> {
            done.add(Grant.of(call));
            return true;
        };
        try (Stand stand = new Stand(directory, recorder);
                StandOperator operator = stand.operator("first")) {
            operator.start();
            live(stand.demo());
            backUp(stand.demo());
        }

        assertThat(done).isEqualTo(granted());
    }

    @Test
    void rolesHaveNoWildcards() throws IOException {
        assertThat(granted())
                .hasSizeGreaterThan(40)
                .allSatisfy(grant -> assertThat(grant.toString()).doesNotContain("*"));
    }

    /**
     * For each RBAC permission, runs an operator that lacks it. The operator must report the missing permission, stay
     * up, and continue once it is granted.
     */
    @Test
    void withoutAnyOneGrantTheOperatorSaysWhatItLacksAndGoesOnOnceItHasIt() throws Exception {
        List<List<Grant>> runs = new ArrayList<>();
        granted().stream()
                .collect(Collectors.partitioningBy(RolesIT::isForBackups))
                .values()
                .forEach(grants -> runs.addAll(deal(grants, Math.ceilDiv(grants.size(), MISSING_PER_RUN))));
        List<Future<?>> shares = new ArrayList<>();
        try (var log = new LogLines();
                var threads = Executors.newFixedThreadPool(SERVERS)) {
            for (List<List<Grant>> share : deal(runs, SERVERS)) {
                Path state = directory.resolve("server-" + shares.size());
                shares.add(threads.submit(() -> liveWithoutEach(share, state, log)));
            }
            for (Future<?> share : shares) {
                share.get();
            }
        }
    }

    private static boolean isForBackups(Grant grant) {
        return grant.resource().matches("kv(backups|restores).*");
    }

    /** Distributes the items round-robin, so that neighbours get into different lists. */
    private static <T> List<List<T>> deal(List<T> items, int lists) {
        return IntStream.range(0, lists)
                .mapToObj(first -> IntStream.iterate(first, index -> index < items.size(), index -> index + lists)
                        .mapToObj(items::get)
                        .toList())
                .toList();
    }

    /** Runs the test scenario once for each list of missing RBAC permissions. All runs share one API server. */
    private static @Nullable Void liveWithoutEach(List<List<Grant>> runs, Path state, LogLines log) throws Exception {
        Set<Grant> lacking = new ConcurrentSkipListSet<>();
        try (Stand stand = new Stand(state, call -> !lacking.contains(Grant.of(call)))) {
            for (List<Grant> grants : runs) {
                lacking.addAll(grants);
                liveWithout(grants, stand, lacking, log);
            }
        }
        return null;
    }

    private static void liveWithout(List<Grant> grants, Stand stand, Set<Grant> lacking, LogLines log)
            throws InterruptedException {
        String name = nameOf(grants.getFirst());
        StandCluster cluster = stand.alone(name);
        try (StandOperator operator = stand.operatorOf(name)) {
            Thread administrator = Thread.ofVirtual()
                    .start(() -> await().atMost(PATIENCE).until(() -> {
                        lacking.removeIf(grant ->
                                said(grant, cluster, operator, log).stream().anyMatch(grant::isComplaint));
                        return lacking.isEmpty();
                    }));
            operator.start();
            if (isForBackups(grants.getFirst())) {
                backUp(cluster);
            } else {
                live(cluster);
            }
            administrator.join(PATIENCE);
            assertThat(lacking).as("%s were missed, and then granted", grants).isEmpty();
            assertThat(operator.exits()).isZero();
        }
        cluster.deleteNamespace();
    }

    /**
     * The name for the test run in which the operator lacks this RBAC permission. The run's operator, namespace and
     * KVCluster all get this name.
     */
    private static String nameOf(Grant grant) {
        return "%s-%s".formatted(grant.verb(), grant.resource().replace('/', '-'));
    }

    /**
     * Collects the messages in which the operator could complain that it lacks the RBAC permission {@code about}. They
     * come from the KVCluster's status, the operator's readiness probe and its log.
     */
    private static List<String> said(Grant about, StandCluster cluster, StandOperator operator, LogLines log) {
        List<String> said = new ArrayList<>(cluster.messages());
        said.add(operator.lease().getData().toString());
        said.addAll(log.about(about.resource()));
        return said;
    }

    /** A cluster that requires a password without saying so gets a KVUser from the operator. */
    private static void getFirstUser(StandCluster cluster) {
        cluster.ask(CHANGED + "security: {tls: Optional, anonymous: false}");
        until(
                cluster,
                () -> cluster.objects("secrets").stream()
                        .map(secret -> Base64.getDecoder()
                                .decode(secret.at("/data/policy.yaml").asText()))
                        .anyMatch(policy -> new String(policy, StandardCharsets.UTF_8).contains("anonymous: false")));
        cluster.ask(CHANGED + "security: {}");
        until(
                cluster,
                () -> cluster.user()
                        .find("kvusers.kvorum.dev", cluster.namespace(), cluster.name() + "-app")
                        .isPresent());
        cluster.ask(CHANGED);
    }

    /**
     * Runs a scenario in which the operator needs all its permissions. First an unrelated pod has the name of one of
     * the cluster's pods, and the spec names a broken image. Then the spec is corrected, objects are edited by hand,
     * and a changed setting causes a rolling restart. At last a user is added.
     */
    private static void live(StandCluster cluster) {
        ObjectNode other = cluster.takePodName("-zone-a-0");
        cluster.ask(BROKEN);
        until(cluster, () -> isExplained(cluster));
        cluster.user().delete("pods", other, DeleteOptions.now(Meta.uid(other)));
        until(cluster, () -> cluster.pods().size() == 3);
        until(
                cluster,
                () -> cluster.objects("servicemonitors.monitoring.coreos.com").size() == 1);
        cluster.ask(MENDED);
        until(cluster, () -> cluster.objects("services").size() == 2);
        until(cluster, () -> cluster.holds("Ready"));
        until(cluster, () -> countClaims(cluster) == 1);
        List<String> pods = cluster.pods().stream().map(Meta::uid).toList();
        REPAIRED.forEach(resource -> cluster.edit(resource, RolesIT::damage));
        cluster.ask(CHANGED);
        until(cluster, () -> cluster.pods().stream().map(Meta::uid).noneMatch(pods::contains));
        until(cluster, () -> isRepaired(cluster));
        StandUser app = new StandUser(cluster, "app").create("");
        until(cluster, () -> app.reason().equals("Active"));
        getFirstUser(cluster);
        askForReplacement(cluster);
    }

    /** The schedule makes its first KVBackup at once, and keeps only five. */
    private static void backUp(StandCluster cluster) {
        cluster.ask(BACKED_UP);
        cluster.wish(BACKUPS, "metadata: {name: asked}");
        cluster.wish(RESTORES, "metadata: {name: undo}\nspec: {bucket: default}");
        until(cluster, () -> cluster.reasons(RESTORES).equals(List.of("RestoreCompleted")));
        until(cluster, () -> cluster.reasons(BACKUPS).equals(Collections.nCopies(2, "BackupCompleted")));
        for (int i = 0; i < 5; i++) {
            cluster.wish(BACKUPS, "metadata: {name: more-" + i + ", labels: {kvorum.dev/scheduled: 'true'}}");
        }
        until(cluster, () -> cluster.reasons(BACKUPS).equals(Collections.nCopies(6, "BackupCompleted")));
    }

    /** The operator reads the hosts and the volume, and keeps the only copy. */
    private static void askForReplacement(StandCluster cluster) {
        cluster.edit(
                "persistentvolumeclaims",
                claim -> claim.withObject("/metadata/annotations").put("kvorum.dev/replace", "true"));
        until(cluster, () -> cluster.messages().stream().anyMatch(said -> said.contains("writes could be lost")));
    }

    /**
     * Waits until the condition holds. On a timeout, the error shows the KVCluster's name, status messages and pods.
     * The name tells the first RBAC permission that the operator was denied in this run.
     */
    private static void until(StandCluster cluster, BooleanSupplier condition) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(condition.getAsBoolean())
                        .as(() -> cluster.name() + " says " + cluster.messages() + " of the pods " + cluster.pods())
                        .isTrue());
    }

    private static long countClaims(StandCluster cluster) {
        return cluster.objects("persistentvolumeclaims").stream()
                .filter(claim -> !Meta.isDeleting(claim))
                .count();
    }

    private static boolean isRepaired(StandCluster cluster) {
        return REPAIRED.stream()
                .flatMap(resource -> cluster.objects(resource).stream())
                .noneMatch(RolesIT::isDamaged);
    }

    /**
     * Posts a FailedCreate event on the StatefulSet of the missing pod, and returns whether the KVCluster's status
     * quotes it. The operator can know the text only by reading events.
     */
    private static boolean isExplained(StandCluster cluster) {
        cluster.objects("statefulsets.apps").stream()
                .filter(set -> Meta.name(set).endsWith("zone-a"))
                .forEach(set -> cluster.user().reportWarning(set, "FailedCreate", NAME_TAKEN));
        return cluster.messages().stream().anyMatch(message -> message.contains(NAME_TAKEN));
    }

    private static void damage(ObjectNode object) {
        object.withObject("/metadata/labels").put("app.kubernetes.io/name", "other");
    }

    private static boolean isDamaged(ObjectNode object) {
        return object.at("/metadata/labels/app.kubernetes.io~1name").asText().equals("other");
    }

    private static SortedSet<Grant> granted() throws IOException {
        Manifests roles = Manifests.of(Files.readString(ROLES));
        SortedSet<Grant> granted = new TreeSet<>(Grant.of(roles.only(Kind.CLUSTER_ROLE)));
        granted.addAll(Grant.of(roles.only(Kind.ROLE)));
        return granted;
    }
}
