package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Messages, notifications and blocked clients across three real nodes with two event loops each. */
class PubSubIT extends OnRealNodes {
    @Test
    @Timeout(120)
    void clientsOfDifferentNodesHearEachOther() throws Exception {
        start(Map.of("KVORUM_LOOPS", "2", "KVORUM_REQUEST_TIMEOUT_MS", "20000", "KVORUM_ENDPOINT_PORT", "6380"));
        nodes.buckets.add(BucketSettings.led("led").with(new BucketTraits(true, false, 10_240, false)));
        nodes.foundAll();
        nodes.awaitLinked();
        nodes.awaitFeature(Feature.ORDERED_MESSAGES);
        nodes.awaitFirstHomes();
        for (String bucket : List.of("default", "led")) {
            try (RedisTalk writer = open(0, bucket)) {
                messagesArrive(bucket, writer);
                lineIsServedInOrder(bucket, writer);
            }
            messagesKeepTheirOrder(bucket);
        }
        toolsSeeTheWholeCluster();
        waitOutlastsTheLeader();
    }

    private void messagesArrive(String bucket, RedisTalk writer) throws IOException {
        try (RedisTalk listener = open(1, bucket)) {
            assertThat(ask(listener, "CONFIG SET notify-keyspace-events Ex$")).isEqualTo("+OK");
            ask(listener, "SUBSCRIBE news");
            assertThat(ask(writer, "PUBLISH news a;PUBSUB NUMSUB news")).isEqualTo(":1;*2 $4 news :1");
            assertThat(listener.reply()).isEqualTo("*3 $7 message $4 news $1 a");
            ask(listener, "PSUBSCRIBE __keyevent@*");
            assertThat(write(writer, "MULTI;SET k v;PUBLISH news b;KV.ONCE 1 EXEC"))
                    .endsWith("*2 +OK :1");
            assertThat(listener.reply()).endsWith("__keyevent@0__:set $1 k");
            assertThat(listener.reply()).endsWith("news $1 b");
            if (bucket.equals("led")) {
                write(writer, "KV.ONCE 2 PEXPIRE k 1");
                assertThat(listener.reply()).endsWith("__keyevent@0__:expired $1 k");
            }
        }
        LoopbackNodes.awaitTrue(
                "the subscription ends", () -> ask(writer, "PUBLISH news c").equals(":0"));
    }

    /** At least one of the two nodes is not the home, so its client's messages leave from two nodes by turns. */
    private void messagesKeepTheirOrder(String bucket) throws IOException {
        for (int node = 0; node < 2; node++) {
            try (RedisTalk listener = open(node, bucket);
                    RedisTalk writer = open(node, bucket)) {
                ask(listener, "SUBSCRIBE turns");
                List<String> sent = new ArrayList<>();
                for (int turn = 100; turn < 200; turn += 2) {
                    String replies = ask(
                            writer, "MULTI;SET k v;DEL k;PUBLISH turns " + turn + ";EXEC;PUBLISH turns " + (turn + 1));
                    // A write may fail while homes change, and its message then has no place in the order.
                    if (!replies.contains(";-")) {
                        sent.addAll(List.of("" + turn, "" + (turn + 1)));
                    }
                }
                ask(writer, "PUBLISH turns end");
                List<String> received = new ArrayList<>();
                for (String line = listener.reply(); !line.endsWith("end"); line = listener.reply()) {
                    received.add(line.substring(line.length() - 3));
                }
                assertThat(received).filteredOn(sent::contains).isNotEmpty().isSorted();
            }
        }
    }

    private void lineIsServedInOrder(String bucket, RedisTalk writer) throws IOException {
        try (RedisTalk first = open(2, bucket);
                RedisTalk second = open(2, bucket)) {
            try (RedisTalk leaving = open(2, bucket)) {
                first.send(Redis.parse("BLPOP other jobs 0;PING"));
                awaitBlocked(2, 1);
                leaving.send(Redis.parse("BLPOP jobs 0"));
                awaitBlocked(2, 2);
                second.send(Redis.parse("BLPOP jobs 0"));
                awaitBlocked(2, 3);
            }
            awaitBlocked(2, 2);
            write(writer, "KV.ONCE 3 RPUSH jobs a b");
            assertThat(List.of(first.reply(), first.reply(), second.reply()))
                    .containsExactly("*2 $4 jobs $1 a", "+PONG", "*2 $4 jobs $1 b");
        }
    }

