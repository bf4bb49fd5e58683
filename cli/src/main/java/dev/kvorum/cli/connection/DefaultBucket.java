package dev.kvorum.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the bucket in which an application with the command's credentials works, and never guesses between two. */
record DefaultBucket(Connection connection, Route route) {

    private static final String OF_HTTP = "default";
    private static final int MAX_NAMED = 10;

    String find() {
        JsonNode answer = connection.send(Request.door("GET", "/v1/buckets")).json();
        List<JsonNode> buckets = Json.items(answer, "buckets");
        List<String> usable =
                buckets.stream().map(bucket -> Json.text(bucket, "name")).toList();
        boolean isAnonymous = route.login().password().isEmpty() && !route.hasCertificate();
        // Nodes of 0.4.0 do not name it.
        String name = Optional.ofNullable(answer.path("defaultBucket").textValue())
                .or(() -> isAnonymous ? Optional.of(ofDatabaseZero(buckets)) : ofKvUser())
                .filter(usable::contains)
                .or(() -> usable.stream().findFirst().filter(_ -> usable.size() == 1))
                .orElseThrow(() -> new MisuseException(
                        usable.isEmpty()
                                ? "the user has no permission on any existing bucket"
                                : "the default bucket is unknown; give --bucket with one of "
                                        + usable.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))));
        if (isAnonymous && !name.equals(OF_HTTP) && usable.contains(OF_HTTP) && mayHaveKeys(OF_HTTP)) {
            throw new MisuseException("Redis clients use the bucket " + name + ", but the bucket default of HTTP"
                    + " clients is not known to be empty; give --bucket " + name + " or --bucket default");
        } else if (route.presumesUser()) {
            requireOfAllUsers(name);
        }
        return name;
    }

    private static String ofDatabaseZero(List<JsonNode> buckets) {
        return buckets.stream()
                .filter(bucket -> bucket.path("database").asInt(-1) == 0)
                .map(bucket -> Json.text(bucket, "name"))
                .findFirst()
                .orElse(OF_HTTP);
    }

    private Optional<String> ofKvUser() {
        return kvUsers().stream()
                .filter(user -> Resources.nameOf(user).equals(route.login().user()))
                .map(DefaultBucket::of)
                .findFirst();
    }

    private static String of(JsonNode kvUser) {
        return kvUser.at("/spec/defaultBucket").asText(Json.text(kvUser, "status", "redisBucket"));
    }

    /** Nobody has chosen the user, so its bucket counts only if no other application has another. */
    private void requireOfAllUsers(String name) {
        List<JsonNode> users = kvUsers();
        if (users.stream().anyMatch(user -> !of(user).equals(name))) {
            throw new MisuseException("the KVUsers have different buckets; add "
                    + users.stream()
                            .limit(MAX_NAMED)
                            .map(user -> "--user " + Resources.nameOf(user))
                            .collect(Collectors.joining(" or ")));
        }
    }

    private List<JsonNode> kvUsers() {
        try {
            return route.resources().map(all -> all.list(Kind.KVUSERS)).orElse(List.of());
        } catch (FailedException e) {
            if (Resources.isForbidden(e)) {
                return List.of();
            }
            throw e;
        }
    }

    private boolean mayHaveKeys(String bucket) {
        String cursor = "";
        try {
            do {
                String query = cursor.isEmpty() ? "" : "&cursor=" + Request.escape(cursor);
                JsonNode page = connection
                        .send(Request.door("GET", "/v1/buckets/" + bucket + "/keys?limit=1" + query))
                        .json();
                if (!page.path("keys").isEmpty() || !page.path("keysBase64").isEmpty()) {
                    return true;
                }
                cursor = Json.text(page, "cursor");
            } while (!cursor.isEmpty());
            return false;
        } catch (FailedException unlisted) {
            return true;
        }
    }
}
