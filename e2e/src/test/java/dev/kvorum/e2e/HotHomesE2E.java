package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Writes to four shards that have the same home, until the operator gives one of them another. That takes about six
 * minutes, because the node must be hot for five.
 */
class HotHomesE2E {

    private static final int HOT_SHARDS = 4;
    private static final int KEYS_PER_SHARD = 12;
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(12);

    private final Ground ground = Grounds.shared();

    @Test
    void aBusyShardLeavesAHotNodeAndNoWriteFails() throws IOException {
        List<Node> nodes = ground.nodes("demo");
        try (AdminClient admin = new AdminClient(ground, "demo");
                RedisTalk client = new RedisTalk(nodes.getFirst().address(), Duration.ofSeconds(30))) {
            Node hot = nodes.getLast();
            String hotId = admin.look(hot, "/admin/v1/node").required("id").asText();
            Map<Integer, String> tags = tagsWithHome(hot, hotId, admin, client);
            List<String> keys = tags.values().stream()
                    .flatMap(tag -> IntStream.range(0, KEYS_PER_SHARD).mapToObj(i -> tag + i))
                    .toList();
            long begunNs = System.nanoTime();
            int rounds = 0;
            List<Integer> moved = List.of();
            while (moved.isEmpty()) {
                assertThat(System.nanoTime() - begunNs).as("no home has moved").isLessThan(LIMIT_NS);
                rounds += write(client, keys, 10);
                JsonNode table = table(admin, hot);
                moved = tags.keySet().stream()
                        .filter(each -> !preferredHome(table, each).equals(hotId))
                        .toList();
            }
            double seconds = ScaledCluster.secondsSince(begunNs);
            assertThat(moved).hasSize(1);
            rounds += write(client, keys, 10);

            String shard = moved.getFirst().toString();
            JsonNode before = homeRequests(admin, hot).required(shard);
            rounds += write(client, keys, 10);
            assertThat(homeRequests(admin, hot).required(shard)).isEqualTo(before);
            for (String key : keys) {
                assertThat(client.call("GET", key)).isEqualTo(Integer.toString(rounds));
            }
            String event = ground.read("{.items[?(@.reason==\"HomeMoved\")].message}", "events");
            assertThat(event).contains("shard " + shard + " to ", "requests/s of " + hot.name());
            System.out.printf("after %.0f s and %d writes: %s%n", seconds, rounds * keys.size(), event);
        }
    }

    /** A hash tag for each of the hot shards, by shard. The node's counts tell to which shard a write has gone. */
    private static Map<Integer, String> tagsWithHome(Node node, String id, AdminClient admin, RedisTalk client)
            throws IOException {
        Map<Integer, String> tags = new HashMap<>();
        JsonNode table = table(admin, node);
        for (int i = 0; tags.size() < HOT_SHARDS; i++) {
            assertThat(i)
                    .as("writes until the node was the home of enough shards")
                    .isLessThan(1_000);
            String tag = "{hot-home-" + i + "}";
            JsonNode before = homeRequests(admin, node);
            client.call("SET", tag, "");
            homeRequests(admin, node).forEachEntry((shard, count) -> {
                // The node may stand in for another that is still warming up.
                boolean isPreferred =
                        preferredHome(table, Integer.parseInt(shard)).equals(id);
                if (isPreferred && count.asLong() > before.path(shard).asLong()) {
                    tags.putIfAbsent(Integer.valueOf(shard), tag);
                }
            });
        }
        return tags;
    }

    /** Sends pipelines of increments at an even pace. An error reply fails the test. */
    private static int write(RedisTalk client, List<String> keys, int rounds) throws IOException {
        for (int round = 0; round < rounds; round++) {
            long endNs = System.nanoTime() + ROUND_NS;
            for (String key : keys) {
                client.write(RedisTalk.words("INCR", key));
            }
            for (int i = 0; i < keys.size(); i++) {
                client.value();
            }
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
        return rounds;
    }

    private static JsonNode table(AdminClient admin, Node node) {
        return admin.look(node, "/admin/v1/ring").required("table");
    }

    private static String preferredHome(JsonNode table, int shard) {
        return table.get(shard).at("/replicas/0").asText();
    }

    private static JsonNode homeRequests(AdminClient admin, Node node) {
        return admin.look(node, "/admin/v1/stats").required("homeRequests");
    }
}
