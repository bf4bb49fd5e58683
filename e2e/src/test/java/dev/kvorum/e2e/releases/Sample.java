package dev.kvorum.e2e.releases;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.leader.RoamingClient;
import dev.kvorum.e2e.releases.Contents.Value;
import dev.kvorum.testkit.Http;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes each kind of bucket and value that a feature level has, and keeps what the databases must then hold. That
 * follows from the writes alone, and never from what a node has answered.
 */
final class Sample {

    /** The feature level of 0.2.0, which added leader buckets, collections, backups and exports. */
    static final int BACKUPS = 11;

    /** That of 0.3.0, which added Redis buckets, {@code crossSlot}, large strings and consumer groups. */
    static final int REDIS = 17;

    /** That of 0.4.0, which added the sharded Redis, marks of {@code FLUSHDB}, renewals and the change log. */
    static final int CHANGE_LOG = 22;

    private static final String FAR = "4102444800000";
    private static final String BYTES = "application/octet-stream ";
    private static final int KEYS = 200;

    /** So many that a collection has pages. */
    private static final int MANY = 1_500;

    private static final String LIBRARY = "#!lua name=shop\nredis.register_function('one', function() return 1 end)";

    private record Bucket(String name, int level, String mode, String fields) {

        String json(String suffix) {
            return """
                    {"name": "%s", "mode": "%s", "read": "quorum", "write": "quorum", "sloppy": false, %s}\
                    """.formatted(name + suffix, mode, fields.replace('\'', '"'));
        }

        boolean hasScripts() {
            return fields.contains("scripts");
        }

        boolean isRedis() {
            return fields.contains("redis");
        }

        List<String> databases() {
            return isRedis() ? List.of("", ":15") : List.of("");
        }
    }

    private static final String LARGE = "'conflict': 'siblings', 'scripts': true, 'maxPairBytes': 67117056, ";
    private static final List<Bucket> BUCKETS = List.of(
            new Bucket("default", 0, "quorum", "'conflict': 'siblings'"),
            new Bucket("last", 0, "quorum", "'conflict': 'lww'"),
            new Bucket("locks", BACKUPS, "leader", "'conflict': 'siblings'"),
            new Bucket("shop", BACKUPS, "leader", "'conflict': 'siblings', 'scripts': true, 'oneSlot': true"),
            new Bucket("single", REDIS, "leader", LARGE + "'oneSlot': true, 'redis': true"),
            new Bucket("spread", REDIS, "leader", LARGE + "'crossSlot': true"),
            new Bucket("sharded", CHANGE_LOG, "leader", LARGE + "'crossSlot': true, 'redis': true"));

    private final int level;
    private final List<Bucket> buckets;
    private final SortedMap<String, SortedMap<String, Value>> wanted = new TreeMap<>();

    Sample(int level) {
        this.level = level;
        this.buckets = BUCKETS.stream().filter(bucket -> bucket.level <= level).toList();
    }

    List<String> bucketNames() {
        return buckets.stream().map(Bucket::name).toList();
    }

    /** The options that an export or import of the first part needs. Only a Redis bucket includes its libraries. */
    List<String> transferOptions(String name) {
        boolean needsFunctions = buckets.stream()
                .anyMatch(bucket -> bucket.name.equals(name) && bucket.hasScripts() && !bucket.isRedis());
        return level >= REDIS && needsFunctions ? List.of("--functions") : List.of();
    }

    /** The entries of a bootstrap document, for each suffix of the names. */
    List<String> bucketEntries(String... suffixes) {
        return Stream.of(suffixes)
                .flatMap(suffix -> buckets.stream().map(bucket -> bucket.json(suffix)))
                .toList();
    }

    /** What the sample holds now, whatever is written later. */
    Sample copy() {
        var copy = new Sample(level);
        wanted.forEach((database, keys) -> copy.wanted.put(database, new TreeMap<>(keys)));
        return copy;
    }

    /** Writes only what the release can also export. */
    void writeFirstPart(PlainCluster cluster) {
        eachDatabase(cluster, writer -> {
            writer.writeStrings(0);
            if (level >= BACKUPS || writer.database.equals("default")) {
                writer.writeBytesAndExpiries();
            }
            if (level >= BACKUPS) {
                writer.writeCollections("small-", 3);
                writer.writeCollections("large-", writer.bucket.mode.equals("leader") ? MANY : 50);
            }
            if (level >= REDIS) {
                writer.writeStreamAndLibrary();
            }
        });
    }

