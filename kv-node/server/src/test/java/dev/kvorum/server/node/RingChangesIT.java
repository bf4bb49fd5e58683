package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.storage.Count;
import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests changes to a running cluster: it grows, splits its shards, and has all its original nodes replaced. Meanwhile a
 * client writes keys, increments counters and scans.
 */
class RingChangesIT extends OnRealNodes {
    private static final int KEYS = 400;
    private static final int COUNTERS = 16;

    private final List<Object> scanned = new ArrayList<>();
    private final List<String> respScanned = new ArrayList<>();
    private String cursor = "";
    private String respCursor = "0";
    private int scans;
    private int rounds;

    @Test
    void noKeyAndNoCountIsLostWhileAllFoundersAreReplaced() throws Exception {
        start(Map.of("KVORUM_MIN_BACKGROUND_PERCENT", "100"));
        nodes.foundAll();
        assertThat(ask(0, KEYS, key -> List.of("SET", "old-" + key, "v".repeat(1_000))))
                .filteredOn(reply -> !reply.equals("+OK"))
                .isEmpty();
        join();
        grow();
        split();
        cancel();
        admin.change(3, 3, 4, 5);
        workUntilStable();
        retireFounders();
        rejoin();
        for (int before = scans; scans == before; ) {
            scanOn(0);
        }
        assertThat(ask(0, KEYS, key -> List.of("STRLEN", "old-" + key))).containsOnly(":1000");
        assertThat(ask(0, rounds, key -> List.of("EXISTS", "new-" + key))).containsOnly(":1");
        assertThat(admin.column(3, "ring/changes", "changes", "state"))
                .containsExactly("done", "cancelled", "done", "done", "done");
    }

    private void join() throws Exception {
        for (int node = 3; node < 6; node++) {
            nodes.add();
            admin.invite(0, node);
        }
        nodes.restart(5);
        admin.invite(1, 4);
        nodes.awaitLinked();
    }

    private void grow() {
        JsonObject plan = admin.ask(0, "POST", "ring/plans", Administrator.target(0, 1, 2, 3, 4, 5));
        assertThat(plan.getInteger("moves")).isEqualTo(96).isEqualTo(plan.getInteger("lowerBound"));
        assertThat(plan.getInteger("bytes")).isBetween(KEYS * 1_000, KEYS * 2_200);
        String id = admin.change(3, 0, 1, 2, 3, 4, 5);
        assertThat(admin.change(1, 0, 1, 2, 3, 4, 5)).isEqualTo(id);
        workUntilStable();
        assertThat(admin.change(2, 0, 1, 2, 3, 4, 5)).isEqualTo(id);
    }

    private void split() {
        admin.ask(3, "POST", "ring/split", "{\"shards\":128}");
        assertThat(admin.get(3, "ring").getInteger("shards")).isEqualTo(128);
        List<Integer> firstSlots = Pattern.compile("\\*3\r\n:(\\d+)")
                .matcher(call(3, "CLUSTER", "SLOTS"))
                .results()
                .map(range -> Integer.valueOf(range.group(1)))
                .toList();
        assertThat(firstSlots).startsWith(0).isSorted();
        work();
    }

    private void cancel() {
        limit(1, 64 << 10);
        String id = admin.change(3, 0, 1, 2);
        assertThat(admin.code(0, "POST", "ring/changes", Administrator.target(3, 4, 5)))
                .isEqualTo("change_running");
        assertThat(admin.send(3, "GET", ":9600/metrics", "").body())
                .containsPattern("transition_moves_remaining [1-9]");
        work();
        admin.ask(3, "DELETE", "ring/changes/" + id, "");
        limit(4, 128 << 20);
        workUntilStable();
        assertThat(admin.get(3, "transitions").getJsonArray("owners")).hasSize(6);
        assertThat(admin.code(3, "POST", "nodes/" + admin.id(0) + "/retire", ""))
                .isEqualTo("node_owns_shards");
    }

    private void limit(int movesAtOnce, int bytesPerSecond) {
        JsonObject limits =
                JsonObject.of("maxConcurrentMovesPerNode", movesAtOnce, "bytesPerSecondPerNode", bytesPerSecond);
        admin.ask(3, "PATCH", "ring/settings", limits.encode());
    }

