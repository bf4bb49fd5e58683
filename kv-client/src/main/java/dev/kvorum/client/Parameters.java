package dev.kvorum.client;

import dev.kvorum.client.wire.Request;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The query parameters and headers that options add to an HTTP request. Immutable. */
record Parameters(Map<String, String> query, Map<String, String> headers) {

    static final Parameters NONE = new Parameters(Map.of(), Map.of());

    /** A loose upper bound for counts of replicas or zones. The node checks them against the real cluster. */
    private static final int REPLICAS_MOST = 99;

    Parameters withQuery(String name, String value) {
        return new Parameters(with(query, name, value), headers);
    }

    Parameters withCount(String name, int count) {
        return withQuery(name, Integer.toString(Checks.range(name, count, REPLICAS_MOST)));
    }

    Parameters withHeader(String name, String value) {
        return new Parameters(query, with(headers, name, value));
    }

    Request request(HttpMethod method, String path, byte[] body) {
        List<String> pairs = new ArrayList<>();
        query.forEach((name, value) -> pairs.add(name + '=' + value));
        return new Request.Http(method, pairs.isEmpty() ? path : path + '?' + String.join("&", pairs), headers, body);
    }

    private static Map<String, String> with(Map<String, String> before, String name, String value) {
        Map<String, String> after = new TreeMap<>(before);
        after.put(name, value);
        return after;
    }
}
