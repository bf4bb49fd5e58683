package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.PatientHttp;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Blocking requests to the admin API of a cluster's nodes, which are numbered from 0. */
public final class KvorumAdmin {

    private static final int PORT = 9600;
    private static final String API = "/admin/v1/";

    private final PatientHttp http = new PatientHttp();
    private final IntFunction<String> hosts;

    KvorumAdmin(IntFunction<String> hosts) {
        this.hosts = hosts;
    }

    /** The bucket {@code default} with this level for reads. */
    public static JsonObject bucket(String read) {
        return new JsonObject()
                .put("name", "default")
                .put("mode", "quorum")
                .put("conflict", "siblings")
                .put("read", read)
                .put("write", "quorum")
                .put("sloppy", false);
    }

    /** The document at a path below {@code /admin/v1/}. Empty if the node does not answer, or refuses. */
    public Optional<JsonObject> find(int node, String path) {
        return http.get(url(node, API + path)).map(JsonObject::new);
    }

    /** Like {@link #find}, but asks again for a while, and then fails. */
    public JsonObject get(int node, String path) {
        return new JsonObject(http.insist("GET", url(node, API + path), ""));
    }

    /** Asks for a change, repeats that for a while if need be, and returns the answer. */
    public JsonObject send(int node, String method, String path, JsonObject body) {
        return new JsonObject(http.insist(method, url(node, API + path), body.encode()));
    }

    /** A metric without labels, by its name after {@code kvorum_}. */
    public long reading(int node, String metric) {
        return get(node, "stats").getJsonObject("readings").getLong(metric, 0L);
    }

    /** A {@link #reading}, summed over the first {@code nodes} nodes. */
    public long sum(int nodes, String metric) {
        return IntStream.range(0, nodes)
                .mapToLong(node -> reading(node, metric))
                .sum();
    }

    public int featureLevel(int node) {
        return find(node, "ring")
                .map(ring -> ring.getInteger("featureLevel", 0))
                .orElse(0);
    }

    /** Empty while the first node shows none. */
    JsonObject changeLog() {
        return find(0, "node").map(seen -> seen.getJsonObject("changeLog")).orElseGet(JsonObject::new);
    }

    boolean knowsAUser(int node) {
        return find(node, "users")
                .filter(seen -> !seen.getJsonArray("users").isEmpty())
                .isPresent();
    }

    boolean requiresTls(int node) {
        return http.refuses(url(node, API + "node"), "tls_required");
    }

    /** Whether the authority has registered the node's volume. */
    boolean hasItsPlace(int node) {
        return find(node, "node")
                .filter(seen -> List.of("recovering", "ready").contains(seen.getString("state")))
                .isPresent();
    }

    private String url(int node, String path) {
        return "http://" + hosts.apply(node) + ":" + PORT + path;
    }
}