    /**
     * Retires the three original nodes. Nodes 0 and 1 are running at that time, while node 2 is down and finds out when
     * it restarts.
     */
    private void retireFounders() throws Exception {
        for (int node = 0; node < 2; node++) {
            retireWhileClientsAreConnected(node);
        }
        JsonObject absent = admin.get(2, "node");
        nodes.stop(2);
        admin.retire(3, absent.getString("id"));
        LoopbackNodes.awaitTrue(
                "three members are left",
                () -> admin.column(3, "members", "members", "name").size() == 3);
        assertThat(call(3, "CLUSTER", "NODES")).doesNotContain(absent.getString("id"));
        assertThat(nodes.server(3).process().store().witnessed(absent.getString("volumeId")))
                .isZero();
        nodes.startAgain(2);
        nodes.awaitEndAndRestart(2);
        nodes.awaitState(2, NodeStanding.State.EMPTY);
    }

    private void retireWhileClientsAreConnected(int node) throws IOException {
        assertThat(nodes.server(node).process().store().count(0, Slots.COUNT)).isEqualTo(new Count.Counted(0));
        try (Socket client = new Socket(nodes.host(node), 6379);
                RedisTalk atEndpoint = new RedisTalk(nodes.host(node), 6380)) {
            client.setSoTimeout(20_000);
            admin.retire(3, admin.id(node));
            assertThatExceptionOfType(IOException.class).isThrownBy(() -> writeUntilClosed(atEndpoint));
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        nodes.awaitState(node, NodeStanding.State.RETIRED);
    }

    /** An error would not do: the client would try again on the same connection. */
    private static void writeUntilClosed(RedisTalk talk) throws IOException {
        for (int write = 0; write < 100_000; write++) {
            assertThat(talk.ask(List.of(List.of("SET", "last-" + write % 64, "v"))))
                    .containsOnly("+OK");
        }
    }

    private void rejoin() throws Exception {
        String former = admin.id(0);
        nodes.restart(0);
        nodes.awaitState(0, NodeStanding.State.EMPTY);
        assertThat(admin.id(0)).isNotEqualTo(former);
        admin.invite(4, 0);
        nodes.awaitState(0, NodeStanding.State.READY);
        admin.change(3, 0, 3, 4, 5);
        workUntilStable();
    }

    private void workUntilStable() {
        LoopbackNodes.awaitTrue("the change is done", () -> {
            work();
            return admin.isStable(3);
        });
    }

    private void work() {
        int at = 3 + rounds % 3;
        assertThat(ask(at, 1, key -> List.of("SET", "new-" + rounds, "v"))).containsOnly("+OK");
        rounds++;
        assertThat(ask(at, COUNTERS, key -> List.of("INCR", "count-" + key))).containsOnly(":" + rounds);
        scanOn(at);
        scanEndpointOf(at);
    }

    private void scanEndpointOf(int at) {
        String page = Redis.ask(nodes.host(at), 6380, List.of(List.of("SCAN", respCursor)))
                .getFirst();
        assertThat(page).startsWith("*2 ");
        List<String> words = List.of(page.split(" ", -1));
        words.stream().filter(word -> word.startsWith("old-")).forEach(respScanned::add);
        respCursor = words.get(2);
        if (respCursor.equals("0")) {
            assertThat(respScanned).hasSize(KEYS).doesNotHaveDuplicates();
            respScanned.clear();
        }
    }

    private void scanOn(int at) {
        var answer = admin.send(at, "GET", ":8080/v1/buckets/default/keys?prefix=old&limit=70&cursor=" + cursor, "");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        JsonObject page = new JsonObject(answer.body());
        page.getJsonArray("keys").forEach(scanned::add);
        cursor = Objects.requireNonNullElse(page.getString("cursor"), "");
        if (cursor.isEmpty()) {
            assertThat(scanned).hasSize(KEYS).doesNotHaveDuplicates();
            scanned.clear();
            scans++;
        }
    }

    private List<String> ask(int node, int count, IntFunction<List<String>> command) {
        return Redis.ask(
                nodes.host(node), IntStream.range(0, count).mapToObj(command).toList());
    }
}
