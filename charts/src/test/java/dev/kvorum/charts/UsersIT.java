package dev.kvorum.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.charts.stand.Stand;
import dev.kvorum.charts.stand.StandCluster;
import dev.kvorum.charts.stand.StandOperator;
import dev.kvorum.charts.stand.StandUser;
import dev.kvorum.local.api.Guard;
import dev.kvorum.local.launch.Groundwork;
import dev.kvorum.local.objects.DeleteOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests KVUsers with whole operators and an API server. */
class UsersIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";
    private static final String ONE = """
            replicas: 1
            shards: 16
            zones: [{name: zone-a}]
            replication: {factor: 1}
            storage: {whenDeleted: Delete}
            """;

    @TempDir
    Path directory = Path.of("");

    @Test
    void userWaitsForItsClusterRotatesAndOutlivesItWithoutBlockingADeletion() throws IOException {
        try (Stand stand = new Stand(directory, _ -> true);
                StandOperator operator = stand.operator("first")) {
            operator.start();
            StandUser app = new StandUser(stand.demo(), "app").create("");
            awaitReason(app, "ClusterMissing");
            stand.demo().ask(ONE);
            awaitReason(app, "Active");
            String first = app.bound("password");

            app.set("/metadata/annotations", "kvorum.dev/rotate", "1");
            await().atMost(PATIENCE).until(() -> !app.bound("password").equals(first));

            aUsersRedisIsUnlistedOnlyAfterItsDeletion(stand);

            stand.demo().delete();
            awaitReason(app, "ClusterMissing");
            app.delete();
            assertThat(app.live()).isEmpty();
            await().atMost(PATIENCE).until(() -> app.bound("password").isEmpty());
        }
    }

    private static void aUsersRedisIsUnlistedOnlyAfterItsDeletion(Stand stand) {
        StandUser shop = new StandUser(stand.demo(), "shop").createWithOwnRedis();
        awaitReason(shop, "Active");
        String bucket = shop.live().orElseThrow().at("/status/redisBucket").asText();
        Callable<JsonNode> reported = () -> stand.demo().live().orElseThrow().at("/status/buckets/1");
        JsonNode first = await().atMost(PATIENCE).until(reported, JsonNode::isObject);
        assertThat(first.path("name").asText()).isEqualTo(bucket);
        assertThat(first.path("listed").asBoolean()).isTrue();

        shop.delete();
        await().atMost(PATIENCE)
                .until(reported, now -> now.isObject() && !now.path("listed").asBoolean());
    }

    @Test
    void operatorWithoutPermissionIsReadyAndDeletesAUserOnlyOnceItCanSeeThatItIsGone() throws IOException {
        var isGranted = new AtomicBoolean();
        Guard guard = call -> isGranted.get()
                || call.agent().equals("first")
                || !call.resource().equals("kvusers");
        try (Stand stand = new Stand(directory, guard);
                StandOperator second = stand.operator("second")) {
            StandUser app = new StandUser(stand.demo(), "app").create("");
            try (StandOperator first = stand.operator("first")) {
                first.start();
                stand.demo().ask(ONE);
                awaitReason(app, "Active");
            }
            app.delete();

            second.start();
            await().atMost(PATIENCE).until(() -> second.leads() && second.isReady());
            assertThat(stand.usersOnNodes()).containsExactly("app");

            isGranted.set(true);
            await().atMost(PATIENCE).until(() -> stand.usersOnNodes().isEmpty());
        }
    }

    @Test
    void operatorWithoutTheKindRunsClustersAndTakesUsersOnceItIsInstalled() throws IOException {
        try (Stand stand = new Stand(directory, _ -> true);
                StandOperator operator = stand.operator("first");
                var log = new LogLines()) {
            for (String plural : List.of("kvusers", "kvbackups", "kvrestores")) {
                ObjectNode kind = stand.user()
                        .find(DEFINITIONS, "", plural + ".kvorum.dev")
                        .orElseThrow();
                stand.user().delete(DEFINITIONS, kind, DeleteOptions.plain());
            }
            operator.start();
            stand.demo().ask(ONE);
            await().atMost(PATIENCE).until(() -> stand.demo().holds("Ready") && operator.isReady());
            await().atMost(PATIENCE).until(() -> !log.about("the kind KVUser").isEmpty());

            Groundwork.lay(stand.user().objects());
            StandCluster absent = stand.alone("absent");
            absent.wish("kvbackups.kvorum.dev", "metadata: {name: early}");
            await().atMost(PATIENCE)
                    .until(() -> absent.reasons("kvbackups.kvorum.dev").contains("ClusterMissing"));

            awaitReason(new StandUser(stand.demo(), "app").create(""), "Active");
        }
    }

    @Test
    void apiServerRefusesWhatNoClusterCouldTake() throws IOException {
        try (Stand stand = new Stand(directory, _ -> true)) {
            var app = new StandUser(stand.demo(), "app");

            assertThatThrownBy(() -> new StandUser(stand.demo(), "team.app").create(""))
                    .hasMessageContaining("no dot");
            assertThatThrownBy(() -> new StandUser(stand.demo(), "default").create(""))
                    .hasMessageContaining("must not be default");
            assertThatThrownBy(() -> app.create("password: {overlap: 1d}")).hasMessageContaining("such as 24h");
            assertThatThrownBy(() -> app.create("rights: [{bucket: a, allow: [all]}]"))
                    .hasMessageContaining("allow");
            assertThatThrownBy(() -> app.create("requestsPerSecondPerNode: 0")).hasMessageContaining("PerNode");
            app.create("password: {overlap: 1h30m0s}");
            assertThatThrownBy(() -> app.set("/spec/cluster", "name", "other")).hasMessageContaining("cannot change");
        }
    }

    private static void awaitReason(StandUser user, String reason) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(user.reason()).as("%s", user.live()).isEqualTo(reason));
    }
}
