package dev.kvorum.server.http;

import static dev.kvorum.core.access.Access.READ;
import static dev.kvorum.core.access.Access.WRITE;
import static dev.kvorum.server.door.DoorFixture.assertProblem;
import static dev.kvorum.server.door.WebUsers.bearer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.node.link.ScanPosition;
import dev.kvorum.core.node.scan.Listing;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.door.WebUsers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds every row of {@link HttpRoute} against every kind of right. */
class HttpRightsIT extends HttpTalk {

    private static final String KEYS = "/v1/buckets/orders/keys";

    /** A new route does not compile until it is named here. */
    private static List<Access> needed(HttpRoute route) {
        return switch (route) {
            case GET_KEY, LIST_KEYS, WATCH, GET_VALUE, GET_VALYE -> List.of(READ);
            case PUT_KEY, DELETE_KEY, PUT_VALUE, BATCH -> List.of(WRITE);
            case BUCKETS, CAPACITY, RING, OPENAPI -> List.of();
        };
    }

    @Test
    void everyRouteServesExactlyThoseWithItsRight() {
        for (List<Access> allowed : List.of(List.of(READ), List.of(WRITE), List.of(READ, WRITE))) {
            for (String prefix : List.of("", "eu:", "eu:1", "us:")) {
                grant(new Right("orders", prefix, allowed));
                assertRoutes(prefix.equals("us:") ? List.of() : allowed);
            }
            grant(new Right("default", "", allowed));
            assertRoutes(List.of());
        }
        fixture.node.users(WebUsers.one("shop", new Rights("orders", List.of(), AdminRole.FULL, 0)));
        assertRoutes(List.of());
    }

    private void assertRoutes(List<Access> held) {
        for (HttpRoute route : HttpRoute.values()) {
            ClientRequest before = fixture.requests.last();
            List<Integer> statuses = call(route, bearer("shop"));
            if (route == HttpRoute.WATCH && held.contains(READ)) {
                assertThat(statuses).as("allowed, but not in a quorum bucket").containsOnly(400);
            } else if (held.containsAll(needed(route))) {
                assertThat(statuses).as("%s with %s", route, held).isSubsetOf(200, 201, 204, 404);
            } else {
                assertThat(statuses).as("%s with %s", route, held).containsOnly(403);
                assertThat(fixture.requests.last()).isSameAs(before);
            }
        }
    }

    @Test
    void everyRouteObeysThePolicyAlsoOnAnOpenConnection() {
        assertThat(call(HttpRoute.RING)).containsOnly(200);
        fixture.node.policy(WebUsers.NO_ANONYMOUS);
        assertThat(HttpRoute.values())
                .allSatisfy(route -> assertThat(call(route)).containsOnly(401));
        assertThat(call(HttpRoute.RING, bearer("nobody"))).containsOnly(401);
        fixture.node.policy(WebUsers.ONLY_TLS);
        grant(new Right("orders", "", List.of(READ, WRITE)));
        assertThat(HttpRoute.values())
                .allSatisfy(route -> assertThat(call(route, bearer("shop"))).containsOnly(403));
        assertProblem(get("/v1/ring"), 403, "tls_required", "");
        assertThat(fixture.requests.last()).isNull();
    }

    private List<Integer> call(HttpRoute route, String... headers) {
        String query = switch (route) {
            case LIST_KEYS -> "?prefix=eu:";
            case GET_VALUE, GET_VALYE, WATCH -> "?key=eu:1";
            case CAPACITY -> "?keys=1&key_bytes=1&value_bytes=1&ops=1&write_percent=1&volume=1Gi&cores=1";
            default -> "";
        };
        String path = route.path().replace("{bucket}", "orders").replace("{key}", "%65u:1") + query;
        String body = route == HttpRoute.BATCH
                ? "{\"operations\":[{\"op\":\"delete\",\"key\":\"eu:1\"}]}"
                : route == HttpRoute.PUT_VALUE ? "{\"key\":\"eu:1\",\"value\":1}" : "";
        return route.methods().stream()
                .map(method -> send(method, path, body, headers).statusCode())
                .toList();
    }

    @Test
    void onlyAnAdministratorMeasuresTheCluster() {
        var capacity = request("GET", "/v1/capacity?volume=1Gi", "", bearer("shop"));
        grant(new Right("orders", "", List.of(READ, WRITE)));
        assertProblem(client.send(capacity), 403, "forbidden", "user shop needs the admin role View");

        fixture.node.users(WebUsers.one("shop", new Rights("orders", List.of(), AdminRole.VIEW, 0)));
        assertThat(client.send(capacity).statusCode()).isEqualTo(200);
    }

