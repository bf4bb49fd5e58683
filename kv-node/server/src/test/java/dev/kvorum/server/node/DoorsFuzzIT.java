package dev.kvorum.server.node;

import dev.kvorum.server.fuzz.Fuzzer;
import dev.kvorum.server.node.Wire.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes a real node: writes a key through one door, and reads it through all. An input is a list of fields with {@code
 * |} between them: the door, the key, the value, and more words of a command or more headers.
 */
public final class DoorsFuzzIT {

    private static final List<String> EXAMPLES = List.of(
            "0|user:1|ada",
            "0|\377\0/..|\r\n\200",
            "1|k|\303\244|content-type|text/plain; charset=utf-8|kvorum-ttl|1h",
            "1|k|{\"a\":[1e3,\"\\u00e4\"]}|content-type|application/json|if-none-match|*",
            "2|a b|v|content-type|a\1b",
            "2|k|\377\376\"\0a\0\"\0|content-type|x/y+json",
            "2|k|v|if-match|\"0123456789abcdef\"|accept|application/json",
            "3|k|{\"key\":\"k\",\"value\":[-0,\"\\n\"]}",
            "4|k|SET|7|PX|90000|GET",
            "4|k|INCRBY|9223372036854775807",
            "4|k|APPEND|tail",
            "4|k|PEXPIREAT|99999999999999|GT",
            "4|k|GETEX|EX|10",
            "4|k|MSET|v|k|w",
            "4|0|SCAN|MATCH|[a-*|COUNT|9",
            "4|keyslot|CLUSTER|k",
            "5|k|v|content-type|text/plain",
            "6|k|/v1/buckets/default/keys?prefix=%6b&limit=1&cursor=KhoGdXNlcjox",
            "6|k|/v1/buckets/default/keys/k?r=one&timeout=9m|if-none-match|W/\"1\"");

    private static final int DOORS = 7;

    private static @Nullable FuzzedNode started;

    /**
     * The node's branches depend on timing. So only this class guides the fixed run, which must try the same inputs
     * each time, and the doors guide a search.
     */
    @Test
    void whatOneDoorHasStoredEveryDoorAnswers() throws Exception {
        String doors = ":dev.kvorum.server.resp.**:dev.kvorum.server.http.**:dev.kvorum.server.web.**";
        new Fuzzer(DoorsFuzzIT.class, DoorsFuzzIT.class.getName() + (Fuzzer.searches() ? doors : ""), 1_500, EXAMPLES)
                .run();
    }

    public static void fuzzerInitialize() throws Exception {
        started = new FuzzedNode();
    }

    public static void fuzzerTearDown() {
        Objects.requireNonNull(started).close();
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        List<String> fields = List.of(new String(input, StandardCharsets.ISO_8859_1).split("\\|", -1));
        if (fields.size() < 3 || fields.getFirst().isEmpty()) {
            return;
        }
        FuzzedNode node = Objects.requireNonNull(started);
        String key = fields.get(1);
        String value = fields.get(2);
        List<String> more = fields.subList(3, fields.size());
        Request put = new Request("PUT", FuzzedNode.path(key), headers(more), value);
        switch (Math.floorMod(fields.getFirst().charAt(0) - '0', DOORS)) {
            case 0 -> node.checkSet(key, value);
            case 1 -> node.checkPutOverHttp1(key, put);
            case 2 -> node.checkPut(key, put, node.wire.http2(put));
            case 3 -> node.checkPlainPut(key, value);
            case 4 -> node.checkCommand(key, value, more);
            case 5 -> node.checkSiblings(key, put);
            default -> node.checkGet(key, new Request("GET", value, headers(more), ""));
        }
    }

    /** Pairs of a name and a value. Only the node's own parsers are of interest, so names are made valid. */
    private static List<Map.Entry<String, String>> headers(List<String> words) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        for (int i = 0; i + 1 < words.size(); i += 2) {
            String name = words.get(i).replaceAll("[^a-z-]", "");
            if (!name.matches("|content-length|transfer-encoding|expect|upgrade|connection|te|host")) {
                headers.add(Map.entry(name, words.get(i + 1)));
            }
        }
        return headers;
    }
}
