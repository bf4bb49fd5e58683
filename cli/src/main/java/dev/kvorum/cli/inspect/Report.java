package dev.kvorum.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.kube.StandInApi;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Collects what a bug report needs. A part that cannot be had is only noted, since the cluster is probably broken. */
final class Report {

    private static final List<Kind> KINDS = List.of(
            Kind.KVCLUSTERS,
            Kind.KVUSERS,
            Kind.KVBACKUPS,
            Kind.KVRESTORES,
            Kind.STATEFULSETS,
            Kind.PODS,
            Kind.SERVICES,
            Kind.PERSISTENTVOLUMECLAIMS,
            Kind.EVENTS);
    private static final List<String> DOCUMENTS =
            List.of("stats", "members", "ring", "transitions", "ring/changes", "repair", "jobs");

    /** Fields that hold keys, their beginnings, or a second copy of the object. */
    private static final List<String> LEFT_OUT =
            List.of("topKeys", "prefix", "managedFields", "kubectl.kubernetes.io/last-applied-configuration");

    private final Connection connection;
    private final ZipOutputStream zip;
    private final Terminal terminal;
    private final List<String> missing = new CopyOnWriteArrayList<>();

    Report(Connection connection, ZipOutputStream zip, Terminal terminal) {
        this.connection = connection;
        this.zip = zip;
        this.terminal = terminal;
    }

    /** Returns the missing parts, each with the cause. */
    List<String> write(JsonNode status, String operatorNamespace) {
        put("status.json", cleaned(status));
        connection.resources().ifPresent(resources -> {
            KINDS.forEach(kind -> add("resources/" + kind.plural() + ".json", () -> objects(resources, kind)));
            attempt("logs", () -> resources.list(Kind.PODS).forEach(pod -> addLogs(resources, pod)));
            // The local cluster's operator runs in no pod.
            if (!(resources.api() instanceof StandInApi)) {
                attempt(
                        "the operator's logs",
                        () -> resources.operators(operatorNamespace).forEach(pod -> addLogs(resources, pod)));
            }
        });
        connection.each(connection.nodes(), this::addNode, (node, why) -> missing.add("nodes/" + node + ": " + why));
        if (!missing.isEmpty()) {
            put("missing.txt", String.join("\n", missing) + "\n");
        }
        return missing;
    }

    private static String objects(Resources resources, Kind kind) {
        return cleaned(JsonNodeFactory.instance
                .arrayNode()
                .addAll(resources.list(kind).stream()
                        .filter(object ->
                                kind != Kind.EVENTS || concerns(object.path("involvedObject"), resources.name()))
                        .toList()));
    }

    private static boolean concerns(JsonNode object, String cluster) {
        return Json.text(object, "apiVersion").startsWith("kvorum.dev/")
                || Json.text(object, "name").matches("(data-)?" + Pattern.quote(cluster) + "-.*");
    }

    private void addLogs(Resources resources, JsonNode pod) {
        // Not those of sidecars: a proxy logs the paths of requests, and so the keys.
        for (JsonNode container : Json.items(pod, "status", "containerStatuses")) {
            if (Json.text(container, "name").matches("kv-node|operator")) {
                String file = "logs/" + Resources.nameOf(pod);
                String query = "tailLines=10000&container=" + Json.text(container, "name");
                add(file + ".log", () -> withoutKeys(resources.log(pod, query)));
                if (container.path("restartCount").asInt() > 0) {
                    add(file + ".previous.log", () -> withoutKeys(resources.log(pod, query + "&previous=true")));
                }
            }
        }
    }

    /** A script can log any key or value, and nodes of 0.4.0 name damaged keys and those of a restore. */
    private static String withoutKeys(String log) {
        return log.replaceAll(
                "(a script logs:|keys do not fit bucket|no key with the prefix|the object \\d+/|, for example(?= ')).*",
                "$1");
    }

    private String addNode(String node) {
        String directory = "nodes/" + Request.escape(node) + "/";
        // Fails for a silent node, which is then not asked for each further document.
        put(directory + "node.json", cleaned(connection.admin(node, "node")));
        for (String path : DOCUMENTS) {
            add(directory + path.replace('/', '-') + ".json", () -> cleaned(connection.admin(node, path)));
        }
        add(directory + "metrics.txt", () -> metrics(node));
        return directory;
    }

    private String metrics(String node) {
        Answer answer = connection.send(node, Request.admin("GET", "/metrics"));
        if (answer.status() != 200) {
            throw new FailedException(answer.detail());
        }
        return answer.text();
    }

    private static String cleaned(JsonNode document) {
        strip(document);
        return document.toPrettyString();
    }

    private static void strip(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(LEFT_OUT);
            // The result of a restore names keys that it has not written.
            if ((Json.text(object, "kind") + Json.text(object, "involvedObject", "kind")).matches(".*[Rr]estore")) {
                object.findParents("message").forEach(parent -> ((ObjectNode) parent).remove("message"));
                object.remove("note");
            }
        }
        node.forEach(Report::strip);
    }

    private void add(String name, Supplier<String> content) {
        attempt(name, () -> put(name, content.get()));
    }

    private void attempt(String part, Runnable work) {
        try {
            work.run();
        } catch (FailedException e) {
            missing.add(part + ": " + e.getMessage());
        }
    }

    private synchronized void put(String name, String content) {
        terminal.progress(0, 0, name);
        try {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
