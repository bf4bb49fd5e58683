package dev.kvorum.local.api;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One request to the Kubernetes API, described in the terms of RBAC rules, so that a {@link Guard} can allow or refuse
 * it.
 *
 * @param agent name of the client program from its User-Agent, without the version
 * @param verb {@code get}, {@code list}, {@code watch}, {@code create}, {@code update}, {@code patch}, {@code delete}
 *     or {@code deletecollection}
 * @param group the API group; empty for the core group
 * @param resource the resource's plural name, with a subresource if there is one: {@code kvclusters/status}
 * @param namespace empty if the request concerns all namespaces, or cluster-scoped objects
 * @param name the object's name; empty if the request concerns a collection
 */
public record ApiCall(String agent, String verb, String group, String resource, String namespace, String name) {

    static ApiCall of(Request request, Target target, List<String> doors) {
        boolean isCollection = target.name().isEmpty();
        String verb = switch (request.method()) {
            case "GET" -> request.has("watch") ? "watch" : isCollection ? "list" : "get";
            case "POST" -> "create";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> isCollection ? "deletecollection" : "delete";
            default -> request.method();
        };
        return new ApiCall(
                request.agent(),
                verb,
                target.type().group(),
                Stream.concat(Stream.of(target.type().plural()), doors.stream()).collect(Collectors.joining("/")),
                target.namespace(),
                target.name());
    }

    /**
     * The same request with the verb {@code create}. A server-side apply needs that permission besides {@code patch} if
     * its object does not exist yet.
     */
    ApiCall asCreation() {
        return new ApiCall(agent, "create", group, resource, namespace, name);
    }
}
