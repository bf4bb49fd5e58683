package dev.kvorum.e2e.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.testkit.RedisTalk.Said;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads all that one database holds, and compares it with what it should hold. */
final class Contents {

    /** Stands for the function libraries among the keys. */
    static final String LIBRARIES = "(libraries)";

    static final String NEVER = "-1";

    /**
     * A key's value and its expiry in Unix milliseconds.
     *
     * @param parts the siblings of a string with their content types, or the elements of a collection. They are sorted
     *     unless the type has an order
     */
    record Value(String type, String expiry, List<String> parts) {}

    private final RoamingClient client;
    private final int level;

    /** @param level the cluster's feature level, which decides which commands it answers */
    Contents(RoamingClient client, int level) {
        this.client = client;
        this.level = level;
    }

    static void assertSame(String where, Map<String, Value> found, Map<String, Value> wanted) {
        var keys = new TreeSet<>(found.keySet());
        keys.addAll(wanted.keySet());
        assertThat(keys.stream()
                        .filter(key -> !Objects.equals(found.get(key), wanted.get(key)))
                        .limit(5)
                        .map(key ->
                                "%s is %.300s, and should be %.300s".formatted(key, found.get(key), wanted.get(key))))
                .as("the differences in %s", where)
                .isEmpty();
    }

    SortedMap<String, Value> keys() {
        SortedMap<String, Value> found = new TreeMap<>();
        String cursor = "0";
        do {
            List<Said> page = client.call("SCAN", cursor, "COUNT", "1000").elements();
            texts(page.getLast()).forEach(key -> found.put(key, read(key)));
            cursor = RoamingClient.text(page.getFirst());
        } while (!cursor.equals("0"));
        return found;
    }

    Value libraries() {
        List<String> codes = client.call("FUNCTION", "LIST", "WITHCODE").elements().stream()
                .map(library -> RoamingClient.text(field(library, "library_code")))
                .toList();
        return new Value("libraries", NEVER, codes);
    }

    private Value read(String key) {
        String type = client.call("TYPE", key).head().substring(1);
        List<String> parts = switch (type) {
            case "string" -> siblings(client.call("KV.GET", key));
            case "list" -> texts(client.call("LRANGE", key, "0", "-1"));
            case "set" -> texts(client.call("SMEMBERS", key)).stream().sorted().toList();
            case "zset" -> texts(client.call("ZRANGE", key, "0", "-1", "WITHSCORES"));
            case "hash" -> fields(key);
            case "stream" -> stream(key);
            default -> throw new AssertionError(key + " was listed, but has the type " + type);
        };
        return new Value(type, expiry(key), parts);
    }

    /** The first levels tell only the time that is left, so the result is then rounded to a minute. */
    private String expiry(String key) {
        String said = RoamingClient.text(client.call(level >= Sample.BACKUPS ? "PEXPIRETIME" : "PTTL", key));
        return level >= Sample.BACKUPS || said.equals(NEVER)
                ? said
                : Long.toString((System.currentTimeMillis() + Long.parseLong(said) + 30_000) / 60_000 * 60_000);
    }

    private static List<String> siblings(Said reply) {
        List<String> values = texts(field(reply, "siblings"));
        List<String> types = texts(field(reply, "types"));
        return values.isEmpty()
                ? List.of(RoamingClient.text(field(reply, "type")) + " " + RoamingClient.text(field(reply, "value")))
                : IntStream.range(0, values.size())
                        .mapToObj(i -> types.get(i) + " " + values.get(i))
                        .sorted()
                        .toList();
    }

    private List<String> fields(String key) {
        List<String> pairs = texts(client.call("HGETALL", key));
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            String expiry = level >= Sample.REDIS
                    ? texts(client.call("HPEXPIRETIME", key, "FIELDS", "1", pairs.get(i)))
                            .getFirst()
                    : NEVER;
            fields.add(pairs.get(i) + " " + pairs.get(i + 1) + " " + expiry);
        }
        return fields.stream().sorted().toList();
    }

    /** The entries, and then each group with its pending entries. Idle times are left out. */
    private List<String> stream(String key) {
        List<String> parts = new ArrayList<>();
        for (Said entry : client.call("XRANGE", key, "-", "+").elements()) {
            parts.add(RoamingClient.text(entry.elements().getFirst()) + " "
                    + texts(entry.elements().getLast()));
        }
        for (Said group :
                level >= Sample.REDIS ? client.call("XINFO", "GROUPS", key).elements() : List.<Said>of()) {
            String name = RoamingClient.text(field(group, "name"));
            parts.add(name + " at " + RoamingClient.text(field(group, "last-delivered-id")));
            client.call("XPENDING", key, name, "-", "+", "100000").elements().stream()
                    .map(Contents::texts)
                    .forEach(pending -> parts.add(pending.get(0) + " " + pending.get(1) + " " + pending.get(3)));
        }
        return parts;
    }

    private static Said field(Said map, String name) {
        List<Said> all = map.elements();
        return Stream.iterate(0, i -> i < all.size(), i -> i + 2)
                .filter(i -> all.get(i).head().endsWith(" " + name)
                        || all.get(i).head().equals("+" + name))
                .map(i -> all.get(i + 1))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " in " + map));
    }

    private static List<String> texts(Said array) {
        return array.elements().stream().map(RoamingClient::text).toList();
    }
}
