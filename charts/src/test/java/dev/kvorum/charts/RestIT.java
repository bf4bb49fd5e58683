package dev.kvorum.charts;

import static dev.kvorum.charts.stand.StandCluster.THREE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.charts.stand.Stand;
import dev.kvorum.charts.stand.StandCluster;
import dev.kvorum.charts.stand.StandOperator;
import dev.kvorum.local.api.ApiCall;
import dev.kvorum.local.api.Guard;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the operator's writes against a local API server. While all clusters are healthy it must only renew its Lease,
 * but it must still undo a manual edit.
 */
class RestIT {

    private static final int CLUSTERS = 10;
    private static final int ROUNDS = 10;
    private static final Duration RESYNC = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Set<String> READS = Set.of("get", "list", "watch");

    private final Queue<ApiCall> writes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger renewals = new AtomicInteger();
    private final Guard recorder = call -> {
        if (call.resource().equals("leases")) {
            renewals.addAndGet(call.verb().equals("update") ? 1 : 0);
        } else if (!READS.contains(call.verb())) {
            writes.add(call);
        }
        return true;
    };

    @TempDir
    Path directory = Path.of("");

    @Test
    void clustersAtRestAreLookedAtAgainAndAgainAndOnlyTheLeaseIsWritten() throws IOException {
        try (Stand stand = new Stand(directory, recorder);
                StandOperator operator = stand.operator("first", RESYNC)) {
            operator.start();
            List<StandCluster> clusters = IntStream.range(0, CLUSTERS)
                    .mapToObj(number -> stand.alone("rest-" + number))
                    .toList();
            clusters.forEach(cluster -> cluster.ask(THREE));
            await().atMost(PATIENCE).until(() -> clusters.stream().allMatch(RestIT::isAtRest));
            await().atMost(PATIENCE).until(() -> isCalm(operator));
            int renewalsBefore = renewals.get();

            awaitRounds(operator, ROUNDS);

            assertThat(writes).isEmpty();
            assertThat(renewals.get()).isGreaterThan(renewalsBefore);
        }
    }

    /**
     * Somebody adds a label to the selector of each Service, which then matches no pod. The API server treats a
     * selector as one value, so the operator's apply must remove the label again.
     */
    @Test
    void keyAddedToTheSelectorOfAServiceIsTakenAwayAgain() throws IOException {
        try (Stand stand = new Stand(directory, recorder);
                StandOperator operator = stand.operator("first")) {
            operator.start();
            stand.demo().ask(THREE);
            await().atMost(PATIENCE).until(() -> stand.demo().holds("Ready"));
            List<ObjectNode> before = selectors(stand);

            stand.demo()
                    .edit(
                            "services",
                            service -> service.withObject("/spec/selector").put("tier", "gold"));
            assertThat(selectors(stand)).isNotEqualTo(before);

            await().atMost(PATIENCE).until(() -> selectors(stand).equals(before));
        }
    }

    /** No periodic pass comes to help, and the API server itself merges the patches of the Secrets. */
    @Test
    void annotationOfTheClusterRenewsItsCertificateAtOnce() throws IOException {
        try (Stand stand = new Stand(directory, recorder);
                StandOperator operator = stand.operator("first", Duration.ofHours(1))) {
            operator.start();
            stand.demo().ask(THREE);
            await().atMost(PATIENCE).until(() -> isAtRest(stand.demo()));
            List<String> before = certificates(stand);

            stand.demo().annotate("kvorum.dev/renew-certificate", "now");

            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(certificates(stand)).hasSize(2).doesNotContainAnyElementsOf(before));
        }
    }

    /** The API server itself patches the claims, and orphans the pods. */
    @Test
    void largerSizeReachesClaimsAndStatefulSetsAndLeavesThePods() throws IOException {
        try (Stand stand = new Stand(directory, recorder);
                StandOperator operator = stand.operator("first")) {
            operator.start();
            stand.demo().ask(THREE);
            await().atMost(PATIENCE).until(() -> isAtRest(stand.demo()));
            List<String> pods = values(stand, "pods", "/metadata/uid");
            List<String> grown = List.of("2Gi", "2Gi", "2Gi");
            String size = "/spec/volumeClaimTemplates/0/spec/resources/requests/storage";

            stand.demo().ask(THREE.replace("1Gi", "2Gi"));

            await().atMost(PATIENCE).until(() -> values(stand, "statefulsets.apps", size), grown::equals);
            await().atMost(PATIENCE).until(() -> isAtRest(stand.demo()));
            assertThat(values(stand, "persistentvolumeclaims", "/status/capacity/storage"))
                    .isEqualTo(grown);
            assertThat(values(stand, "pods", "/metadata/uid")).isEqualTo(pods);
        }
    }

    private static List<String> values(Stand stand, String resource, String pointer) {
        return stand.demo().objects(resource).stream()
                .map(object -> object.at(pointer).asText())
                .toList();
    }

    private static List<String> certificates(Stand stand) {
        return stand.demo().objects("secrets").stream()
                .flatMap(secret -> secret.findValuesAsText("tls.crt").stream())
                .toList();
    }

    /** A new cluster is Ready one pass before it stops Progressing. */
    private static boolean isAtRest(StandCluster cluster) {
        return cluster.holds("Ready") && !cluster.holds("Progressing");
    }

    private static List<ObjectNode> selectors(Stand stand) {
        return stand.demo().objects("services").stream()
                .map(service -> service.withObject("/spec/selector"))
                .toList();
    }

    /** Whether the operator reconciles every cluster once more without writing anything. */
    private boolean isCalm(StandOperator operator) {
        writes.clear();
        awaitRounds(operator, 1);
        return writes.isEmpty();
    }

    private static void awaitRounds(StandOperator operator, int rounds) {
        double target = operator.passes() + rounds * CLUSTERS;
        await().atMost(PATIENCE).until(() -> operator.passes() >= target);
    }
}
