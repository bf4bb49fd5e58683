package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.frame.ClusterCommand;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.output.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Has all nodes close idle RESP connections, which a load balancer then spreads over old and new nodes. */
@Command(name = "spread", description = "Close idle Redis connections gradually, so that clients reach new nodes.")
public final class SpreadCommand extends ClusterCommand implements Runnable {

    @Option(
            names = "--percent",
            paramLabel = "N",
            description = "Percentage of each node's connections to close. Default: 100.")
    int percent = 100;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Seconds over which each node closes them. Default: 10.")
    int seconds = 10;

    @Option(
            names = "--idle-ms",
            paramLabel = "N",
            description = "How long a connection must have been idle. Default: 100.")
    int idleMs = 100;

    @Override
    public void run() {
        if (percent < 1 || percent > 100 || seconds < 1 || seconds > 600 || idleMs < 0 || idleMs > 600_000) {
            throw new MisuseException("--percent takes 1 to 100, --seconds 1 to 600, and --idle-ms 0 to 600000");
        }
        Connection cluster = connection();
        List<String> failures = new ArrayList<>();
        SortedMap<String, JsonNode> reports =
                cluster.each(cluster.nodes(), node -> ask(cluster, node), (_, why) -> failures.add(why));
        ObjectNode document = Json.object();
        document.putObject("nodes").setAll(reports);
        terminal().show(document, _ -> table(reports));
        if (!failures.isEmpty()) {
            throw new FailedException(String.join("\n", failures));
        } else if (reports.isEmpty()) {
            throw new FailedException("no node is running");
        }
    }

    private JsonNode ask(Connection cluster, String node) {
        ObjectNode order = Json.object()
                .put("percent", percent)
                .put("withinMs", seconds * 1_000)
                .put("idleMs", idleMs);
        Answer answer = cluster.send(
                node,
                Request.admin("POST", "connections/close").body(order).timeout(Duration.ofSeconds(seconds + 10L)));
        if (answer.status() >= 300) {
            throw new FailedException(
                    node + ": " + (answer.status() == 404 ? "its release is too old" : answer.detail()));
        }
        return answer.json();
    }

    private static String table(SortedMap<String, JsonNode> reports) {
        return Text.table(
                List.of("NODE", "CONNECTIONS", "CLUSTER CLIENTS", "CLOSED", "BUSY"),
                List.copyOf(reports.entrySet()),
                row -> List.of(
                        row.getKey(),
                        Json.text(row.getValue(), "connections"),
                        Json.text(row.getValue(), "clusterClients"),
                        Json.text(row.getValue(), "closed"),
                        Json.text(row.getValue(), "busy")));
    }
}
