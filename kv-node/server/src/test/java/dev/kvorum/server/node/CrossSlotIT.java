package dev.kvorum.server.node;

import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static dev.kvorum.server.node.Redis.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.CrossSlot;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three real nodes serve a bucket with {@code crossSlot}. The keys a, b, c and d lie in four different shards. */
@Timeout(120)
class CrossSlotIT extends OnRealNodes {

    @Test
    void aBucketOverAllShardsIsOneServer() throws Exception {
        start(Map.of("KVORUM_REQUEST_TIMEOUT_MS", "20000"));
        nodes.shards = 4;
        var traits = new BucketTraits(false, false, BucketTraits.MAX_LEADER_PAIR_BYTES, true);
        nodes.buckets.add(BucketSettings.led("cross")
                .with(traits.with(CrossSlot.ORDER_BY_CONNECTION))
                .withDatabase(0));
        nodes.foundAll();
        nodes.awaitLinked();
        nodes.awaitFirstHomes();
        nodes.awaitFeature(Feature.SNAPSHOTS);

        commandsOnTheWholeBucketKeepTheirPlace();
        transactionsWatchAnyKeys();
        scriptsAreKnownOnAllNodes();
        scriptsAndTransactionsListKeys();
        blockedClientsSeeWholeTransactions();
        largeStringsTravelBetweenSlots();
        aLargeListIsRenamedInParts();
        anAtomicBatchHasNoVersionsForItsChanges();
        snapshotsAreFewAndEndWithTheirConnections();
        aSnapshotOutlastsWritesButNotItsNode();
    }

    private void commandsOnTheWholeBucketKeepTheirPlace() {
        assertThat(ask(0, "MSET a 1 b 2 c 3;RENAME c d;WAIT 2 0;DBSIZE;KEYS [cd];FLUSHDB;MSETNX a 5 b 6;MGET a b d"))
                .containsExactly("+OK", "+OK", ":2", ":3", "*1 $1 d", "+OK", ":1", "*3 $1 5 $1 6 $-1");
        assertThat(ask(1, "RENAME b c;SCAN 0 MATCH [bc];INFO").toString())
                .contains("*1 $1 c", "redis_mode:standalone", "db0:keys=2,");
    }

    private void transactionsWatchAnyKeys() {
        assertThat(ask(1, "WATCH c d;MULTI;PUBLISH news x;INCR a;PING;INCR b;EXEC"))
                .endsWith("*4 :0 :6 +PONG :1");
        assertThat(ask(2, "WATCH c d;MSET b 1 d 1;MULTI;INCR a;EXEC;GET a")).endsWith("*-1", "$1 6");
        assertThat(ask(0, "MULTI;KV.PUT b 2;KV.GET b;DEL c;EXEC").getLast())
                .contains("context $-1 $4 etag $-1 $8 revision :0")
                .doesNotContain("\"");
    }

    private void scriptsAreKnownOnAllNodes() {
        String text = "#!lua flags=no-cluster\nredis.call('incr', 'b') return redis.call('incr', 'c')";
        String sha = call(0, "SCRIPT", "LOAD", text).lines().toList().getLast();
        String run = "EVALSHA " + sha + " 1 a";
        for (int node = 1; node < 3; node++) {
            assertThat(ask(node, "DEL c;SCRIPT EXISTS x " + sha + ";MULTI;" + run + ";INCR c;EXEC;" + run))
                    .endsWith("*2 :0 :1", "+OK", "+QUEUED", "+QUEUED", "*2 :1 :2", ":3");
        }
        assertThat(ask(1, "SCRIPT FLUSH;SCRIPT KILL").getLast()).startsWith("-NOTBUSY");
        assertThat(ask(2, run).getLast()).startsWith("-NOSCRIPT");
        assertThat(call(0, "EVAL", text, "0")).isEqualTo(":4\r\n");
        assertThat(ask(2, run + ";INCR c")).containsExactly(":5", ":6");

        call(
                0,
                "FUNCTION",
                "LOAD",
                "#!lua name=l\nredis.register_function('f', function() return redis.call('incr', 'c') end)");
        assertThat(ask(1, "DEL c;FCALL f 0;FCALL f 2 a b;INCR c;FUNCTION FLUSH;FLUSHDB"))
                .containsExactly(":1", ":1", ":2", ":3", "+OK", "+OK");
    }

