package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.testkit.RedisTalk;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a cluster whose only bucket, {@code default}, is a sharded Redis, as in a new KVCluster. */
class ShardedDefaultIT extends OnRealNodes {

    @Test
    void allPortsServeTheSameKeysOnceANodeIsReadyAndAPopFailsWithoutItsShard() throws Exception {
        start(Map.of("KVORUM_LOOPS", "1"));
        nodes.buckets.set(0, BucketSettings.shardedRedis("default"));
        Bootstrap document = nodes.document("it");
        for (int node = 0; node < 3; node++) {
            nodes.found(node, document);
        }
        for (int node = 0; node < 3; node++) {
            int at = node;
            LoopbackNodes.awaitTrue(
                    "it is ready",
                    () -> nodes.askAdmin(at, "GET", "/health/ready").contains("\"ok\""));
            assertServes(node);
        }
        assertPopsFailWithoutTheirShard();
    }

    private void assertServes(int node) {
        String script = "EVAL return(redis.call('MGET',KEYS[1],KEYS[2])) 2 a b";
        for (int port : List.of(6379, 6380)) {
            String commands = "SELECT 3;MULTI;SET a 1;SET b 2;EXEC;" + script + ";SELECT 0;GET a;SET k " + port;
            assertThat(Redis.ask(nodes.host(node), port, Redis.parse(commands)))
                    .containsExactly(
                            "+OK", "+OK", "+QUEUED", "+QUEUED", "*2 +OK +OK", "*2 $1 1 $1 2", "+OK", "$-1", "+OK");
            assertThat(nodes.http(node, "GET", "default/keys/k").body()).isEqualTo(Integer.toString(port));
        }
        String plain = "http://" + nodes.host(node) + ":8080/api/v1";
        assertThat(nodes.http(node, "PUT", "default/keys/k").statusCode()).isEqualTo(204);
        assertThat(client.send("GET", plain + "/getValue?key=k", "").body()).contains("value");
        assertThat(client.send("POST", plain + "/put", "{\"key\":\"k\",\"value\":\"plain\"}")
                        .statusCode())
                .isLessThan(300);
        assertThat(call(node, "GET", "k")).contains("plain");
    }

    /** Only the first client of a line probes while it waits. */
    private void assertPopsFailWithoutTheirShard() throws Exception {
        try (var first = new RedisTalk(nodes.host(0), 6380);
                var second = new RedisTalk(nodes.host(0), 6380)) {
            first.send(Redis.parse("BLPOP jobs 4"));
            second.send(Redis.parse("BLPOP jobs 4"));
            assertThat(ask(0, "BLPOP jobs 0.05")).containsExactly("*-1");
            nodes.stop(1);
            nodes.stop(2);

            assertThat(ask(0, "XREAD BLOCK 50 STREAMS events $").getFirst()).startsWith("-");
            assertThat(List.of(first.reply(), second.reply())).allMatch(reply -> reply.startsWith("-"));
        }
    }
}
