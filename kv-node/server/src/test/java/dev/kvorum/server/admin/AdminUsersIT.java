package dev.kvorum.server.admin;

import static dev.kvorum.server.door.WebUsers.bearer;
import static dev.kvorum.server.door.WebUsers.password;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.keys.Policy;
import dev.kvorum.server.access.AccessControl;
import dev.kvorum.server.door.FakeAuthority;
import dev.kvorum.server.door.FakeNode;
import dev.kvorum.server.door.LoggedLines;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.door.WebUsers;
import dev.kvorum.testkit.Http;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the routes for users, and holds every row of {@link Routes} against every role. */
class AdminUsersIT extends AdminTalk {

    private static final String SHOP = "/admin/v1/users/shop";
    private static final long YEAR_MS = 365 * 86_400_000L;

    AdminUsersIT() {
        super(new Http());
    }

    @Test
    void everyRouteServesExactlyThoseWithItsRole(@TempDir Path directory) throws IOException {
        Path token = Files.writeString(directory.resolve("token"), password("token"));
        port = opened(Map.of("KVORUM_ADMIN_TOKEN_FILE", token.toString()));
        for (AdminRole role : AdminRole.values()) {
            fixture.node.users(
                    WebUsers.one("ada", new Rights("orders", Rights.on("orders").onKeys(), role, 0)));
            assertRoutes(Route.Caller.valueOf(role == AdminRole.NONE ? "ANYONE" : role.name()), 403, bearer("ada"));
        }
        assertRoutes(Route.Caller.ANYONE, 401);
        fixture.node.policy(WebUsers.NO_ANONYMOUS);
        fixture.node.users(null);
        assertRoutes(Route.Caller.FULL, 0, bearer("token"));
        fixture.node.policy(WebUsers.ONLY_TLS);
        assertRoutes(Route.Caller.ANYONE, 403, bearer("token"));
    }

    @Test
    void aNodeWithoutATokenIsOpenOnlyWhileAnonymousClientsAreAllowed() {
        assertRoutes(Route.Caller.FULL, 0);
        fixture.node.policy(WebUsers.NO_ANONYMOUS);
        assertRoutes(Route.Caller.ANYONE, 401);
        assertRoutes(Route.Caller.ANYONE, 401, bearer("nobody"));
        fixture.node.users(null);
        assertRoutes(Route.Caller.ANYONE, 503, bearer("nobody"));
        assertThat(send("GET", "/metrics", "").headers().firstValue("Connection"))
                .contains("close");
    }

    @Test
    void aNodeWithoutATokenObeysNeitherAWebPageNorAProxyOnItsHost() {
        assertRoutes(Route.Caller.ANYONE, 403, "Origin", "https://example.com", "Content-Type", "application/json");
        assertRoutes(Route.Caller.ANYONE, 403, "Sec-Fetch-Site", "cross-site", "Authorization", "Bearer any");
        assertRoutes(Route.Caller.ANYONE, 403, "X-Forwarded-For", "192.0.2.1");
        try (var rebound = new RawSocket(port)) {
            rebound.send("GET /admin/v1/node HTTP/1.1\r\nHost: example.com:9600\r\nConnection: close\r\n\r\n");
            assertThat(rebound.readAll()).startsWith("HTTP/1.1 403").contains("KVORUM_ADMIN_TOKEN_FILE");
        }
        fixture.node.users(
                WebUsers.one("ada", new Rights("orders", Rights.on("orders").onKeys(), AdminRole.FULL, 0)));
        assertRoutes(Route.Caller.FULL, 0, "X-Forwarded-For", "192.0.2.1", bearer("ada")[0], bearer("ada")[1]);
    }

