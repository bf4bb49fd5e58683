package dev.kvorum.server.http;

import dev.kvorum.core.access.Access;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table of the HTTP door: method, path, and the right that a user needs. A GET route answers HEAD too. */
enum HttpRoute {
    GET_KEY("GET", HttpRoute.KEY, Access.READ),
    PUT_KEY("PUT", HttpRoute.KEY, Access.WRITE),
    DELETE_KEY("DELETE", HttpRoute.KEY, Access.WRITE),
    LIST_KEYS("GET", HttpRoute.KEYS, Access.READ),
    WATCH("GET", "/v1/buckets/{bucket}/watch", Access.READ),
    GET_VALUE("GET", "/api/v1/getValue", Access.READ),
    GET_VALYE("GET", "/api/v1/getValye", Access.READ),
    PUT_VALUE("POST", "/api/v1/put", Access.WRITE),
    /** Each operation needs the right of the route that it stands for. */
    BATCH("POST", "/v1/buckets/{bucket}/batch", null),
    BUCKETS("GET", "/v1/buckets", null),
    CAPACITY("GET", "/v1/capacity", null),
    RING("GET", "/v1/ring", null),
    OPENAPI("GET", "/v1/openapi.yaml", null);

    static final String BEFORE_BUCKET = "/v1/buckets/";

    private static final String AFTER_BUCKET = "/keys";
    private static final String KEYS = "/v1/buckets/{bucket}/keys";
    private static final String KEY = "/v1/buckets/{bucket}/keys/{key}";
    private static final List<HttpRoute> ALL = List.of(values());

    private final String method;
    private final String path;
    private final String action;
    private final @Nullable Access access;

    HttpRoute(String method, String path, @Nullable Access access) {
        this.method = method;
        this.path = path;
        this.action = method + " " + path;
        this.access = access;
    }

    static @Nullable HttpRoute of(HttpMethod method, String path) {
        String name = method.equals(HttpMethod.HEAD) ? "GET" : method.name();
        String shape = withPlaceholders(path);
        for (HttpRoute route : ALL) {
            if (route.path.equals(shape) && route.method.equals(name)) {
                return route;
            }
        }
        return null;
    }

    /** The methods of all routes at this path, for the header {@code Allow}; empty if there is none. */
    static String allowedAt(String path) {
        return ALL.stream()
                .filter(route -> route.path.equals(withPlaceholders(path)))
                .flatMap(route -> route.methods().stream())
                .collect(Collectors.joining(", "));
    }

    private static String withPlaceholders(String path) {
        int slash = path.startsWith(BEFORE_BUCKET) ? path.indexOf('/', BEFORE_BUCKET.length()) : -1;
        if (!path.startsWith(AFTER_BUCKET, slash)) {
            return slash < 0 ? path : BEFORE_BUCKET + "{bucket}" + path.substring(slash);
        }
        int end = slash + AFTER_BUCKET.length();
        if (end == path.length()) {
            return KEYS;
        }
        return path.lastIndexOf('/') == end ? KEY : path;
    }

    List<String> methods() {
        return method.equals("GET") ? List.of(method, "HEAD") : List.of(method);
    }

    String path() {
        return path;
    }

    String action() {
        return action;
    }

    /** What the route does with keys; null if it touches none itself. */
    @Nullable
    Access access() {
        return access;
    }
}
