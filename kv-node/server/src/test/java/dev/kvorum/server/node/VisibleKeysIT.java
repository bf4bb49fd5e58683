package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Slots;
import dev.kvorum.server.door.FakeUsers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests on real nodes that the scans and counts of the RESP door show each user exactly what it may read. */
class VisibleKeysIT extends OnRealNodes {

    private static final int NODE_PORT = 6379;
    private static final int ENDPOINT_PORT = 6380;
    private static final String SOME = """
            "defaultBucket":"shop","rights":[{"bucket":"shop","prefix":"{t}a","allow":["read"]},
            {"bucket":"shop","prefix":"{t}c","allow":["read"]},{"bucket":"shop","allow":["write"]}]""";

    @Test
    void scansAndCountsKeepToTheBucketAndThePrefixes() throws Exception {
        start(Map.of("KVORUM_LOOPS", "1", "KVORUM_REQUEST_TIMEOUT_MS", "9000", "KVORUM_ENDPOINT_PORT", "6380"));
        nodes.buckets.add(BucketSettings.named("shop"));
        nodes.foundAll();
        addUser("all", "\"defaultBucket\":\"shop\"");
        addUser("some", SOME);
        addUser("other", "\"defaultBucket\":\"default\"");
        nodes.awaitFirstHomes();
        write("all", keys("a", "b", "c"));
        write("other", keys("ax"));

        sees("all", keys("a", "b", "c"));
        sees("some", keys("a", "c"));
        sees("other", keys("ax"));
        aSnapshotShowsNoMoreThanTheUserMayReadNow();
        LoopbackNodes.awaitTrue(
                "the node shows its clients",
                () -> admin.get(0, "node").getJsonObject("clients").getInteger("plain") > 0);
    }

    private void sees(String user, List<String> keys) {
        String inSlot = "CLUSTER COUNTKEYSINSLOT " + Slots.slotOf(new byte[] {'t'});
        for (String count : List.of("DBSIZE", inSlot)) {
            assertThat(ask(user, 0, ENDPOINT_PORT, count)).containsExactly(":" + keys.size());
            LoopbackNodes.awaitTrue("the counts of the homes add up", () -> sumOfHomes(user, count) == keys.size());
        }
        assertThat(scan(user, NODE_PORT)).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(scan(user, ENDPOINT_PORT)).containsExactlyInAnyOrderElementsOf(keys);
        String line = "db0:keys=" + keys.size() + ",expires=0,avg_ttl=0";
        LoopbackNodes.awaitTrue(
                "INFO shows " + line,
                () -> ask(user, 0, ENDPOINT_PORT, "INFO keyspace").contains(line));
    }

    private void aSnapshotShowsNoMoreThanTheUserMayReadNow() throws IOException {
        try (var reader = new SnapshotClient(nodes.host(1))) {
            reader.ask("AUTH " + FakeUsers.password("some"));
            reader.take("{t}");
            assertThat(reader.strings())
                    .containsExactlyInAnyOrderElementsOf(
                            keys("a", "c").stream().map(key -> key + "=v").toList());
            assertThat(reader.ask("KV.SNAPSHOT READ 0 STRLEN {t}a1").head()).isEqualTo(":1");
            assertThat(reader.ask("KV.SNAPSHOT READ 0 STRLEN {t}b1").head()).startsWith("-NOPERM");
            assertThat(reader.ask("KV.SNAPSHOT READ 0 XINFO STREAM {t}b1").head())
                    .startsWith("-NOPERM");
            assertThat(reader.ask("KV.SNAPSHOT READ 0 DEL {t}a1").head()).startsWith("-ERR syntax error");

            reader.ask("AUTH " + FakeUsers.password("other"));
            reader.ask("KV.BUCKET default");
            assertThat(reader.ask("KV.SNAPSHOT READ 0 STRLEN {t}a1").head()).startsWith("-ERR snapshot_lost");
        }
    }

    private int sumOfHomes(String user, String count) {
        return IntStream.range(0, 3)
                .map(node -> Integer.parseInt(
                        ask(user, node, NODE_PORT, count).getFirst().substring(1)))
                .sum();
    }

    /** Asks another node for each page. */
    private List<String> scan(String user, int port) {
        List<String> keys = new ArrayList<>();
        String cursor = "0";
        int pages = 0;
        do {
            List<String> page = ask(user, pages++ % 3, port, "SCAN " + cursor);
            cursor = page.get(2);
            page.stream().filter(line -> line.startsWith("{")).forEach(keys::add);
        } while (!cursor.equals("0"));
        return keys;
    }

    /** The keys share a slot, so that pages end within it. */
    private static List<String> keys(String... prefixes) {
        return Stream.of(prefixes)
                .flatMap(prefix -> IntStream.range(0, 120).mapToObj(number -> "{t}" + prefix + number))
                .toList();
    }

    private void write(String user, List<String> keys) {
        assertThat(ask(user, 0, NODE_PORT, "MSET " + String.join(" v ", keys) + " v"))
                .containsExactly("+OK");
    }

    private void addUser(String name, String fields) {
        String body = "{" + fields + ",\"password\":\"" + FakeUsers.password(name) + "\"}";
        LoopbackNodes.awaitTrue(
                "the user is taken",
                () -> admin.code(0, "PUT", "users/" + name, body).equals("ok"));
        LoopbackNodes.awaitTrue(
                "all nodes know it",
                () -> IntStream.range(0, 3)
                        .mapToObj(node -> nodes.server(node).process().users())
                        .allMatch(users -> users != null && users.account(name) != null));
    }

    private List<String> ask(String user, int node, int port, String command) {
        return Redis.inline(nodes.host(node), port, "AUTH " + FakeUsers.password(user), command)
                .toList();
    }
}
