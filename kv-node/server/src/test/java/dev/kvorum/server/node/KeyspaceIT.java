package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Slots;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests listing and counting keys on three real nodes. */
class KeyspaceIT extends OnRealNodes {

    private static final int ENDPOINT = 6380;
    private static final String[] AS_RELEASED_CLIENT = {"MATCH", "*", "COUNT", "500"};

    @Test
    void everyKindOfClientFindsEveryKeyOnce() throws Exception {
        startCluster();
        nodes.awaitFirstHomes();
        SortedSet<String> keys = spreadAndInOneSlot();
        setAll(nodes.host(0), keys);
        call(1, "SET", "gone", "v");
        call(1, "DEL", "gone");
        call(1, "SET", "over", "v", "PX", "1");

        int counted = 0;
        List<String> ofReleasedClient = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            String host = nodes.host(node);
            counted += number(Redis.call(host, "DBSIZE"));
            ofReleasedClient.addAll(scanOnOneConnection(host, () -> Redis.call(host, "CLUSTER", "NODES")));
        }
        assertThat(counted).isEqualTo(keys.size());
        assertThat(ofReleasedClient).containsExactlyInAnyOrderElementsOf(keys);
        plainClientsGetAllKeys(nodes.host(1), keys);
        endpointCoversTheCluster(keys);
        scanGivesAllOrAnErrorWhileNodesStop(keys);
    }

    private static void plainClientsGetAllKeys(String host, SortedSet<String> keys) throws IOException {
        assertThat(scan(host, () -> {})).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(scanOnOneConnection(host, () -> {})).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(scan(host, () -> Redis.call(host, "CLUSTER", "NODES"), AS_RELEASED_CLIENT))
                .containsExactlyInAnyOrderElementsOf(keys);
    }

    private static List<String> scanOnOneConnection(String host, Runnable meanwhile) throws IOException {
        try (RedisTalk talk = new RedisTalk(host, 6379)) {
            return scan(
                    words -> {
                        String reply = talk.ask(List.of(List.of(words))).getFirst();
                        meanwhile.run();
                        return reply.replace(" ", "\r\n") + "\r\n";
                    },
                    AS_RELEASED_CLIENT);
        }
    }

    private void endpointCoversTheCluster(SortedSet<String> keys) throws IOException {
        int[] calls = {0};
        assertThat(scan(words -> Redis.call(nodes.host(calls[0]++ % 3), ENDPOINT, words)))
                .containsExactlyInAnyOrderElementsOf(keys);
        assertThat(number(Redis.call(nodes.host(2), ENDPOINT, "DBSIZE"))).isEqualTo(keys.size());
        assertThat(Redis.call(nodes.host(0), ENDPOINT, "INFO")).contains("db0:keys=" + keys.size() + ",");
        assertThat(Redis.call(nodes.host(0), ENDPOINT, "CLUSTER", "MYID"))
                .isEqualTo(Redis.call(nodes.host(1), ENDPOINT, "CLUSTER", "MYID"));
    }

    private void scanGivesAllOrAnErrorWhileNodesStop(SortedSet<String> keys) throws Exception {
        nodes.stop(2);
        assertThat(scan(nodes.host(0), () -> {})).containsExactlyInAnyOrderElementsOf(keys);
        LoopbackNodes.await(nodes.server(1).process().drain());
        assertThat(call(0, "SCAN", "0")).startsWith("-CLUSTERDOWN");
    }

    private static SortedSet<String> spreadAndInOneSlot() {
        TreeSet<String> keys = new TreeSet<>();
        for (int i = 0; i < 300; i++) {
            keys.add("key-" + i);
        }
        for (int i = 0; i < 2_500; i++) {
            keys.add("{one}" + i);
        }
        return keys;
    }

    @Test
    void aScanMeetsWhatStaysOnceWhileOthersComeAndGo() throws Exception {
        startCluster();
        nodes.awaitFirstHomes();
        TreeSet<String> keys = new TreeSet<>();
        for (int i = 0; i < 1_500; i++) {
            keys.add("{one}" + i);
            keys.add("stay-" + i);
        }
        setAll(nodes.host(0), keys);
        int[] written = new int[1];
        List<String> met = scan(nodes.host(0), () -> {
            String key = (written[0] % 2 == 0 ? "{one}new-" : "new-") + written[0]++;
            call(1, "SET", key, "v");
            call(2, "SET", "stay-" + written[0] % 1_500, "again");
        });
        met.removeIf(key -> key.contains("new-"));
        assertThat(met).containsExactlyInAnyOrderElementsOf(keys);
    }

    @Test
    void patternsAndTypesChooseAndOnlyTheHomeCountsASlot() throws Exception {
        startCluster();
        nodes.awaitFirstHomes();
        setAll(nodes.host(0), List.of("{a}1", "{a}2", "{a}x", "{b}1"));
        int slot = Slots.slotOf("{a}".getBytes(StandardCharsets.US_ASCII));
        int counted = 0;
        for (int node = 0; node < 3; node++) {
            String host = nodes.host(node);
            counted += number(Redis.call(host, "CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)));
            assertThat(Redis.call(host, ENDPOINT, "CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)))
                    .isEqualTo(":3\r\n");
        }
        assertThat(counted).isEqualTo(3);
        assertThat(scan(nodes.host(0), () -> {}, "MATCH", "{a}[0-9]", "TYPE", "string"))
                .containsExactlyInAnyOrder("{a}1", "{a}2");
        assertThat(scan(nodes.host(1), () -> {}, "TYPE", "list")).isEmpty();
    }

    private static List<String> scan(String host, Runnable meanwhile, String... options) throws IOException {
        return scan(
                words -> {
                    String reply = Redis.call(host, words);
                    meanwhile.run();
                    return reply;
                },
                options);
    }

    /** Sends one command to some node. */
    @FunctionalInterface
    private interface Caller {
        String call(String... words) throws IOException;
    }

    private static List<String> scan(Caller caller, String... options) throws IOException {
        List<String> keys = new ArrayList<>();
        String cursor = "0";
        do {
            List<String> words = new ArrayList<>(List.of("SCAN", cursor, "COUNT", "100"));
            words.addAll(List.of(options));
            String[] lines = caller.call(words.toArray(String[]::new)).split("\r\n", -1);
            assertThat(lines[0]).isEqualTo("*2");
            cursor = lines[2];
            for (int line = 5; line < lines.length - 1; line += 2) {
                keys.add(lines[line]);
            }
        } while (!cursor.equals("0"));
        return keys;
    }

    private static void setAll(String host, Iterable<String> keys) {
        List<String> words = new ArrayList<>(List.of("MSET"));
        for (String key : keys) {
            words.add(key);
            words.add("v");
            if (words.size() > 500) {
                assertThat(Redis.call(host, words.toArray(String[]::new))).isEqualTo("+OK\r\n");
                words.subList(1, words.size()).clear();
            }
        }
        if (words.size() > 1) {
            assertThat(Redis.call(host, words.toArray(String[]::new))).isEqualTo("+OK\r\n");
        }
    }

    private static int number(String reply) {
        assertThat(reply).startsWith(":");
        return Integer.parseInt(reply.substring(1).strip());
    }
}
