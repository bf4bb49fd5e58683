package dev.kvorum.server.resp.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.door.FakeUsers;
import dev.kvorum.server.door.RawSocket;
import dev.kvorum.testkit.Pause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatisticsIT extends FakeCluster {

    @Test
    void commandsAreCountedByNameAndOutcome() {
        RawSocket socket = openPort(nodes.getFirst().port(), "SET k v", "GET k", "GET", "INCR k", "CLIENT ID", "NOPE");
        assertThat(ask(socket, "INFO all"))
                .containsPattern("cmdstat_get:calls=1,usec=[1-9].*,rejected_calls=1,failed_calls=0")
                .containsPattern("cmdstat_incr:calls=1,.*,rejected_calls=0,failed_calls=1")
                .containsPattern("latency_percentiles_usec_set:p50=[1-9]")
                .contains("cmdstat_client|id:calls=1,", "errorstat_ERR:count=3", "total_net_input_bytes:56\r");
        assertThat(ask(socket, "INFO")).contains("# Errorstats").doesNotContain("cmdstat_");
        assertThat(ask(socket, "LATENCY HISTOGRAM set")).matches("set calls 1 histogram_usec \\d+ 1");
    }

    @Test
    void theClustersSumSurvivesASilentNodeAndARestart() {
        List.of(0, 1, 2, 2).forEach(node -> open(node, "SET k v"));
        awaitSets(0, 4);
        assertThat(ask(openPort(nodes.get(2).port()), "INFO commandstats")).contains("cmdstat_set:calls=2,");

        nodes.get(2).fixture().peers.fallSilent();
        awaitSets(1, 4);

        nodes.set(2, start(2));
        open(2, "SET k v");
        List.of(2, 0, 1).forEach(node -> awaitSets(node, 5));
        nodes.set(0, start(0));
        awaitSets(0, 5);
    }

    @Test
    void aSettingLimitsTheCountersOfTheSingleEndpointToItsNode() {
        nodes.set(2, start(2, Map.of("KVORUM_INFO_SCOPE", "node")));
        nodes.getFirst().fixture().node.keys().become(List.of("a", "b"));
        List.of(0, 1, 2).forEach(node -> open(node, "SET k v"));
        awaitSets(0, 3);

        assertThat(ask(open(2), "INFO all")).contains("cmdstat_set:calls=1,", "kvorum_nodes_counted:1\r");
        await(2, "INFO keyspace", "db0:keys=2,");
        assertThat(ask(open(2, "CONFIG RESETSTAT"), "INFO commandstats")).doesNotContain("cmdstat_set");
        awaitSets(1, 3);
    }

    @Test
    void aTransactionShowsTheClusterAsItWasWhenInfoWasQueued() {
        RawSocket socket = open(0, "INFO");
        open(1, "SET k v");
        Pause.until("the transaction shows the write", Duration.ofSeconds(10), Duration.ofMillis(10), () -> {
            socket.send("MULTI\r\nINFO commandstats\r\nECHO end\r\nEXEC\r\n");
            assertThat(reply(socket) + reply(socket) + reply(socket)).isEqualTo("OKQUEUEDQUEUED");
            return reply(socket).matches("(?s).*cmdstat_set:calls=1,.* end");
        });
    }

    @Test
    void aResetHoldsOnAllNodesButOnlyForItsUser() {
        users(FakeUsers.user("shop", "orders"));
        open(1, "SET k v");
        open(0, login("shop"), "CONFIG RESETSTAT");
        awaitSets(2, 1);
        assertThat(ask(open(2, login("shop")), "INFO commandstats")).doesNotContain("cmdstat_set");
    }

    @Test
    void theSlowLogCoversTheClusterWithTheLimitsOfItsBucket() {
        users(FakeUsers.user("shop", "orders"));
        RawSocket asking = open(0, login("shop"), "CONFIG SET slowlog-log-slower-than 0 slowlog-max-len 1");
        // These nodes share no authority.
        open(1, login("shop"), "CONFIG SET slowlog-log-slower-than 0", "GET first");
        open(2, login("shop"), "CONFIG SET slowlog-log-slower-than 0", "GET second");
        assertThat(ask(asking, "SLOWLOG LEN")).isEqualTo("1");
        assertThat(ask(asking, "SLOWLOG GET")).containsPattern(" get (first|second) ");
        assertThat(ask(open(1), "CONFIG GET slowlog-l*")).isEqualTo("slowlog-log-slower-than 10000");
        assertThat(ask(asking, "SLOWLOG RESET") + ask(asking, "SLOWLOG LEN")).isEqualTo("OK0");
    }

    @Test
    void everyNodeShowsTheKeysThatTheHomeHasCounted() {
        nodes.getFirst().fixture().node.keys().become(List.of("a", "b"));
        await(2, "INFO keyspace", "db0:keys=2,");
    }

    private void awaitSets(int node, int calls) {
        await(node, "INFO commandstats", "cmdstat_set:calls=" + calls + ",");
    }

    /** A sum is reused for some milliseconds, and a busy host may miss the deadline of an answer. */
    private void await(int node, String command, String text) {
        RawSocket socket = open(node);
        Pause.until(
                text,
                Duration.ofSeconds(10),
                Duration.ofMillis(10),
                () -> ask(socket, command).contains(text));
    }
}
