package dev.kvorum.server.admin;

import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/** Refuses requests whose HTTP method does not fit their path. */
final class Methods {

    private Methods() {}

    static HttpServerRequest gotten(HttpServerRequest request) {
        return reads(request) ? request : refuse(request, "GET, HEAD");
    }

    static HttpServerRequest gottenOrPatched(HttpServerRequest request) {
        return reads(request) || request.method().equals(HttpMethod.PATCH)
                ? request
                : refuse(request, "GET, HEAD, PATCH");
    }

    private static boolean reads(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    }

    static HttpServerRequest posted(HttpServerRequest request) {
        return request.method().equals(HttpMethod.POST) ? request : refuse(request, "POST");
    }

    static HttpServerRequest put(HttpServerRequest request) {
        return request.method().equals(HttpMethod.PUT) ? request : refuse(request, "PUT");
    }

    static HttpServerRequest oneOf(HttpServerRequest request, String... methods) {
        return List.of(methods).contains(request.method().name())
                ? request
                : refuse(request, String.join(", ", methods));
    }

    private static HttpServerRequest refuse(HttpServerRequest request, String instead) {
        request.response().putHeader("Allow", instead);
        throw new Refused(
                Problem.of(405, "method_not_allowed", request.method() + " is not possible here; use " + instead));
    }
}