    /** Overwrites, deletes and adds, also siblings and what 0.2.0 cannot export. */
    void writeSecondPart(PlainCluster cluster) {
        eachDatabase(cluster, writer -> {
            writer.writeStrings(KEYS / 2);
            writer.deleteStrings();
            if (writer.database.equals("default")) {
                writer.writeSiblings();
            }
            if (level >= BACKUPS) {
                writer.delete("large-set");
                writer.writeCollections("later-", writer.bucket.mode.equals("leader") ? MANY : 50);
            }
            if (level == BACKUPS) {
                writer.writeStreamAndLibrary();
            }
        });
    }

    /** Writes what only the change log and the last journals have: new expiries of large values, and a flush. */
    void writeThirdPart(PlainCluster cluster) {
        eachDatabase(cluster, writer -> {
            writer.writeStrings(KEYS);
            writer.renewLargeValues();
        });
        buckets.stream()
                .filter(Bucket::isRedis)
                .forEach(bucket -> write(cluster, bucket, ":7", writer -> {
                    writer.writeCollections("flushed-", MANY);
                    writer.flush();
                    writer.writeCollections("kept-", 3);
                }));
    }

    /** Compares all keys of the buckets whose names have this suffix, and returns their number. */
    int assertHeldBy(PlainCluster cluster, String suffix) {
        wanted.forEach((database, keys) -> {
            String name = database.replaceFirst("^[^:]+", "$0" + suffix);
            try (RoamingClient client = cluster.client(name)) {
                client.untilAnswered(PlainCluster.PATIENCE, () -> {
                    var contents = new Contents(client, cluster.featureLevel());
                    SortedMap<String, Value> found = contents.keys();
                    if (keys.containsKey(Contents.LIBRARIES)) {
                        found.put(Contents.LIBRARIES, contents.libraries());
                    }
                    Contents.assertSame(name, found, keys);
                });
            }
        });
        return wanted.values().stream().mapToInt(Map::size).sum();
    }

    private void eachDatabase(PlainCluster cluster, Consumer<Writer> writes) {
        buckets.forEach(bucket -> bucket.databases().forEach(number -> write(cluster, bucket, number, writes)));
    }

    private void write(PlainCluster cluster, Bucket bucket, String number, Consumer<Writer> writes) {
        try (var http = new Http();
                RoamingClient client = cluster.client(bucket.name + number)) {
            writes.accept(new Writer(bucket, bucket.name + number, client, http, cluster.url()));
        }
    }

    /** Writes to one database. */
    private final class Writer {

        private final Bucket bucket;
        private final String database;
        private final RoamingClient client;
        private final Http http;
        private final String url;
        private final SortedMap<String, Value> keys;

        Writer(Bucket bucket, String database, RoamingClient client, Http http, String server) {
            this.bucket = bucket;
            this.database = database;
            this.client = client;
            this.http = http;
            this.url = server + "/v1/buckets/" + database + "/keys/";
            this.keys = wanted.computeIfAbsent(database, _ -> new TreeMap<>());
        }

        /** Over HTTP, which keeps content types, and which reaches all buckets in the first release. */
        void writeStrings(int first) {
            for (int number = first; number < first + KEYS; number++) {
                String type = number % 2 == 0 ? "text/plain" : "application/json";
                String value = "{\"of\":\"%s, %d\",\"text\":\"%s\"}".formatted(database, first, "x".repeat(number));
                send("PUT", "key-" + number, value, "Content-Type", type, "Kvorum-Context", contextOf("key-" + number));
                keys.put("key-" + number, new Value("string", Contents.NEVER, List.of(type + " " + value)));
            }
        }

        void deleteStrings() {
            for (int number = 0; number < KEYS; number += 7) {
                send("DELETE", "key-" + number, "", "Kvorum-Context", contextOf("key-" + number));
                keys.remove("key-" + number);
            }
        }

        void writeSiblings() {
            String context = contextOf("twins");
            send("PUT", "twins", "one", "Content-Type", "text/plain", "Kvorum-Context", context);
            send("PUT", "twins", "<two/>", "Content-Type", "text/xml", "Kvorum-Context", context);
            keys.put("twins", new Value("string", Contents.NEVER, List.of("text/plain one", "text/xml <two/>")));
        }

