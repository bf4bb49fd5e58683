package dev.kvorum.server.http;

import static dev.kvorum.server.door.DoorFixture.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.lane.ReplicationMessage.StoredObject;
import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.lane.watch.Bookmark;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.door.EventReader;
import dev.kvorum.server.door.WebUsers;
import dev.kvorum.server.json.JsonText;
import dev.kvorum.testkit.Pause;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the stream of a watch, in front of a leader that has one value. */
class HttpWatchIT extends HttpTalk {
    private static final String WATCH = "/v1/buckets/default/watch?";

    HttpWatchIT() {
        fixture.node.defaultBucket(BucketSettings.led("default"));
        fixture.node.leaders((question, sink) -> {
            if (((WatchMessage.Poll) question).bookmark().after() == 0) {
                sink.accept(changes("{\"a\":\r\n\n1}"));
            }
        });
    }

    private static WatchMessage.Changes changes(String json) {
        var value = new Sibling(new Dot(0, 7), Kind.JSON, "application/json", 99, 7, new byte[0], JsonText.utf8(json));
        var stored = new StoredObject(new Key(0, JsonText.utf8("k\n")), KvObject.ABSENT.overwriteAll(value));
        return new WatchMessage.Changes(List.of(stored), Bookmark.at(7), WatchMessage.Lag.NONE);
    }

    private EventReader watch(String query, String... headers) throws Exception {
        return new EventReader(HttpClient.Version.HTTP_1_1, url(port, query), headers);
    }

    private static String url(int at, String query) {
        return "http://127.0.0.1:" + at + WATCH + query;
    }

    @Test
    void lineBreaksInKeysAndValuesDoNotEndAnEvent() throws Exception {
        try (EventReader plain = watch("key=k%0A");
                EventReader exact = watch("key=k%0A&values=base64")) {
            assertThat(plain.until("put").getLast())
                    .startsWith("put {\"key\":\"k\\n\",\"revision\":\"7\",\"etag\":")
                    .endsWith("\"contentType\":\"application/json\",\"value\":{\"a\":1},\"expiresAtMs\":99}");
            assertThat(exact.until("put").getLast()).contains("\"valueBase64\":\"eyJhIjoNCgoxfQ==\"");
        }
    }

    @Test
    void wrongQueriesAreRefusedBeforeTheStream() throws Exception {
        try (EventReader other = watch("key=k")) {
            other.until("progress");
            for (String query : List.of(
                    "key=",
                    "key=a&prefix=a",
                    "prefix=" + "a".repeat(1_025),
                    "cursor=%00",
                    "r=one",
                    "values=hex",
                    "prefix=k&cursor=" + other.cursor())) {
                assertProblem(get(WATCH + query), 400, "bad_request", "");
            }
        }
        assertProblem(get("/v1/buckets/orders/watch"), 400, "bad_request", "bucket orders cannot be watched");
        assertProblem(get("/v1/buckets/none/watch"), 404, "bucket_unknown", "");
        assertThat(status("HEAD", WATCH + "key=k", "")).isEqualTo(200);
    }

    @Test
    void openWatchesEndWithTheirRights() throws Exception {
        allow("k");
        assertProblem(get(WATCH + "prefix=", WebUsers.bearer("shop")), 403, "forbidden", "user shop may not read all");
        try (EventReader user = watch("prefix=k", WebUsers.bearer("shop"));
                EventReader anonymous = watch("key=k")) {
            user.until("progress");
            allow("k1");
            assertThat(user.until("error").getLast()).contains("forbidden");
            fixture.node.policy(WebUsers.NO_ANONYMOUS);
            assertThat(anonymous.until("error").getLast()).contains("forbidden");
        }
    }

    private void allow(String prefix) {
        var right = new Right("default", prefix, List.of(Access.READ));
        fixture.node.users(WebUsers.one("shop", new Rights("default", List.of(right), AdminRole.NONE, 0)));
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void watchThatItsClientHasLeftMakesRoomForAnother(HttpClient.Version version) throws Exception {
        String url = url(opened(Map.of("KVORUM_CONNECTIONS", "2")), "key=k");
        var head = HttpRequest.newBuilder(URI.create(url)).HEAD().build();
        try (EventReader only = new EventReader(version, url)) {
            only.until("progress");
            assertThat(client.send(head).statusCode()).isEqualTo(503);
        }
        Pause.until(
                "the place is given back",
                Duration.ofSeconds(30),
                Duration.ofMillis(1),
                () -> client.send(head).statusCode() == 200);
    }

    @Test
    void clientThatDoesNotReadStopsThePolls() throws Exception {
        WatchMessage.Changes large = changes("\"" + "v".repeat(10_000) + "\"");
        AtomicInteger polls = new AtomicInteger();
        fixture.node.leaders((question, sink) -> {
            polls.incrementAndGet();
            sink.accept(large);
        });
        try (EventReader slow = watch("key=k")) {
            AtomicInteger before = new AtomicInteger();
            fixture.waitUntil("the polls stop", () -> before.getAndSet(polls.get()) == polls.get());
            assertThat(before).as("what the sockets hold").hasValueLessThan(5_000);
            for (int left = before.get() + 100; left > 0; left--) {
                slow.until("put");
            }
        }
    }

    @Test
    void anEventSourceIsToldToReconnectAfterATemporaryRefusal() throws Exception {
        String[] accept = {"Accept", "text/event-stream"};
        for (String connections : List.of("1", "2")) {
            String url = url(opened(Map.of("KVORUM_CONNECTIONS", connections)), "key=k");
            try (EventReader only = new EventReader(HttpClient.Version.HTTP_1_1, url)) {
                only.until("progress");
                assertReconnects(client.send("GET", url, "", accept), "overloaded");
            }
        }
        assertProblem(get(WATCH + "key=", accept), 400, "bad_request", "");

        fixture.node.becomeUnfounded();
        assertReconnects(get(WATCH + "key=k", accept), "starting");
        assertProblem(get(WATCH + "key=k"), 503, "starting", "");
        assertProblem(get(WATCH + "key=k", "Accept", "*/*"), 503, "starting", "");
        assertProblem(get("/v1/buckets/default/keys/watch", accept), 503, "starting", "");
    }

    private static void assertReconnects(HttpResponse<String> answer, String code) {
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(header(answer, "Content-Type")).isEqualTo("text/event-stream");
        assertThat(answer.body()).matches("retry: 1\\d{3}\nevent: error\ndata: .*\"code\":\"" + code + "\".*\n\n");
    }
}
