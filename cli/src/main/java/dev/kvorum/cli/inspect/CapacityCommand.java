package dev.kvorum.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.frame.ClusterCommand;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.Text;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Asks a node how large a cluster should be. The node reads the figures, and measures those that are left out. */
@Command(
        name = "capacity",
        sortOptions = false,
        description = {
            "Estimate the nodes, IOPS and traffic between zones that a data size and load need.",
            "Figures that you leave out are measured. Write them as 2500, 1e9, 1.5M or 200Gi."
        })
public final class CapacityCommand extends ClusterCommand implements Runnable {

    @Option(names = "--keys", paramLabel = "N", description = "Keys in all buckets.")
    String keys = "";

    @Option(names = "--key-bytes", paramLabel = "N", description = "Mean size of a key.")
    String keyBytes = "";

    @Option(names = "--value-bytes", paramLabel = "N", description = "Mean size of a value.")
    String valueBytes = "";

    @Option(names = "--ops", paramLabel = "N", description = "Requests per second.")
    String ops = "";

    @Option(names = "--write-percent", paramLabel = "N", description = "Percentage of requests that write.")
    String writePercent = "";

    @Option(names = "--volume", paramLabel = "N", description = "Bytes of each node's volume.")
    String volume = "";

    @Option(names = "--cores", paramLabel = "N", description = "Cores of each node.")
    String cores = "";

    @Option(names = "--zones", paramLabel = "N", description = "Zones.")
    String zones = "";

    @Option(names = "--factor", paramLabel = "N", description = "Replicas of each key.")
    String factor = "";

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Nodes for which to estimate IOPS and traffic (default: as many as are needed).")
    String nodes = "";

    @Override
    public void run() {
        String query = Stream.of(
                        figure("keys", keys),
                        figure("key_bytes", keyBytes),
                        figure("value_bytes", valueBytes),
                        figure("ops", ops),
                        figure("write_percent", writePercent),
                        figure("volume", volume),
                        figure("cores", cores),
                        figure("zones", zones),
                        figure("factor", factor),
                        figure("nodes", nodes))
                .filter(figure -> !figure.endsWith("="))
                .collect(Collectors.joining("&"));
        terminal()
                .show(estimate(connection().send(Request.door("GET", "/v1/capacity?" + query))), CapacityCommand::text);
    }

    private static JsonNode estimate(Answer answer) {
        if (answer.code().equals("forbidden")) {
            throw new FailedException("measuring needs a user with the admin role View. Without one, give --keys,"
                    + " --key-bytes, --value-bytes, --ops, --write-percent, --volume and --cores");
        }
        return answer.json();
    }

    private static String figure(String name, String value) {
        return name + "=" + Request.escape(value);
    }

    static String text(JsonNode estimate) {
        String limit = Json.text(estimate, "limitedBy");
        String why = limit.equals("minimum") ? "the smallest cluster is enough" : "limited by " + limit;
        String data = Text.bytes(estimate.path("dataBytes").asLong());
        String figures = Text.table(
                List.of("FIGURE", "VALUE"),
                estimate.path("figures").propertyStream().toList(),
                figure -> List.of(figure.getKey(), figure.getValue().asText()));
        return "%s nodes and %s shards; %s%nTogether they need %s and %s cores.%n%n%s%s"
                .formatted(
                        estimate.path("nodes"),
                        estimate.path("shards"),
                        why,
                        data,
                        estimate.path("cores"),
                        figures,
                        traffic(estimate));
    }

    /** Empty if the node has not estimated it, as those up to 0.3.0 never do. */
    private static String traffic(JsonNode estimate) {
        if (!estimate.has("traffic")) {
            return "";
        }
        String table = Text.table(
                List.of("BUCKET", "WRITE IOPS", "UNCACHED READ IOPS", "BETWEEN ZONES", "GB A MONTH"),
                estimate.path("traffic").valueStream().toList(),
                kind -> List.of(
                        Json.text(kind, "bucket"),
                        kind.path("writeIops").asText(),
                        kind.path("uncachedReadIops").asText(),
                        Text.bytes(kind.path("zoneBytesPerSecond").asLong()) + "/s",
                        kind.path("zoneGbPerMonth").asText()));
        long nodes = estimate.at("/figures/nodes").asLong(estimate.path("nodes").asLong());
        return "%nIOPS of each volume and traffic of all %d nodes, by the kind of bucket that gets the load:%n%s"
                .formatted(nodes, table);
    }
}
