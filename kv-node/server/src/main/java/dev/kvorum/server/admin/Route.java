package dev.kvorum.server.admin;

import dev.kvorum.core.access.User;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.web.Refused;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One row of {@link Routes}.
 *
 * @param path may have one placeholder in braces, which stands for any text without a slash
 * @param action reads the text that a request has in place of the placeholder, and returns what answers the request
 */
record Route(
        HttpMethod method,
        String path,
        Caller caller,
        Function<String, BiConsumer<Handlers, HttpServerRequest>> action) {

    /** Who may call a route. */
    enum Caller {
        ANYONE,
        /** The holder of the {@link AdminToken}, and users with the role View or Full. */
        VIEW,
        /** The holder of the token, and users with the role Full. Each call is written to the audit log. */
        FULL
    }

    /** The objects whose methods answer requests. Such a method may throw {@link Refused} before any answer. */
    record Handlers(
            Health health,
            StatusRequests status,
            NodeRequests node,
            RepairRequests repair,
            RingRequests ring,
            AuthorityRequests authority,
            UserRequests users,
            BackupRequests backups,
            @Nullable User caller) {

        /** The handlers for one request of this user, who is null for the token's holder and for anonymous callers. */
        Handlers calledBy(@Nullable User user) {
            return new Handlers(health, status, node, repair, ring, authority, users, backups, user);
        }
    }

    static Route route(
            HttpMethod method, String path, Caller caller, Function<Handlers, Consumer<HttpServerRequest>> handler) {
        return new Route(
                method, path, caller, none -> (to, request) -> handler.apply(to).accept(request));
    }

    /** A route with a placeholder. Its handler gets the value that {@code reader} makes of the text in the path. */
    static <T> Route route(
            HttpMethod method,
            String path,
            Caller caller,
            Function<String, T> reader,
            Function<Handlers, BiConsumer<HttpServerRequest, T>> handler) {
        return new Route(method, path, caller, text -> {
            T value = reader.apply(text);
            return (to, request) -> handler.apply(to).accept(request, value);
        });
    }

    List<HttpMethod> methods() {
        return method.equals(HttpMethod.GET) ? List.of(method, HttpMethod.HEAD) : List.of(method);
    }

    boolean isAt(String asked) {
        if (!path.contains("{")) {
            return path.equals(asked);
        }
        return asked.startsWith(before())
                && asked.substring(before().length()).endsWith(after())
                && !placed(asked).contains("/");
    }

    /** What answers a request for a path that this route {@link #isAt}. Refuses a malformed value in the path. */
    BiConsumer<Handlers, HttpServerRequest> actionAt(String asked) {
        return action.apply(path.contains("{") ? placed(asked) : "");
    }

    private String placed(String asked) {
        return asked.substring(before().length(), asked.length() - after().length());
    }

    private String before() {
        return path.substring(0, path.indexOf('{'));
    }

    private String after() {
        return path.substring(path.indexOf('}') + 1);
    }

    // ---- readers of placeholders

    static String text(String text) {
        return text;
    }

    static int shard(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw Refused.badRequest(
                    "shard in the path is \"" + text + "\"; use a number, as GET /admin/v1/ring has it");
        }
        return Integer.parseInt(text);
    }

    static NodeId member(String text) {
        try {
            return NodeId.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw Refused.badRequest("member in the path: " + invalid.getMessage());
        }
    }
}
