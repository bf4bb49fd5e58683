package dev.kvorum.local.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.local.json.Json;
import dev.kvorum.testkit.Http;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;

/**
 * Sends KVCluster validation test cases to a Kubernetes API server as dry runs, and returns its answers. To test an
 * update, it first really creates the original object in a test namespace, and deletes it afterwards.
 */
final class Conversation {

    private static final String NAMESPACE = "kvorum-corpus";
    private static final String ALL = "/apis/kvorum.dev/v1alpha1/namespaces/" + NAMESPACE + "/kvclusters";
    private static final String TRIED = "?dryRun=All&fieldValidation=Strict";

    private final Http http = Http.within(Duration.ofSeconds(20), Duration.ofSeconds(20));
    private final String url;

    /** The HTTP status and body of the API server's answer. */
    private record Answer(int code, JsonNode body) {

        List<String> complaints() {
            if (code < 300) {
                return List.of();
            }
            List<String> causes = StreamSupport.stream(
                            Json.at(body, "details", "causes").spliterator(), false)
                    .map(cause -> Json.text(cause, "field") + ": " + Json.text(cause, "message"))
                    .sorted()
                    .toList();
            return causes.isEmpty() ? List.of(Json.text(body, "message")) : causes;
        }
    }

    Conversation(String url) {
        this.url = url;
        ObjectNode namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        Json.child(namespace, "metadata").put("name", NAMESPACE);
        Answer made = ask("POST", "/api/v1/namespaces", namespace);
        if (made.code() >= 300 && made.code() != 409) {
            throw new AssertionError("no namespace: " + made);
        }
    }

    /** Submits the test case as a dry run, and returns the server's errors, sorted; empty if the server accepts it. */
    List<String> answerTo(Case asked) {
        ObjectNode after = asked.after();
        if (after == null) {
            return ask("POST", ALL + TRIED, asked.before()).complaints();
        }
        String one = ALL + "/" + Json.text(asked.before(), "metadata", "name");
        try {
            Json.child(after, "metadata").put("resourceVersion", made(asked.before(), one));
            return ask("PUT", one + TRIED, after).complaints();
        } finally {
            ask("DELETE", one, Json.object());
        }
    }

    /** Creates the test case's KVCluster as a dry run, and returns it as the server would store it, with defaults. */
    JsonNode asWouldBeCreated(Case asked) {
        Answer answer = ask("POST", ALL + TRIED, asked.before());
        assertThat(answer.code()).as("%s", answer).isEqualTo(201);
        return answer.body();
    }

    /** Lists the KVClusters of the test namespace in the table format that {@code kubectl get} requests. */
    JsonNode table() {
        return ask("GET", ALL, Json.object(), "application/json;as=Table;v=v1;g=meta.k8s.io")
                .body();
    }

    /** Scales the KVCluster {@code demo} through its subresource {@code scale}, as a dry run. */
    JsonNode scale(int replicas) {
        ObjectNode scale = Json.object().put("apiVersion", "autoscaling/v1").put("kind", "Scale");
        Json.child(scale, "metadata").put("name", "demo").put("namespace", NAMESPACE);
        Json.child(scale, "spec").put("replicas", replicas);
        return ask("PUT", ALL + "/demo/scale?dryRun=All", scale).body();
    }

    /**
     * Creates the test case's KVCluster on the API server, lets {@code questions} send requests while it exists, and
     * then deletes it.
     */
    void whileThere(Case asked, Consumer<Conversation> questions) {
        String one = ALL + "/" + Json.text(asked.before(), "metadata", "name");
        try {
            made(asked.before(), one);
            questions.accept(this);
        } finally {
            ask("DELETE", one, Json.object());
        }
    }

    /** Creates an object with its status, and returns its resource version. */
    private String made(ObjectNode before, String one) {
        Answer made = ask("POST", ALL, before);
        if (made.code() < 300 && before.has("status")) {
            ObjectNode withStatus = (ObjectNode) made.body();
            withStatus.set("status", before.path("status"));
            made = ask("PUT", one + "/status", withStatus);
        }
        if (made.code() >= 300) {
            throw new AssertionError("the object before the change is refused: " + made);
        }
        return Json.text(made.body(), "metadata", "resourceVersion");
    }

    private Answer ask(String method, String path, ObjectNode body) {
        return ask(method, path, body, "application/json");
    }

    private Answer ask(String method, String path, ObjectNode body, String accept) {
        String json = new String(Json.bytes(body), StandardCharsets.UTF_8);
        var answer = http.send(method, url + path, json, "Content-Type", "application/json", "Accept", accept);
        try {
            return new Answer(answer.statusCode(), Json.parse(answer.body().getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new AssertionError(method + " " + path + " is answered by what is not JSON", e);
        }
    }
}
