package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Http;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** A client of the test cluster's admin API. Tests use it to add nodes, move shards and retire nodes. */
final class Administrator implements AutoCloseable {
    private final Http http = Http.within(Duration.ofSeconds(20), Duration.ofSeconds(20));
    private final LoopbackNodes nodes;

    Administrator(LoopbackNodes nodes) {
        this.nodes = nodes;
    }

    HttpResponse<String> send(int node, String method, String portAndPath, String body) {
        return http.send(method, "http://" + nodes.host(node) + portAndPath, body);
    }

    /** Sends a request to the node's admin API. Returns the error code in the response, or "ok" if there is none. */
    String code(int node, String method, String path, String body) {
        return new JsonObject(send(node, method, ":9600/admin/v1/" + path, body).body()).getString("code", "ok");
    }

    JsonObject ask(int node, String method, String path, String body) {
        HttpResponse<String> answer = send(node, method, ":9600/admin/v1/" + path, body);
        assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isEqualTo(200);
        return new JsonObject(answer.body());
    }

    JsonObject get(int node, String path) {
        return ask(node, "GET", path, "");
    }

    String id(int node) {
        return get(node, "node").getString("id");
    }

    void invite(int member, int node) {
        LoopbackNodes.awaitTrue(
                "the member invites",
                () -> code(member, "GET", "invitation", "").equals("ok"));
        ask(node, "POST", "join", get(member, "invitation").encode());
    }

    static String target(int... numbers) {
        return Arrays.stream(numbers)
                .mapToObj(node -> "{\"name\":\"node-" + node + "\"}")
                .collect(Collectors.joining(",", "{\"nodes\":[", "]}"));
    }

    String change(int at, int... to) {
        return ask(at, "POST", "ring/changes", target(to)).getString("id");
    }

    boolean isStable(int at) {
        return get(at, "transitions").getValue("change") == null;
    }

    void retire(int at, String id) {
        LoopbackNodes.awaitTrue(
                id + " is retired",
                () -> code(at, "POST", "nodes/" + id + "/retire", "").equals("ok"));
    }

    /**
     * Gets {@code path} from the admin API of node {@code at}, and returns {@code field} of each element of the JSON
     * array {@code list}.
     */
    List<String> column(int at, String path, String list, String field) {
        return get(at, path).getJsonArray(list).stream()
                .map(each -> ((JsonObject) each).getString(field))
                .toList();
    }

    /** Orders a job at node 0, and returns it when it has ended. */
    JsonObject job(String method, String path, String body) {
        String job = "jobs/" + ask(0, method, path, body).getString("id");
        LoopbackNodes.awaitTrue(path + " ends", () -> get(0, job).getValue("endedAtMs") != null);
        return get(0, job);
    }

    /** The sum of the node's samples whose names, with their labels, match the pattern. */
    long metric(int node, String pattern) {
        return send(node, "GET", ":9600/metrics", "")
                .body()
                .lines()
                .map(line -> line.split(" "))
                .filter(sample -> sample[0].matches(pattern))
                .mapToLong(sample -> (long) Double.parseDouble(sample[sample.length - 1]))
                .sum();
    }

    @Override
    public void close() {
        http.close();
    }
}
