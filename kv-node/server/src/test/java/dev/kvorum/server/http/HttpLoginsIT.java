package dev.kvorum.server.http;

import static dev.kvorum.server.door.DoorFixture.assertProblem;
import static dev.kvorum.server.door.WebUsers.basic;
import static dev.kvorum.server.door.WebUsers.bearer;
import static dev.kvorum.server.door.WebUsers.password;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.access.Users;
import dev.kvorum.keys.Policy;
import dev.kvorum.server.access.AccessControl;
import dev.kvorum.server.door.LoggedLines;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.door.WebUsers;
import dev.kvorum.server.keyring.KeysDirectory;
import dev.kvorum.testkit.Http;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpLoginsIT extends HttpTalk {

    private static final String KEY = "/v1/buckets/orders/keys/k";

    @BeforeEach
    void addUser() {
        fixture.node.users(WebUsers.one("shop", Rights.on("orders")));
    }

    private static String head(String method, String authorization) {
        return method + " " + KEY + " HTTP/1.1\r\nHost: x\r\nAuthorization: " + authorization + "\r\n";
    }

    @Test
    void aPasswordCountsUnderEachOfItsNamesButOnlyForItsOwnRequest() {
        fixture.node.policy(WebUsers.NO_ANONYMOUS);
        for (String name : List.of("shop", "default", "")) {
            assertProblem(get(KEY, "Authorization", basic(name, password("shop"))), 404, "not_found", "");
        }
        assertProblem(get(KEY), 401, "unauthenticated", "send");
        assertThat(header(get(KEY), "WWW-Authenticate")).startsWith("Basic ");
    }

    @Test
    void aNodeThatDoesNotKnowTheUsersIgnoresWhatCannotBeAPasswordOnEveryPath() {
        fixture.node.users(null);
        for (String header : List.of(
                "Negotiate " + "x".repeat(40),
                WebUsers.basic("gateway", "x".repeat(19)),
                WebUsers.basic("Gateway@example.com", "x".repeat(20)),
                "Bearer " + "x".repeat(1_025))) {
            var put = request("POST", "/api/v1/put", "{\"key\":\"k\",\"value\":1}", "Authorization", header);
            fixture.node.policy(Policy.OPEN);
            assertThat(client.send(put).statusCode()).isBetween(200, 204);
            fixture.node.policy(WebUsers.NO_ANONYMOUS);
            assertProblem(client.send(put), 503, "starting", "");
        }
    }

    @Test
    void aSettingServesAGatewaysTokenOnEveryPathButOnlyWhereAnonymousRequestsAreServed() {
        int at = opened(Map.of("KVORUM_WHILE_USERS_UNKNOWN", "anonymous"));
        String url = "http://127.0.0.1:" + at + "/api/v1/put";
        var put =
                Http.request("POST", url, "{\"key\":\"k\",\"value\":1}", "Authorization", "Bearer " + "x".repeat(300));
        assertProblem(client.send(put), 401, "unauthenticated", "the user or the password is wrong");

        fixture.node.users(null);
        assertThat(client.send(put).statusCode()).isEqualTo(200);

        fixture.node.policy(WebUsers.NO_ANONYMOUS);
        assertProblem(client.send(put), 503, "starting", "");
    }

    @Test
    void aNodeThatDoesNotKnowTheUsersIgnoresCredentialsUnlessTheyChangeTheEffect() {
        String batch = "/v1/buckets/default/batch";
        String delete = "{\"operations\":[{\"op\":\"delete\",\"key\":\"k\"%s}]}";
        fixture.node.users(null);
        assertProblem(get(KEY, bearer("shop")), 404, "not_found", "");
        assertThat(get("/v1/ring", "Authorization", "Negotiate abc").statusCode())
                .isEqualTo(200);
        assertThat(send("POST", batch, delete.formatted(""), bearer("shop")).statusCode())
                .isEqualTo(200);
        for (var ofUser : List.of(
                request("GET", "/api/v1/getValue?key=k", "", bearer("shop")),
                request("POST", "/api/v1/put", "{\"key\":\"k\",\"value\":1}", bearer("shop")),
                request("GET", "/api/v1/getValue?key=k", "", "Authorization", basic("shop", password("shop"))),
                request("GET", "/api/v1/getValue?key=k", "", "Authorization", basic("", password("shop"))),
                request("PUT", KEY, "v", "Authorization", "Bearer " + "x".repeat(20), "Idempotency-Key", "1"),
                request("POST", batch, delete.formatted(",\"idempotencyKey\":\"1\""), bearer("shop")))) {
            assertProblem(client.send(ofUser), 503, "starting", "");
        }
        fixture.node.policy(WebUsers.NO_ANONYMOUS);
        assertProblem(get(KEY, bearer("shop")), 503, "starting", "");
        fixture.node.policy(Policy.OPEN);
        assertProblem(get(KEY), 404, "not_found", "");
        fixture.node.users(Users.NONE);
        assertProblem(get(KEY, bearer("shop")), 404, "not_found", "");
    }

    @Test
    void wrongCredentialsAreNeverAnonymousTakeASecondEachAndTheFifthCloses() {
        String requests = Stream.of(
                        "Bearer no",
                        "Basic !",
                        "Digest x",
                        basic("other", password("shop")),
                        "Basic YQ==",
                        bearer("shop")[1])
                .map(each -> head("DELETE", each) + "\r\n")
                .collect(Collectors.joining());
        long beganNs = System.nanoTime();
        try (RawSocket socket = new RawSocket(port)) {
            assertThat(socket.send(requests).readAll().split("HTTP/1.1 401", -1))
                    .hasSize(6);
        }
        assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isGreaterThan(Duration.ofSeconds(5));
        assertThat(fixture.requests.last()).isNull();
    }

    @Test
    void streamsThatArriveTogetherAreJudgedOneFailureAtATime() {
        var options =
                new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false);
        var http2 = fixture.vertx.createHttpClient(options);
        Function<String, Future<Integer>> put = user -> http2.request(HttpMethod.PUT, port, "127.0.0.1", KEY)
                .compose(request ->
                        request.putHeader("Authorization", bearer(user)[1]).send("of " + user))
                .map(answer -> answer.statusCode());
        assertThat(fixture.on(() -> put.apply("shop"))).isEqualTo(201);
        assertThat(status("DELETE", KEY, "")).isEqualTo(204);
        long beganNs = System.nanoTime();

        // The client shares the door's only loop, so all three are sent before any is read.
        var all = fixture.on(() -> Future.all(put.apply("a"), put.apply("b"), put.apply("shop")));

        assertThat(all.<Integer>list()).containsExactly(401, 401, 201);
        assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isGreaterThan(Duration.ofSeconds(2));
        assertThat(get(KEY).body()).isEqualTo("of shop");
        assertThat(fixture.on(() -> put.apply("shop"))).isEqualTo(204);
    }

    @Test
    void aRefusalComesBeforeTheBodyAndIsAuditedWithoutTheKey() {
        fixture.node.users(WebUsers.one("early", Rights.on("default")));
        try (LoggedLines audit = new LoggedLines(AccessControl.AUDIT_LOGGER);
                RawSocket socket = new RawSocket(port)) {
            socket.send(head("PUT", bearer("early")[1]) + "Expect: 100-continue\r\nContent-Length: 9\r\n\r\n");
            assertThat(socket.readThrough("}")).startsWith("HTTP/1.1 403");
            assertThat(audit.auditOf("early"))
                    .containsExactly("login null ok", "PUT /v1/buckets/{bucket}/keys/{key} orders forbidden");
        }
    }

    @Test
    void connectionsOfADeletedUserAndThoseThatNeverLogInAreClosed() {
        fixture.node.policy(WebUsers.NO_ANONYMOUS);
        try (RawSocket user = new RawSocket(port);
                RawSocket stranger = new RawSocket(port)) {
            assertThat(user.send(head("GET", bearer("shop")[1]) + "\r\n").readThrough("}"))
                    .contains("not_found");
            assertThat(stranger.send("GET / HTTP/1.1\r\nHost: x\r\n\r\n").readThrough("}"))
                    .contains("401");
            fixture.node.skipMs(10_000);
            assertThat(stranger.readAll()).isEmpty();
            assertThat(user.send(head("GET", bearer("shop")[1]) + "\r\n").readThrough("}"))
                    .contains("not_found");
            fixture.node.users(Users.NONE);
            assertThat(user.readAll()).isEmpty();
        }
    }

    @Test
    void aUserAboveItsRateIsToldHowLongToWait() {
        fixture.node.users(WebUsers.one("shop", new Rights("orders", List.of(), AdminRole.NONE, 1)));
        assertThat(get("/v1/ring", bearer("shop")).statusCode()).isEqualTo(200);
        fixture.node.skipMs(-60_000); // so that no token comes back on a slow machine
        HttpResponse<String> limited = get("/v1/ring", bearer("shop"));
        assertProblem(limited, 429, "rate_limited", "user shop");
        fixture.node.skipMs(new JsonObject(limited.body()).getLong("retryAfterMs"));
        assertThat(get("/v1/ring", bearer("shop")).statusCode()).isEqualTo(200);
    }

    @Test
    void aForeignPageCannotUseThePasswordThatABrowserRemembers() {
        String[] headers = {"Authorization", basic("shop", password("shop")), "Origin", "https://other.example"};
        assertProblem(send("POST", "/api/v1/put", "{}", headers), 403, "bad_request", "a POST from");
    }

    @Test
    void aCertificateLogsInAndOneOfNoUserIsNotAnonymous(@TempDir Path directory) throws Exception {
        int tls = opened(new KeysDirectory(directory).write(0, 0).variables("boringssl"));
        fixture.node.policy(WebUsers.ONLY_TLS);
        var ask = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + tls + "/v1/buckets/default/keys/k"));
        try (Http shop = showing("spiffe://shop");
                Http other = showing("spiffe://other")) {
            assertProblem(shop.send(ask.build()), 403, "forbidden", "user shop");
            assertProblem(other.send(ask.build()), 401, "unauthenticated", "send");
            assertProblem(shop.send(ask.copy().headers(bearer("wrong")).build()), 401, "unauthenticated", "the user");
            assertProblem(shop.send(ask.build()), 403, "forbidden", "user shop");
            assertProblem(other.send(ask.headers(bearer("shop")).build()), 403, "forbidden", "user shop");
        }
    }

    private static Http showing(String name) throws Exception {
        var tls = KeysDirectory.client(KeysDirectory.DOORS, KeysDirectory.signed(name));
        return new Http(HttpClient.newBuilder().sslContext(tls), null);
    }
}