    /** The query is checked right after the caller. So a wrong one shows who gets in, and no handler runs. */
    private void assertRoutes(Route.Caller highest, int refusal, String... headers) {
        for (Route route : Routes.ALL) {
            String path = route.path().replaceAll("\\{.*}", "1") + "?wrong=1";
            assertThat(route.methods())
                    .map(method -> send(method.name(), path, "", headers).statusCode())
                    .as("%s %s for %s", route.method(), path, highest)
                    .containsOnly(route.caller().compareTo(highest) <= 0 ? 400 : refusal);
        }
    }

    @Test
    void theFirstUserRaisesTheLevelOnceAllNodesCan() {
        assertThat(put(body("one")).getString("code")).isEqualTo("nodes_too_old");
        updateNodes();
        assertThat(send("DELETE", SHOP, "").statusCode()).isEqualTo(200);
        assertThat(state().featureLevel()).isZero();
        assertThat(put(body("one").put("owner", "me")).getMap())
                .containsEntry("revision", 1)
                .containsEntry("owner", "me");
        assertThat(state().features()).contains(Feature.SECURITY);
        assertThat(send("PUT", SHOP + "2", body("one").encode()).body()).contains("password_taken");
        assertThat(send("DELETE", SHOP, "", AuthorityRequests.SESSION, "9").body())
                .contains("session_unknown");
        assertThat(send("DELETE", SHOP, "").statusCode()).isEqualTo(200);
        assertThat(state().users().accounts()).isEmpty();
    }

    @Test
    void deletingAUserFirstMarksTheRedisThatTheFormerCommandCreatedForIt() {
        updateNodes();
        authority.decideNow(0, new Command.RaiseFeatureLevel(Feature.CHANGE_LOG.level()));
        put(body("one").put("defaultBucket", "shop"));
        assertThat(state().features()).doesNotContain(Feature.PRIVATE_BUCKETS);
        authority.decideNow(0, new Command.DeclareBucket(BucketSettings.redis("shop")));

        assertThat(send("DELETE", SHOP, "").statusCode()).isEqualTo(200);

        assertThat(state().buckets()).endsWith(BucketSettings.redis("shop").asPrivate());
    }

    @Test
    void anOverlapGoesByTheClustersClockWhenTheNodesOwnIsAYearOff() {
        updateNodes();
        fixture.node.leadClock(YEAR_MS);
        put(body("one"));
        long beforeMs = fixture.node.clusterMs();
        put(body("two").put("overlapMs", 600_000));
        fixture.node.users(state().users());

        String listed = send("GET", "/admin/v1/users", "").body();

        JsonObject user = new JsonObject(listed).getJsonArray("users").getJsonObject(0);
        assertThat(user.getJsonArray("formerPasswordsEndMs").getLong(0) - 600_000)
                .isBetween(beforeMs, fixture.node.clusterMs());
        assertThat(listed).doesNotContain(password(""));
    }

    @Test
    void anInvalidUserIsToldItsFieldAndRaisesNothing() {
        updateNodes();
        assertInvalid("password", "short");
        assertInvalid("password", password("one") + "\r\n");
        assertInvalid("password", null);
        assertInvalid("defaultBucket", "Shop");
        assertInvalid("admin", "root");
        assertInvalid("overlapMs", Long.MAX_VALUE);
        assertInvalid("requestsPerSecondPerNode", -1);
        assertInvalid("certificateName", "");
        assertInvalid("rights", List.of(Map.of("bucket", "b", "allow", List.of())));
        assertInvalid("rights", List.of(Map.of("bucket", "b", "allow", List.of("read"), "prefx", "eu:")));
        assertInvalid("rights", Collections.nCopies(65, Map.of("bucket", "b", "allow", List.of("read"))));
        assertThat(send("PUT", "/admin/v1/users/default", body("one").encode()).statusCode())
                .isEqualTo(400);
        assertThat(send("PUT", SHOP, "{\"password\":secret}").body())
                .contains("not valid JSON")
                .doesNotContain("secret");
        assertThat(state().featureLevel()).isZero();
    }