    private void scriptsAndTransactionsListKeys() {
        assertThat(ask(0, "MSET a 1 b 2 c 3;MULTI;SET d 4;DBSIZE;KEYS [b];EXEC"))
                .endsWith("*3 +OK :4 *1 $1 b");
        String clear = "for _, key in ipairs(redis.call('keys', '*')) do redis.call('del', key) end"
                + " return redis.call('dbsize')";
        assertThat(call(1, "EVAL", clear, "0")).isEqualTo(":0\r\n");
    }

    private void blockedClientsSeeWholeTransactions() throws IOException {
        try (var worker = new RedisTalk(nodes.host(1), 6379)) {
            worker.send(parse("BLPOP a b 0;BLMOVE c d LEFT LEFT 0"));
            awaitTrue("it waits", () -> nodes.server(1).process().broker().blockedClients() == 1);
            ask(0, "MULTI;RPUSH b low;RPUSH a high;EXEC");
            assertThat(worker.reply()).endsWith("high");
            ask(2, "RENAME b c");
            assertThat(worker.reply()).endsWith("low");
            assertThat(ask(0, "LPOP d;DBSIZE")).containsExactly("$3 low", ":0");
        }
    }

    private void largeStringsTravelBetweenSlots() {
        String large = "0123456".repeat(650_000);
        String commands = "MULTI;SET a 1;SET b " + large + ";GET b;EXEC;COPY b c;RENAME b d;MGET a b c d";
        assertThat(ask(0, commands).stream().map(reply -> reply.replace(large.length() + " " + large, "large")))
                .endsWith("*3 +OK +OK $large", ":1", "+OK", "*4 $1 1 $-1 $large $large");
    }

    private void aLargeListIsRenamedInParts() {
        String element = "x".repeat(100_000);
        ask(0, "RPUSH events" + (" " + element).repeat(90) + " last");
        assertThat(ask(1, "RENAME events draining;EXISTS events;LINDEX draining 45;LLEN draining;DEL draining"))
                .containsExactly("+OK", ":0", "$100000 " + element, ":91", ":1");
    }

    private void snapshotsAreFewAndEndWithTheirConnections() throws IOException {
        List<SnapshotClient> four = new ArrayList<>();
        try (var fifth = new SnapshotClient(nodes.host(0))) {
            for (int i = 0; i < 4; i++) {
                four.add(new SnapshotClient(nodes.host(i % 3)));
                four.getLast().take("k");
            }
            // A node that holds no part of one of them refuses only while it rests, and may answer first.
            awaitTrue("the limit is named", () -> {
                String refusal = fifth.attempt("k");
                assertThat(refusal).startsWith("-ERR snapshot_refused");
                return refusal.contains("too many snapshots");
            });
            four.removeLast().close();
            fifth.take("k");
        } finally {
            four.forEach(SnapshotClient::close);
        }
    }

    private void aSnapshotOutlastsWritesButNotItsNode() throws Exception {
        try (var reader = new SnapshotClient(nodes.host(0))) {
            ask(1, "MSET k{a} 1 k{b} 2 k{c} 3 k{d} 4");
            reader.take("k");
            ask(2, "MSET k{a} 5 k{b} 6 k{e} 7;DEL k{c};FLUSHALL");
            assertThat(reader.strings()).containsExactlyInAnyOrder("k{a}=1", "k{b}=2", "k{c}=3", "k{d}=4");

            reader.take("k");
            nodes.restart(1);
            nodes.awaitLinked();
            assertThat(reader.strings().getLast()).startsWith("-ERR snapshot_lost");
        }
    }

    private void anAtomicBatchHasNoVersionsForItsChanges() {
        String batch = """
                {"atomic": true, "operations": [{"op": "get", "key": "a"}, {"op": "put", "key": "b", "value": "x"},
                  {"op": "get", "key": "b"}, {"op": "delete", "key": "c"}]}""";
        String url = "http://" + nodes.host(2) + ":8080/v1/buckets/cross/batch";
        JsonArray results = new JsonObject(client.send("POST", url, batch).body()).getJsonArray("results");
        assertThat(results.getJsonObject(0).fieldNames()).contains("etag", "revision", "context");
        for (int step = 1; step < 4; step++) {
            assertThat(results.getJsonObject(step).fieldNames()).doesNotContain("etag", "revision", "context");
        }
        assertThat(ask(0, "MGET b c")).containsExactly("*2 $1 x $-1");
    }
}
