package dev.kvorum.benchmarks.dataset;

import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.client.route.Slots;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the keys are, in a ring whose shards were never split.
 *
 * @param replicas for each shard the numbers of its nodes, the preferred home first
 */
public record Placement(int nodes, List<List<Integer>> replicas) {

    private static final int SLOTS = 16_384;

    /** Reads the answer to {@code GET /admin/v1/ring}. The name of a node ends with its number. */
    public static Placement of(JsonObject ring) {
        Map<String, Integer> numbers = new HashMap<>();
        objects(ring.getJsonArray("nodes")).forEach(node -> {
            String name = node.getString("name");
            numbers.put(node.getString("id"), Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)));
        });
        return new Placement(
                numbers.size(),
                objects(ring.getJsonArray("table"))
                        .map(row -> row.getJsonArray("replicas").stream()
                                .map(id -> numbers.getOrDefault(id.toString(), -1))
                                .toList())
                        .toList());
    }

    /**
     * Divides the keys among the nodes. Each node's keys are in the order of their slots, as on its disk, in which they
     * cost least to write and to read.
     *
     * @param choice which of a shard's replicas get its keys
     */
    public List<int[]> divide(IntStream keys, UnaryOperator<List<Integer>> choice) {
        List<List<Integer>> chosen = replicas.stream().map(choice).toList();
        List<IntStream.Builder> shares =
                Stream.generate(IntStream::builder).limit(nodes).toList();
        keys.mapToLong(key -> (long) Slots.of(Requests.key(key)) << Integer.SIZE | key)
                .sorted()
                .forEachOrdered(slotAndKey -> {
                    int shard = (int) (slotAndKey >> Integer.SIZE) * replicas.size() / SLOTS;
                    chosen.get(shard).forEach(node -> shares.get(node).add((int) slotAndKey));
                });
        return shares.stream().map(share -> share.build().toArray()).toList();
    }

    private static Stream<JsonObject> objects(JsonArray array) {
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject);
    }
}
