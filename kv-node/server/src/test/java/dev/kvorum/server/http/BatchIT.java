package dev.kvorum.server.http;

import static dev.kvorum.server.door.DoorFixture.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.access.Access;
import dev.kvorum.core.access.AdminRole;
import dev.kvorum.core.access.Right;
import dev.kvorum.core.access.Rights;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.server.door.WebUsers;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Batches in front of a fake store. In the bodies here, a single quote stands for a double one. */
class BatchIT extends HttpTalk {

    private static final String PATH = "/v1/buckets/default/batch";
    private static final String GET = "{'op':'get','key':'k'}";
    private static final String DELETE = "{'op':'delete','key':'k'}";

    @Test
    void eachOperationHasItsOwnResult() {
        var answer = batch("""
                {'op':'put','key':'k','value':{'n':1e400},'contentType':'application/json','ttl':'9h'},
                {'op':'put','key':'k','value':'b','ifAbsent':true}, {'op':'get','key':'k'},
                {'op':'put','keyBase64':'/w==','valueBase64':'/g=='}, {'op':'get','keyBase64':'/w=='},
                {'op':'delete','keyBase64':'/w==','ifMatch':'*'}, {'op':'get','keyBase64':'/w=='}""");

        assertThat(column(answer, "status")).containsExactly("201", "412", "200", "201", "200", "204", "404");
        assertThat(answer.body().replace('"', '\''))
                .contains("'value':{'n':1e400}", "'keyBase64':'/w==','status':200,'valueBase64':'/g=='");
        assertThat(column(send("POST", PATH + "?values=base64", body(GET)), "valueBase64"))
                .containsExactly("eyJuIjoxZTQwMH0=");
        assertThat(answer.body()).containsOnlyOnce("\"expiresAtMs\":");
        assertThat(batch("").body()).isEqualTo("{\"results\":[]}");
    }

    @Test
    void siblingsAreListed() {
        String put = "{'op':'put','key':'k','value':'v','context':'"
                + column(batch(GET), "context").getFirst() + "'},";
        assertThat(batch(put + put + GET).body()).contains("\"status\":300,\"siblings\":[{\"value\":\"v\"");
    }

    @Test
    void operationsOnOneKeyKeepTheirOrderAndTheirMemoryIsCharged() {
        DoorSettings settings = DoorFixture.doors();
        String body = body("{'op':'get','key':'j'},"
                + ("{'op':'put','key':'k','value':'" + "v".repeat(999) + "'},").repeat(500) + GET);
        fixture.run(fixture.requests::hold);
        try (RawSocket socket = new RawSocket(fixture.listen(fixture.httpDoor(settings, fixture.requests)))) {
            socket.send(
                    "POST " + PATH + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
            fixture.waitUntilHeld(2);
            assertThat(settings.budget().clients().usedBytes()).isGreaterThan(500_000);
            fixture.run(fixture.requests::release);
            assertThat(socket.endSending().readAll()).containsSubsequence(":404,", ":201,", ":204,", ":200,");
        }
        fixture.waitUntil("all is given back", () -> settings.budget().clients().usedBytes() == 0);
    }

    @Test
    void oneMalformedOperationStopsAll() {
        """
        7
        {'op':'fly','key':'k'}
        {'op':'get'}
        {'op':'get','key':''}
        {'op':'get','key':'k','keyBase64':'aw=='}
        {'op':'get','keyBase64':'!'}
        {'op':'get','key':'k','value':'v'}
        {'op':'put','key':'k','value':1}
        {'op':'put','key':'k','value':'v','contentType':'a\\nb'}
        {'op':'put','key':'k','value':'v','ifAbsent':1}
        {'op':'delete','key':'k','idempotencyKey':''}
        {'op':'delete','key':'k','context':'x'}
        """.lines().forEach(bad -> assertProblem(batch(DELETE + ',' + bad), 400, "bad_request", "operations[1]: "));
        assertProblem(batch((GET + ',').repeat(1_000) + GET), 400, "bad_request", "field operations has more");
        assertProblem(batch(DELETE, "If-Match", "*"), 400, "bad_request", "header If-Match");
        assertProblem(batch(DELETE, "Idempotency-Key", "a"), 400, "bad_request", "Idempotency-Key is for");
        assertProblem(batch("{'op':'put','key':'k','value':'" + "v".repeat(10_240) + "'}"), 413, "value_too_large", "");
        assertThat(fixture.requests.last()).isNull();
    }

    @Test
    void readsBeyondTheLimitFailAndWritesStillReport() {
        status("PUT", "/v1/buckets/default/keys/k", "v".repeat(10_000));
        assertThat(column(batch((GET + ',').repeat(999) + DELETE), "status").stream()
                        .distinct())
                .containsExactly("200", "413", "204");
    }

    @Test
    void eachOperationNeedsItsRightAndCountsAgainstTheRate() {
        List<Right> held = List.of(new Right("default", "k", List.of(Access.WRITE)));
        fixture.node.users(WebUsers.one("shop", new Rights("default", held, AdminRole.NONE, 20)));
        String[] login = WebUsers.bearer("shop");

        for (String other : List.of(GET, "{'op':'delete','key':'j'}", "{'op':'delete','key':'k','ifMatch':'*'}")) {
            assertProblem(batch(DELETE + ',' + other, login), 403, "forbidden", "operations[1]: ");
        }
        assertThat(fixture.requests.last()).isNull();
        assertThat(batch((DELETE + ',').repeat(500) + DELETE, login).statusCode())
                .isEqualTo(200);
        assertProblem(batch(DELETE, login), 429, "rate_limited", "");
    }

    private HttpResponse<String> batch(String operations, String... headers) {
        return send("POST", PATH, body(operations), headers);
    }

    private static String body(String operations) {
        return ("{'operations':[" + operations + "]}").replace('\'', '"');
    }

    private static List<String> column(HttpResponse<String> answer, String field) {
        return new JsonObject(answer.body())
                .getJsonArray("results").stream()
                        .map(result -> ((JsonObject) result).getString(field))
                        .toList();
    }
}
