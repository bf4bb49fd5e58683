package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.server.door.EventReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches, lists and counts the keys of a leader bucket on real nodes. */
class WatchIT {
    @Test
    void watchResumesElsewhereWhenItsNodeStopsAndListingsShowNoReceipts(@TempDir Path directory) throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory)) {
            nodes.buckets.set(0, BucketSettings.led("default"));
            nodes.foundAll();
            List.of("a1", "a2", "b").forEach(key -> write(nodes, "PUT", key, "Idempotency-Key", key));
            String cursor;
            try (EventReader first = watch(nodes, 0, "prefix=a")) {
                assertThat(changes(first.until("progress"))).containsExactlyInAnyOrder("reset {}", "put a1", "put a2");
                assertListings(nodes);
                cursor = first.cursor();
                nodes.stop(0);
                first.until("error");
            }
            write(nodes, "DELETE", "a1");
            try (EventReader second = watch(nodes, 1, "prefix=a&cursor=outdated", "Last-Event-ID", cursor);
                    EventReader ofKey = watch(nodes, 2, "key=a2")) {
                assertThat(changes(second.until("progress"))).containsOnly("delete a1");
                assertThat(changes(ofKey.until("progress"))).containsExactly("reset {}", "put a2");
                write(nodes, "PUT", "a2", "Kvorum-TTL", "200ms");
                assertThat(changes(ofKey.until("delete"))).endsWith("delete a2");
                second.until("delete {\"key\":\"a2\"");
            }
        }
    }

    /** Homes still change while the nodes warm up, so a count by homes is right only in the end. */
    private static void assertListings(LoopbackNodes nodes) {
        LoopbackNodes.awaitTrue("the endpoint counts three keys", () -> size(nodes, 1, 6380) == 3);
        LoopbackNodes.awaitTrue(
                "the homes count three keys",
                () -> IntStream.range(0, 3).map(node -> size(nodes, node, 6379)).sum() == 3);
    }

    private static int size(LoopbackNodes nodes, int node, int port) {
        try {
            String reply = Redis.call(nodes.host(node), port, "DBSIZE");
            return reply.startsWith(":") ? Integer.parseInt(reply.substring(1).strip()) : -100;
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static void write(LoopbackNodes nodes, String method, String key, String... headers) {
        LoopbackNodes.awaitTrue(
                "the shard of " + key + " has a leader",
                () -> nodes.http(1, method, "default/keys/" + key, headers).statusCode() < 300);
    }

    private static EventReader watch(LoopbackNodes nodes, int node, String query, String... headers) throws Exception {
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
