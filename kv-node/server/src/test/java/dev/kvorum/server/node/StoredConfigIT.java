package dev.kvorum.server.node;

import static dev.kvorum.server.node.LoopbackNodes.awaitTrue;
import static dev.kvorum.server.node.Redis.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The settings of {@code CONFIG SET} on real nodes. */
@Timeout(120)
class StoredConfigIT extends OnRealNodes {

    private static final String GET = "CONFIG GET notify-* hll-* tracking-* slowlog-*";

    @Test
    void settingsReachAllNodesSurviveTheirStopAndYieldToANewDeclaration() throws Exception {
        start(Map.of());
        nodes.buckets.add(BucketSettings.redis("redis").withDatabase(0));
        nodes.foundAll();
        nodes.awaitFeature(Feature.STORED_CONFIG);
        nodes.awaitLinked();
        assertThat(ask(0, "CONFIG SET slowlog-max-len 1 notify-keyspace-events Em")
                        .getFirst())
                .contains("Invalid event class");

        // As if a client had set it below the feature level.
        nodes.server(1).process().broker().step(new BrokerInput.LimitSparse(1, 77, 1));
        String all = "notify-keyspace-events E$ tracking-table-max-keys 5 slowlog-log-slower-than 0 slowlog-max-len 2";
        assertThat(ask(0, "CONFIG SET " + all)).containsExactly("+OK");
        assertThat(ask(2, GET).getFirst()).contains("events $2 $E", "keys $1 5", "than $1 0", "len $1 2");
        awaitTrue(
                "the authority has it",
                () -> nodes.askAdmin(2, "GET", "/admin/v1/node").contains("sparse-max-bytes\":77"));
        List<String> before = ask(2, GET);

        for (int node = 0; node < 3; node++) {
            nodes.stop(node);
        }
        for (int node = 0; node < 3; node++) {
            nodes.startAgain(node);
        }
        awaitTrue("it serves again", () -> ask(0, "SET k 0").contains("+OK"));
        nodes.awaitLinked();
        assertThat(ask(0, GET)).isEqualTo(before);
        try (var subscriber = new RedisTalk(nodes.host(1), RedisTalk.PORT)) {
            subscriber.ask(parse("SUBSCRIBE __keyevent@0__:set"));
            ask(0, "SET k 1");
            assertThat(subscriber.reply()).endsWith("__keyevent@0__:set $1 k");
        }
        awaitTrue("it logs fast commands", () -> ask(0, "GET k;SLOWLOG LEN").contains(":2"));

        var bucket = JsonObject.of("name", "redis", "redis", true, "database", 0)
                .put("config", JsonObject.of("notify-keyspace-events", "Kg"));
        admin.ask(0, "PUT", "buckets/redis", bucket.encode());
        awaitTrue("the declaration wins", () -> ask(2, GET).getFirst().contains("events $2 gK"));
        assertThat(ask(2, GET).getFirst()).contains("bytes $2 77", "keys $1 5");
    }
}