    private void toolsSeeTheWholeCluster() throws IOException {
        try (RedisTalk tool = new RedisTalk(nodes.host(0), 6380);
                RedisTalk monitor = new RedisTalk(nodes.host(1), 6380);
                RedisTalk first = open(2, "led");
                RedisTalk second = open(2, "led")) {
            String id = ask(first, "CLIENT ID").substring(1);
            ask(second, "CLIENT SETNAME second");
            first.send(Redis.parse("BLPOP nothing 0"));
            LoopbackNodes.awaitTrue("both loops of another node are listed", () -> {
                String list = ask(tool, "CLIENT LIST");
                return list.contains(" flags=b ") && list.contains(" name=second ");
            });
            assertThat(ask(tool, "CLIENT UNBLOCK " + id)).isEqualTo(":1");
            assertThat(first.reply()).isEqualTo("*-1");

            assertThat(ask(monitor, "MONITOR")).isEqualTo("+OK");
            write(second, "KV.ONCE 5 SET brief v EX 1000");
            assertThat(monitor.reply()).endsWith("\"SET\" \"brief\" \"v\" \"EX\" \"1000\"");
            ask(tool, "KV.BUCKET led");
            LoopbackNodes.awaitTrue("the counts cover the cluster", () -> {
                String info = ask(tool, "INFO all");
                return info.contains("cmdstat_monitor:calls=1,")
                        && info.matches("(?s).*expired_keys:[1-9].*db0:keys=1,expires=1,avg_ttl=9\\d{5}\\b.*");
            });
        }
    }

    private void waitOutlastsTheLeader() throws Exception {
        NodeProcess any = nodes.server(0).process();
        NodeId home =
                any.home(nodes.ring(0).shardOf(nodes.buckets.getLast().slots().first()));
        int leader = IntStream.range(0, 3)
                .filter(node -> nodes.id(node).equals(home))
                .findFirst()
                .orElseThrow();
        try (RedisTalk atLeader = open(leader, "led");
                RedisTalk elsewhere = open((leader + 1) % 3, "led");
                RedisTalk writer = open((leader + 2) % 3, "led")) {
            atLeader.send(Redis.parse("BZPOPMIN due 0"));
            elsewhere.send(Redis.parse("BZPOPMIN due 0"));
            awaitBlocked(leader, 1);
            awaitBlocked((leader + 1) % 3, 1);
            nodes.stop(leader);
            assertThat(atLeader.reply()).isEqualTo("*-1");
            write(writer, "KV.ONCE 4 ZADD due 1 job");
            assertThat(elsewhere.reply()).isEqualTo("*3 $3 due $3 job $1 1");
        }
    }

    private void awaitBlocked(int node, int count) throws IOException {
        try (RedisTalk talk = open(node, "default")) {
            LoopbackNodes.awaitTrue(
                    count + " clients wait", () -> ask(talk, "INFO clients").contains("blocked_clients:" + count));
        }
    }

    /** Homes change while the nodes warm up, so a write may have to wait for one. */
    private static String write(RedisTalk talk, String lines) {
        List<String> replies = new ArrayList<>();
        LoopbackNodes.awaitTrue("the shard has a home", () -> {
            replies.add(ask(talk, lines));
            return !replies.getLast().contains("-");
        });
        return replies.getLast();
    }

    private RedisTalk open(int node, String bucket) throws IOException {
        RedisTalk talk = new RedisTalk(nodes.host(node), 6379);
        assertThat(ask(talk, "KV.BUCKET " + bucket)).isEqualTo("+OK");
        return talk;
    }

    private static String ask(RedisTalk talk, String lines) {
        try {
            return String.join(";", talk.ask(Redis.parse(lines)));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