    @Test
    void aUserWhoMayOnlyWriteGetsNeitherConditionsNorTags() {
        grant(new Right("orders", "", List.of(WRITE)));
        HttpResponse<String> written = send("PUT", KEYS + "/k", "v", bearer("shop"));
        assertThat(written.statusCode()).isEqualTo(201);
        assertThat(header(written, "ETag")).isEmpty();
        for (String condition : List.of("If-Match", "If-None-Match")) {
            var put = request("PUT", KEYS + "/k", "v", "Authorization", bearer("shop")[1], condition, "*");
            assertProblem(client.send(put), 403, "forbidden", "user shop may not read this key");
        }
    }

    @Test
    void aUserWorksInItsDefaultBucketAndLearnsOfNoOther() {
        fixture.node.users(WebUsers.one("shop", Rights.on("orders")));
        assertThat(call(HttpRoute.PUT_VALUE, bearer("shop"))).containsOnly(200);
        assertThat(get(KEYS + "/eu:1").body()).isEqualTo("1");
        assertThat(call(HttpRoute.GET_VALUE)).containsOnly(404);
        assertThat(get("/v1/buckets", bearer("shop")).body())
                .endsWith("\"defaultBucket\":\"orders\"}")
                .doesNotContain("\"default\"");
        assertProblem(get("/v1/buckets/none/keys/k", bearer("shop")), 403, "forbidden", "");
        fixture.node.users(WebUsers.one("shop", Rights.on("later")));
        assertProblem(get("/api/v1/getValue?key=k", bearer("shop")), 404, "bucket_unknown", "");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 100})
    void aListingAndItsCursorsShowEachReadableKeyOnceAndNoOther(int readPerPage) {
        List<String> readable = List.of("eu:1", "eu:2", "eu:{t}1", "eu:{t}2", "us:{t}", "us:1");
        List<String> others = List.of("a{t}secret", "b{t}secret", "c{t}secret", "f{t}secret", "z{t}secret", "secret");
        List<Key> stored = Stream.concat(readable.stream(), others.stream())
                .map(key -> new Key(1, key.getBytes(UTF_8)))
                .sorted(Key.STORE_ORDER)
                .toList();
        fixture.node.clusterKeys((wanted, _) -> Future.succeededFuture(page(stored, wanted, readPerPage)));
        grant(Stream.of("us:", "eu:", "eu:1")
                .map(each -> new Right("orders", each, List.of(READ)))
                .toArray(Right[]::new));

        assertThat(listed("")).containsExactlyInAnyOrderElementsOf(readable);
        assertThat(listed("u")).containsExactlyInAnyOrder("us:{t}", "us:1");
        assertThat(listed("eu:2")).containsExactly("eu:2");
        String forged = new ListCursor(ScanPosition.before(0), "secret".getBytes(UTF_8)).text();
        assertProblem(get(KEYS + "?cursor=" + forged, bearer("shop")), 400, "bad_request", "parameter cursor");
    }

    /** A page that runs out of time after so many keys, whether they match or not. */
    private static Listing page(List<Key> stored, ScanMessage.Wanted wanted, int most) {
        List<Key> read = stored.stream()
                .filter(key -> ScanPosition.behind(key).compareTo(wanted.after()) > 0)
                .limit(most)
                .toList();
        return new Listing.Found(
                read.stream().filter(key -> wanted.matches(key.bytes())).toList(),
                List.of(),
                read.size() < most ? ScanPosition.before(Slots.COUNT) : ScanPosition.behind(read.getLast()));
    }

    private List<Object> listed(String prefix) {
        List<Object> keys = new ArrayList<>();
        Set<String> seen = new TreeSet<>();
        String cursor = "";
        while (cursor != null) {
            assertThat(seen.add(cursor)).as("the listing advances").isTrue();
            assertThat(Base64.getUrlDecoder().decode(cursor)).asString(UTF_8).doesNotContain("secret");
            var page = new JsonObject(get(KEYS + "?prefix=" + prefix + "&cursor=" + cursor, bearer("shop"))
                    .body());
            page.getJsonArray("keys").forEach(keys::add);
            cursor = page.getString("cursor");
        }
        return keys;
    }

    private void grant(Right... rights) {
        fixture.node.users(WebUsers.one("shop", new Rights("orders", List.of(rights), AdminRole.NONE, 0)));
    }
}
