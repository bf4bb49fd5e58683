package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.cli.connection.Answer;
import dev.kvorum.cli.connection.Connection;
import dev.kvorum.cli.connection.Request;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Collects the nodes' estimates of the buckets. Each node goes by the shards that it holds, and so misses a single
 * shard or a large collection elsewhere. Unless each holds all, several are asked, and their mean counts.
 */
final class BucketEstimates {

    /** Each may cost a port forward. The leaders of single shards are asked besides. */
    private static final int MAX_NODES_ASKED = 12;

    private BucketEstimates() {}

    /**
     * Each bucket's {@code keys}, {@code bytes} and the name of its {@code leader}, as far as the nodes say them.
     *
     * @param node the answer to {@code GET node}
     * @param failed is told why figures are missing
     */
    static Map<String, ObjectNode> of(Connection connection, JsonNode node, Consumer<String> failed) {
        Map<String, ObjectNode> estimates = new TreeMap<>();
        try {
            Answer sizes = connection.send(Request.admin("GET", "sizes"));
            if (sizes.status() == 404) {
                // Nodes of 0.3.0 have none.
                return estimates;
            }
            JsonNode first = sizes.json();
            Map<String, String> alive = new TreeMap<>();
            Json.items(connection.admin("members"), "members").stream()
                    .filter(member -> Json.text(member, "state").equals("alive"))
                    .forEach(member -> alive.put(Json.text(member, "id"), Json.text(member, "name")));
            Collection<JsonNode> answers =
                    node.path("nodes").size() > node.path("factor").asInt()
                            ? askSeveral(connection, first, alive, failed)
                            : List.of(first);
            for (JsonNode bucket : Json.items(first, "buckets")) {
                String name = Json.text(bucket, "name");
                ObjectNode estimate = mean(name, answers);
                String leader = alive.get(Json.text(bucket, "leader"));
                estimates.put(name, leader == null ? estimate : estimate.put("leader", leader));
            }
        } catch (FailedException e) {
            // The list is also needed while a cluster is too broken to give sizes.
            failed.accept(FailedException.describe(e));
        }
        return estimates;
    }

    private static Collection<JsonNode> askSeveral(
            Connection connection, JsonNode first, Map<String, String> alive, Consumer<String> failed) {
        Stream<String> leaders = first.findValuesAsText("leader").stream().map(id -> alive.getOrDefault(id, ""));
        List<String> wanted = Stream.concat(alive.values().stream().limit(MAX_NODES_ASKED), leaders)
                .toList();
        List<String> asked =
                connection.nodes().stream().filter(wanted::contains).toList();
        Collection<JsonNode> answers = connection
                .each(asked, name -> connection.admin(name, "sizes"), (_, why) -> failed.accept(why))
                .values();
        return answers.isEmpty() ? List.of(first) : answers;
    }

    private static ObjectNode mean(String bucket, Collection<JsonNode> answers) {
        List<JsonNode> known = answers.stream()
                .flatMap(answer -> Json.items(answer, "buckets").stream())
                .filter(size -> Json.text(size, "name").equals(bucket) && size.has("bytes"))
                .toList();
        ObjectNode mean = Json.object();
        for (String field : List.of("keys", "bytes")) {
            known.stream()
                    .mapToLong(size -> size.path(field).asLong())
                    .average()
                    .ifPresent(figure -> mean.put(field, Math.round(figure)));
        }
        return mean;
    }
}
