package dev.kvorum.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Gathers the document that {@code kvorum status} shows. Under Kubernetes it needs no node that answers. */
public final class Overview {

    private final Connection connection;
    private final ObjectNode document = Json.object().put("ready", false);

    private Overview(Connection connection) {
        this.connection = connection;
    }

    static JsonNode of(Connection connection) {
        var overview = new Overview(connection);
        boolean isReady = connection.resources().map(overview::addResource).orElseGet(overview::addMembers);
        SortedMap<String, JsonNode> answering = overview.addNodes();
        List<String> ready = answering.entrySet().stream()
                .filter(node -> Json.text(node.getValue(), "state").equals("ready"))
                .map(Map.Entry::getKey)
                .toList();
        ready.stream().findFirst().ifPresent(overview::addWork);
        return overview.document.put("ready", isReady && ready.size() == answering.size());
    }

    /** The numbers of plain and of anonymous clients, summed over these reports; empty if one does not tell. */
    public static Optional<String> clients(List<JsonNode> nodes) {
        int plain = nodes.stream()
                .mapToInt(node -> node.at("/clients/plain").asInt())
                .sum();
        int anonymous = nodes.stream()
                .mapToInt(node -> node.at("/clients/anonymous").asInt())
                .sum();
        return nodes.stream().allMatch(node -> node.has("clients"))
                ? Optional.of(plain + " plaintext, " + anonymous + " anonymous")
                : Optional.empty();
    }

    private boolean addResource(Resources resources) {
        JsonNode cluster = resources.cluster();
        document.put("name", resources.name()).put("namespace", resources.namespace());
        document.putArray("conditions").addAll(Json.items(cluster, "status", "conditions"));
        document.put("lastBackup", cluster.at("/status/backup/lastCompleted").textValue());
        // While the operator is down, the conditions stay as they were.
        return Resources.isReady(cluster) && resources.list(Kind.PODS).stream().allMatch(Resources::isReady);
    }

    private boolean addMembers() {
        List<JsonNode> members = Json.items(connection.admin("members"), "members");
        List<String> missing = members.stream()
                .filter(member -> !Json.text(member, "state").equals("alive"))
                .map(member -> Json.text(member, "name") + " is " + Json.text(member, "state"))
                .collect(Collectors.toCollection(ArrayList::new));
        if (members.stream().noneMatch(member -> member.path("leads").asBoolean())) {
            missing.add("there is no metadata leader (authority)");
        }
        document.putArray("conditions")
                .addObject()
                .put("type", "Members")
                .put("status", missing.isEmpty() ? "True" : "False")
                .put("reason", missing.isEmpty() ? "AllAlive" : "Missing")
                .put("message", String.join(", ", missing));
        return missing.isEmpty();
    }

    private SortedMap<String, JsonNode> addNodes() {
        SortedMap<String, JsonNode> all = new TreeMap<>();
        SortedMap<String, JsonNode> answering = connection.each(
                connection.nodes(),
                this::report,
                (node, why) -> all.put(
                        node,
                        Json.object().put("name", node).put("state", "unknown").put("reason", why)));
        all.putAll(answering);
        document.putArray("nodes").addAll(all.values());
        return answering;
    }

    private JsonNode report(String node) {
        ObjectNode report = Json.object();
        connection.admin(node, "node").forEachEntry(report::set);
        report.retain("name", "zone", "state", "reason", "version", "full", "keys", "clients");
        optional(node, "stats").ifPresent(stats -> {
            double rate = Json.items(stats, "operations").stream()
                    .mapToDouble(each -> each.path("perSecond10s").asDouble())
                    .sum();
            report.put("requestsPerSecond", Math.round(rate)).set("disk", stats.get("disk"));
        });
        return report;
    }

    private void addWork(String node) {
        optional(node, "transitions").ifPresent(now -> document.set("transitions", now));
        optional(node, "jobs").ifPresent(jobs -> {
            if (jobs.hasNonNull("lastCompleted")) {
                document.put(
                        "lastBackup",
                        Text.moment(jobs.at("/lastCompleted/beganAtMs").asLong()));
            }
            document.putArray("jobs")
                    .addAll(Json.items(jobs, "jobs").stream()
                            .filter(job -> !job.hasNonNull("endedAtMs"))
                            .toList());
        });
    }

    /** Empty if the node is too old for the document, or has none yet. */
    private Optional<JsonNode> optional(String node, String path) {
        try {
            return Optional.of(connection.admin(node, path));
        } catch (FailedException absent) {
            return Optional.empty();
        }
    }
}
