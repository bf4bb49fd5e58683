package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.server.door.EventReader;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Watches, lists and counts the keys of a leader bucket on real nodes. */
class WatchIT extends OnRealNodes {
    @Test
    void watchResumesElsewhereWhenItsNodeStopsAndListingsShowNoReceipts() throws Exception {
        start(Map.of());
        nodes.buckets.set(0, BucketSettings.led("default"));
        nodes.foundAll();
        List.of("a1", "a2", "b").forEach(key -> write("PUT", key, "Idempotency-Key", key));
        String cursor;
        try (EventReader first = watch(0, "prefix=a")) {
            assertThat(changes(first.until("progress"))).containsExactlyInAnyOrder("reset {}", "put a1", "put a2");
            assertListings();
            cursor = first.cursor();
            nodes.stop(0);
            first.until("error");
        }
        write("DELETE", "a1");
        try (EventReader second = watch(1, "prefix=a&cursor=outdated", "Last-Event-ID", cursor);
                EventReader ofKey = watch(2, "key=a2")) {
            assertThat(changes(second.until("progress"))).containsOnly("delete a1");
            assertThat(changes(ofKey.until("progress"))).containsExactly("reset {}", "put a2");
            write("PUT", "a2", "Kvorum-TTL", "200ms");
            assertThat(changes(ofKey.until("delete"))).endsWith("delete a2");
            second.until("delete {\"key\":\"a2\"");
        }
    }

    /** Homes still change while the nodes warm up, so a count by homes is right only in the end. */
    private void assertListings() {
        LoopbackNodes.awaitTrue("the endpoint counts three keys", () -> size(1, 6380) == 3);
        LoopbackNodes.awaitTrue(
                "the homes count three keys",
                () -> IntStream.range(0, 3).map(node -> size(node, 6379)).sum() == 3);
    }

    private int size(int node, int port) {
        String reply = Redis.call(nodes.host(node), port, "DBSIZE");
        return reply.startsWith(":") ? Integer.parseInt(reply.substring(1).strip()) : -100;
    }

    private void write(String method, String key, String... headers) {
        LoopbackNodes.awaitTrue(
                "the shard of " + key + " has a leader",
                () -> nodes.http(1, method, "default/keys/" + key, headers).statusCode() < 300);
    }

    private EventReader watch(int node, String query, String... headers) throws Exception {
        return new EventReader(
                HttpClient.Version.HTTP_1_1,
                "http://" + nodes.host(node) + ":8080/v1/buckets/default/watch?" + query,
                headers);
    }

    private static List<String> changes(List<String> events) {
        return events.stream()
                .filter(event -> !event.startsWith("progress"))
                .map(event -> event.replaceAll("\\{\"key\":\"(\\w+)\".*", "$1"))
                .distinct()
                .toList();
    }
}