    private void assertInvalid(String field, @Nullable Object value) {
        JsonObject answer = put(body("one").put(field, value));
        assertThat(answer.getInteger("status")).as(field).isEqualTo(400);
        assertThat(answer.getString("detail")).contains(field).doesNotContain(password(""));
    }

    @Test
    void changesAreAuditedWithTheirOutcome() {
        fixture.node.users(WebUsers.one("audited", new Rights("orders", List.of(), AdminRole.FULL, 0)));
        try (LoggedLines audit = new LoggedLines(AccessControl.AUDIT_LOGGER)) {
            send("GET", "/admin/v1/users", "", bearer("audited"));
            send("PUT", SHOP, body("one").encode(), bearer("audited"));
            send("DELETE", SHOP, "", bearer("audited"));
            assertThat(audit.auditOf("audited"))
                    .containsExactly("login null ok", "PUT " + SHOP + " null http_409", "DELETE " + SHOP + " null ok");
        }
    }

    @Test
    void onlyAValidLeaderBucketRaisesTheLevelAndOnlyOnceAllNodesCan() {
        JsonObject locks = JsonObject.of("name", "locks", "mode", "leader", "conflict", "siblings", "sloppy", false)
                .put("read", "quorum")
                .put("write", "quorum");
        assertThat(post("buckets", locks)).contains("nodes_too_old");
        updateNodes();
        assertThat(post("buckets", locks.copy().put("name", "default"))).contains("bucket_exists");
        assertThat(post("buckets", locks.copy().put("database", -1))).contains("bad_request");
        assertThat(post("shards/0/home", JsonObject.of("node", FakeNode.id(1).toString(), "epoch", 1)))
                .contains("nodes_too_old");
        assertThat(state().featureLevel()).isZero();
        post("buckets", locks.put("database", 3));
        assertThat(state().buckets()).contains(BucketSettings.led("locks").withDatabase(3));
    }

    @Test
    void onlyIfSafeWaitsForItsLevelAndSparesTheSecondVolume() {
        updateNodes();
        assertThat(lose(2, true)).contains("nodes_too_old");
        assertThat(state().featureLevel()).isZero();
        authority.decideNow(0, new Command.RaiseFeatureLevel(Feature.REDIS.level()));
        assertThat(lose(2, "yes")).contains("bad_request");
        assertThat(lose(2, true)).startsWith("{\"epoch\"");
        assertThat(lose(1, true)).contains("not_safe");
        assertThat(lose(1, false)).startsWith("{\"epoch\"");
    }

    @Test
    void onlyAValidJobRaisesTheLevelAndOnlyOnceAllNodesCan(@TempDir Path keys) throws IOException {
        Files.writeString(keys.resolve("policy.yaml"), Policy.OPEN.text());
        Files.writeString(keys.resolve("backup.yaml"), "directory: " + keys);
        port = opened(Map.of("KV_NODE_KEYS", keys.toString()));
        assertThat(post("backups", JsonObject.of())).contains("nodes_too_old");
        updateNodes();
        assertThat(post("restores", JsonObject.of("bucket", "none"))).contains("bucket_unknown");
        assertThat(state().featureLevel()).isZero();

        assertThat(post("backups", JsonObject.of())).contains("waiting");
        assertThat(state().features()).contains(Feature.BACKUPS);
    }

    private String lose(int node, Object onlyIfSafe) {
        return post(
                "members/" + FakeNode.id(node) + "/lost",
                JsonObject.of("volumeId", FakeAuthority.volume(node).toString(), "onlyIfSafe", onlyIfSafe));
    }

    private String post(String path, JsonObject body) {
        return send("POST", "/admin/v1/" + path, body.encode()).body();
    }

    private AuthorityState state() {
        return authority.authority().state();
    }

    private static JsonObject body(String password) {
        return new JsonObject().put("defaultBucket", "orders").put("password", password(password));
    }

    private JsonObject put(JsonObject body) {
        return new JsonObject(send("PUT", SHOP, body.encode()).body());
    }
}
