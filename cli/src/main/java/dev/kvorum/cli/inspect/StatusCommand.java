package dev.kvorum.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.frame.ClusterCommand;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Terminal;
import dev.kvorum.cli.output.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints an {@link Overview} on one screen. */
@Command(name = "status", description = "Show a summary of the cluster. Exits with 1 unless all is well.")
public final class StatusCommand extends ClusterCommand implements Callable<Integer> {

    private static final int MAX_ROWS = 12;
    private static final Set<String> GOOD_IF_FALSE = Set.of(
            "Degraded",
            "Progressing",
            "ScalingLimited",
            "UpdateAvailable",
            "ShardTooLarge",
            "BackupPrefixShared",
            "Paused",
            "Asleep");

    @Option(names = "--all", description = "List every node, even if there are more than " + MAX_ROWS + ".")
    boolean listsAll;

    @Override
    public Integer call() {
        JsonNode status = Overview.of(connection());
        boolean isReady = status.path("ready").asBoolean();
        List<JsonNode> nodes = Json.items(status, "nodes");
        long unwell = nodes.stream().filter(node -> !isWell(node)).count();
        int code = isReady && unwell == 0 ? 0 : 1;
        if (!terminal().isJson()) {
            String name = status.has("name")
                    ? Json.text(status, "namespace") + "/" + Json.text(status, "name")
                    : "The cluster";
            String doubt = unwell == 0
                    ? ""
                    : ", but " + unwell + " of " + nodes.size() + " nodes do not answer or have a problem";
            terminal()
                    .line(
                            code == 0 ? Terminal.Tone.GOOD : Terminal.Tone.BAD,
                            name + (isReady ? " is ready" + doubt + "." : " is not ready."));
        }
        terminal().show(status, this::text);
        return code;
    }

    private static boolean isWell(JsonNode node) {
        return Json.text(node, "state").equals("ready") && trouble(node).isEmpty();
    }

    String text(JsonNode status) {
        return String.join(
                "\n",
                "",
                conditions(Json.items(status, "conditions")),
                nodes(Json.items(status, "nodes")),
                facts(status));
    }

    private static String conditions(List<JsonNode> conditions) {
        if (conditions.isEmpty()) {
            return "The KVCluster has no status. Check that the operator is running and watches this namespace.\n";
        }
        return Text.columns(conditions.stream()
                .map(condition -> {
                    String type = Json.text(condition, "type");
                    String status = Json.text(condition, "status");
                    boolean isGood = status.equals(GOOD_IF_FALSE.contains(type) ? "False" : "True");
                    return List.of(
                            type,
                            status,
                            Json.text(condition, "reason"),
                            isGood ? "" : Json.text(condition, "message"));
                })
                .toList());
    }

    private String nodes(List<JsonNode> nodes) {
        int rows = listsAll ? nodes.size() : MAX_ROWS;
        List<JsonNode> shown = nodes.stream()
                .sorted(Comparator.comparing(StatusCommand::isWell))
                .limit(rows)
                .toList();
        List<String> titles = List.of("NODE", "ZONE", "STATE", "VERSION", "DATA", "FREE", "REQUESTS/S");
        StringBuilder text = new StringBuilder(Text.table(titles, shown, StatusCommand::row));
        if (shown.size() < nodes.size()) {
            text.append("%d of %d nodes are healthy; --all lists each.%n"
                    .formatted(nodes.stream().filter(StatusCommand::isWell).count(), nodes.size()));
        }
        shown.stream()
                .map(StatusCommand::trouble)
                .filter(trouble -> !trouble.isEmpty())
                .distinct()
                .forEach(trouble -> text.append(trouble).append('\n'));
        return text.toString();
    }

    private static List<String> row(JsonNode node) {
        JsonNode disk = node.path("disk");
        return List.of(
                Json.text(node, "name"),
                Json.text(node, "zone"),
                Json.text(node, "state"),
                Json.text(node, "version"),
                disk.isEmpty() ? "" : Text.bytes(disk.path("liveDataBytes").asLong()),
                disk.isEmpty() ? "" : Text.bytes(disk.path("freeBytes").asLong()),
                Json.text(node, "requestsPerSecond"));
    }

    private static String trouble(JsonNode node) {
        String trouble = Stream.of(
                        Json.text(node, "reason"),
                        node.path("full").asBoolean() ? "its disk is full" : "",
                        Json.text(node, "keys", "problem"),
                        Json.text(node, "keys", "backupProblem"))
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining("; "));
        return trouble.isEmpty() || Json.text(node, "state").equals("unknown")
                ? trouble
                : Json.text(node, "name") + ": " + trouble;
    }

    private static String facts(JsonNode status) {
        List<JsonNode> nodes = Json.items(status, "nodes");
        List<List<String>> lines = new ArrayList<>();
        lines.add(List.of(
                "Moves",
                status.has("transitions")
                        ? ChangeTables.progress(status.path("transitions")).strip()
                        : "unknown"));
        lines.add(List.of("Last backup", status.path("lastBackup").asText("none")));
        for (JsonNode job : Json.items(status, "jobs")) {
            lines.add(List.of(
                    "Job", Json.text(job, "kind") + " " + Json.text(job, "id") + " is " + Json.text(job, "phase")));
        }
        nodes.stream()
                .mapToLong(node -> node.at("/keys/certificateEndsMs").asLong())
                .filter(endMs -> endMs > 0)
                .min()
                .ifPresent(endMs -> lines.add(List.of("Certificate", "valid until " + Text.moment(endMs))));
        lines.add(List.of("Clients", Overview.clients(nodes).orElse("not reported by all nodes")));
        if (!status.has("name")
                && nodes.stream().anyMatch(node -> Json.text(node, "state").equals("unknown"))) {
            lines.add(List.of(
                    "Hint",
                    "if nodes have other addresses from this machine, list them in --server or --admin-server"));
        }
        return Text.columns(lines);
    }
}
