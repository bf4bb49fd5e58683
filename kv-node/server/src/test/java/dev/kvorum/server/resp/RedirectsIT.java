package dev.kvorum.server.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.door.DoorFixture;
import dev.kvorum.server.door.FakeNode;
import dev.kvorum.server.door.RawSocket;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The node is the home of every third of 256 shards, until it gives all of them away. */
class RedirectsIT extends RespTalk {

    private static final String FORWARDED = "$-1\r\n";
    private static final String MOVED = "-MOVED 12182 127.0.0.2:6379\r\n";

    private final FakeNode node = fixture.node;

    @BeforeEach
    void holdShards() {
        node.placeOn(0, 1, 2);
    }

    @Test
    void aClientThatRoutesByTheSlotsIsRedirectedOnlyByANodeWithoutShards() {
        routeByMap();
        says("GET foo", FORWARDED);
        node.placeOn(1, 2);
        says("GET foo", MOVED);
        says("PING", "+PONG\r\n");
    }

    @Test
    void aLibraryThatSendsEachKeyToItsHomeIsRedirected() {
        says("CLIENT SETINFO LIB-NAME any", "+OK\r\n");
        read(shard -> shard % 3 == 0);
        node.placeOn(1, 2);
        says("GET foo", MOVED);
    }

    @Test
    void aBucketWithOneSlotRedirectsByTheSlotThatTheClientComputes() {
        var bucket = BucketSettings.led("default").with(new BucketTraits(true, false, 10_240, false));
        routeByMap();
        node.defaultBucket(bucket);
        says("LPOP foo", FORWARDED);
        node.placeOn(1, 2);
        node.defaultBucket(bucket);
        says("LMPOP 1 foo LEFT", MOVED);
        says("BLPOP foo 0", MOVED);
    }

    @Test
    void aPlainClientIsNeverRedirected() {
        says("CLIENT SETINFO LIB-NAME any", "+OK\r\n");
        read(shard -> true);
        read(shard -> shard % 3 == 0);
        node.placeOn(1, 2);
        says("GET foo", FORWARDED);
    }

    @Test
    void keysOfFewShardsProveNothing() {
        says("CLIENT SETINFO LIB-NAME any", "+OK\r\n");
        read(shard -> shard % 3 == 0 && shard < 30);
        node.placeOn(1, 2);
        says("GET foo", FORWARDED);
    }

    @Test
    void theJavaClientIsNeverRedirected() {
        socket.send("CLUSTER INFO\r\nCLUSTER NODES\r\nPING\r\n").readThrough("+PONG\r\n");
        read(shard -> shard % 3 == 0);
        node.placeOn(1, 2);
        says("GET foo", FORWARDED);
    }

    @Test
    void theSingleEndpointNeverRedirects() {
        node.placeOn(1, 2);
        int endpoint = fixture.on(() -> door.listenAsEndpoint("127.0.0.1", 0, DoorFixture.config(Map.of())));
        try (RawSocket client = new RawSocket(endpoint)) {
            assertThat(client.send("CLUSTER SLOTS\r\nGET foo\r\nQUIT\r\n").readAll())
                    .endsWith(FORWARDED + "+OK\r\n");
        }
    }

    @Test
    void aLeavingNodeKeepsAClusterClientUntilItIsRedirected() {
        routeByMap();
        try (RawSocket plain = new RawSocket(port)) {
            plain.send("PING\r\n").readThrough("+PONG\r\n");
            node.placeOn(1, 2);
            fixture.run(() -> door.close(60_000, 0));
            assertThat(plain.readAll()).isEmpty();
        }
        assertThat(socket.isSilentFor(300)).isTrue();
        assertThat(socket.send("GET foo\r\n").readAll()).isEqualTo(MOVED);
    }

    @Test
    void askingForTheSlotsDoesNotMakeAClusterClient() {
        socket.send("CLUSTER SLOTS\r\nCLUSTER SHARDS\r\nPING\r\n").readThrough("+PONG\r\n");
        read(shard -> shard == 0);
        node.placeOn(1, 2);
        says("GET foo", FORWARDED);
    }

    private void routeByMap() {
        socket.send("CLUSTER SLOTS\r\nPING\r\n").readThrough("+PONG\r\n");
        read(shard -> shard % 3 == 0);
    }

    private void read(IntPredicate ofShard) {
        IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> "key-" + number)
                .filter(key -> ofShard.test(node.ring().shardOf(key.getBytes(UTF_8))))
                .limit(60)
                .forEach(key -> says("GET " + key, FORWARDED));
    }
}
