package dev.kvorum.server.admin;

import dev.kvorum.core.access.User;
import dev.kvorum.server.access.ConnectionAuth;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.HttpAuth;
import dev.kvorum.server.web.Query;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds a request's row in {@link Routes}, and calls its handler. It checks in this order: the caller (401, 403), the
 * query (400), the path (404, or 400 for a malformed value in it), the method (405).
 */
record Router(Route.Handlers handlers, AdminAccess access) {

    private static final String V1 = "/admin/v1/";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    /** Answers a request, or throws {@link Refused} before any answer has begun. */
    void handle(HttpServerRequest request, ConnectionAuth visitor) {
        String uri = request.uri();
        int question = uri.indexOf('?');
        String path = question < 0 ? uri : uri.substring(0, question);
        List<Route> atPath =
                Routes.ALL.stream().filter(route -> route.isAt(path)).toList();
        Optional<Route> found = atPath.stream()
                .filter(route -> route.methods().contains(request.method()))
                .findFirst();
        // Without a role, a caller does not learn which paths and methods exist below /admin/.
        Route.Caller otherwise = path.startsWith("/admin/") ? Route.Caller.VIEW : Route.Caller.ANYONE;
        String audited = found.isPresent() ? request.method() + " " + path : HttpAuth.NO_ROUTE;
        User user = access.check(request, visitor, found.map(Route::caller).orElse(otherwise), audited);
        Query.of(question < 0 ? null : uri.substring(question + 1)).end();
        if (atPath.isEmpty()) {
            throw pathUnknown();
        }
        var action = found.orElse(atPath.getFirst()).actionAt(path);
        if (found.isEmpty()) {
            throw methodNotAllowed(request, atPath);
        }
        action.accept(handlers.calledBy(user), request);
    }

    private static Refused methodNotAllowed(HttpServerRequest request, List<Route> atPath) {
        String allowed = atPath.stream()
                .flatMap(route -> route.methods().stream())
                .map(HttpMethod::name)
                .collect(Collectors.joining(", "));
        request.response().putHeader("Allow", allowed);
        return new Refused(
                Problem.of(405, "method_not_allowed", request.method() + " is not possible here; use " + allowed));
    }

    private static Refused pathUnknown() {
        List<String> paths = Routes.ALL.stream().map(Router::shown).distinct().toList();
        List<String> outside =
                paths.stream().filter(path -> !path.startsWith(V1)).toList();
        List<String> below = paths.stream()
                .filter(path -> path.startsWith(V1))
                .map(path -> path.substring(V1.length()))
                .toList();
        String detail = "there is nothing at this path; there are " + String.join(", ", outside)
                + ", and under /admin/v1 " + String.join(", ", below.subList(0, below.size() - 1))
                + " and " + below.getLast();
        return new Refused(Problem.of(404, "path_unknown", detail));
    }

    private static String shown(Route route) {
        return PLACEHOLDER
                .matcher(route.path())
                .replaceAll(name -> name.group(1).toUpperCase(Locale.ROOT));
    }
}