        void writeBytesAndExpiries() {
            set("empty", "");
            set("=A1, \"quoted\";\r\n", "007\t\n");
            set(bytes(40), bytes(9_000));
            if (bucket.fields.contains("maxPairBytes")) {
                set("large-string", bytes(9_000_000));
            }
            client.call("SET", "expiring", "later", "PXAT", FAR);
            keys.put("expiring", new Value("string", FAR, List.of(BYTES + "later")));
            client.call("SET", "expired", "gone", "PX", "1");
        }

        void writeCollections(String prefix, int size) {
            add("RPUSH", prefix + "list", size, i -> List.of(element(i)));
            add("SADD", prefix + "set", size, i -> List.of(element(i)));
            add("ZADD", prefix + "zset", size, i -> List.of(i + ".5", element(i)));
            add("HSET", prefix + "hash", size, i -> List.of(element(i), "v" + i));
            client.call("PEXPIREAT", prefix + "list", FAR);
            if (level >= REDIS) {
                client.call("HPEXPIREAT", prefix + "hash", FAR, "FIELDS", "1", element(1));
            }
            List<String> elements = each(size, i -> List.of(element(i)));
            keys.put(prefix + "list", new Value("list", FAR, elements));
            keys.put(prefix + "set", new Value("set", Contents.NEVER, elements));
            keys.put(
                    prefix + "zset", new Value("zset", Contents.NEVER, each(size, i -> List.of(element(i), i + ".5"))));
            IntFunction<String> expiry = i -> level >= REDIS && i == 1 ? FAR : Contents.NEVER;
            List<String> fields = each(size, i -> List.of(element(i) + " v" + i + " " + expiry.apply(i)));
            keys.put(prefix + "hash", new Value("hash", Contents.NEVER, fields));
        }

        void writeStreamAndLibrary() {
            if (!bucket.hasScripts()) {
                return;
            }
            client.pipeline(IntStream.rangeClosed(1, MANY)
                    .mapToObj(i -> List.of("XADD", "stream", i + "-0", "job", element(i)))
                    .toList());
            var parts = new ArrayList<>(each(MANY, i -> List.of((i + 1) + "-0 " + List.of("job", element(i + 1)))));
            if (level >= REDIS) {
                client.call("XGROUP", "CREATE", "stream", "mail", "0");
                client.call("XREADGROUP", "GROUP", "mail", "ada", "COUNT", "3", "STREAMS", "stream", ">");
                client.call("XACK", "stream", "mail", "2-0");
                parts.addAll(List.of("mail at 3-0", "1-0 ada 1", "3-0 ada 1"));
            }
            keys.put("stream", new Value("stream", Contents.NEVER, parts));
            client.call("FUNCTION", "LOAD", "REPLACE", LIBRARY);
            keys.put(Contents.LIBRARIES, new Value("libraries", Contents.NEVER, List.of(LIBRARY)));
        }

        void renewLargeValues() {
            for (String key : List.of(bytes(40), "large-string")) {
                keys.computeIfPresent(key, (_, value) -> {
                    client.call("PEXPIREAT", key, FAR);
                    return new Value("string", FAR, value.parts());
                });
            }
        }

        void flush() {
            client.call("FLUSHDB");
            keys.clear();
        }

        void delete(String key) {
            client.call("DEL", key);
            keys.remove(key);
        }

        private void set(String key, String value) {
            client.call("SET", key, value);
            keys.put(key, new Value("string", Contents.NEVER, List.of(BYTES + value)));
        }

        private void add(String command, String key, int size, IntFunction<List<String>> words) {
            for (int from = 0; from < size; from += 100) {
                int first = from;
                List<String> arguments = new ArrayList<>(List.of(key));
                arguments.addAll(each(Math.min(100, size - from), i -> words.apply(first + i)));
                client.call(command, arguments);
            }
        }

        private String contextOf(String key) {
            return http.send("GET", url + key, "")
                    .headers()
                    .firstValue("Kvorum-Context")
                    .orElseThrow();
        }

        private void send(String method, String key, String body, String... headers) {
            HttpResponse<String> answer = http.send(method, url + key, body, headers);
            assertThat(answer.statusCode()).as(answer.body()).isIn(201, 204);
        }
    }

    /** Elements sort like their numbers. */
    private static String element(int number) {
        return "element-%05d-of-some-length".formatted(number);
    }

    private static List<String> each(int count, IntFunction<List<String>> words) {
        return IntStream.range(0, count).mapToObj(words).flatMap(List::stream).toList();
    }

    private static String bytes(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return new String(bytes, ISO_8859_1);
    }
}
