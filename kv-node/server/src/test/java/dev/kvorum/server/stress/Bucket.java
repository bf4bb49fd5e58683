package dev.kvorum.server.stress;

import dev.kvorum.core.redis.Elements;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.BucketTraits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The buckets under stress. Their values are about as large as one request may read. */
enum Bucket {
    QUORUM(BucketSettings.named("default"), 1_000),
    LEADER(BucketSettings.led("led"), 40_000);

    /** A collection, named after its group of commands. In {@code each}, m is an element and n its number. */
    record Filling(String key, String count, String add, List<String> each) {}

    static final List<Filling> COLLECTIONS = List.of(
            new Filling("hash", "HLEN", "HSET", List.of("m", "1")),
            new Filling("set", "SCARD", "SADD", List.of("m")),
            new Filling("list", "LLEN", "RPUSH", List.of("m")),
            new Filling("sorted_set", "ZCARD", "ZADD", List.of("n", "m")),
            new Filling("stream", "XLEN", "XADD", List.of("f", "m")));

    @SuppressWarnings("ImmutableEnumChecker") // a record of values
    final BucketSettings settings;

    final int elements;

    Bucket(BucketSettings plain, int elements) {
        int maxPairBytes = plain.isLed() ? BucketTraits.MAX_LEADER_PAIR_BYTES : BucketTraits.MAX_PAIR_BYTES;
        this.settings = plain.with(new BucketTraits(plain.isLed(), false, maxPairBytes, true));
        this.elements = elements;
    }

    /** Writes the values that are missing, or that have lost a quarter of their elements. */
    void fill(String host) throws IOException {
        try (Client client = Client.of(host, this)) {
            if (client.require(List.of("EXISTS", "filled")).equals(":0")) {
                String strings = IntStream.range(0, Template.STRINGS)
                        .mapToObj(n -> "SET s" + n + " $big ; SET t" + n + " $medium ; ")
                        .collect(Collectors.joining());
                var all = new Template("", strings + "FUNCTION LOAD REPLACE $library ; SET filled 1", "");
                for (List<String> command : all.draw(this, new SplittableRandom(0))) {
                    client.require(command);
                }
            }
            for (Filling collection : COLLECTIONS) {
                fill(client, collection);
            }
        }
    }

    private void fill(Client client, Filling collection) throws IOException {
        boolean isStream = collection.add.equals("XADD");
        // A sorted set stores each element twice, and a quorum bucket bounds what is stored.
        int size = collection.add.equals("ZADD") && !settings.isLed() ? elements / 2 : elements;
        int portion = isStream ? 250 : Math.min(size, 2_000);
        int count = Integer.parseInt(
                client.require(List.of(collection.count, collection.key)).substring(1));
        if (count * (isStream ? portion : 1) >= size / 4 * 3) {
            return;
        }
        client.require(List.of("DEL", collection.key));
        // In any other order, each write would change too many pages.
        List<String> sorted = IntStream.range(0, size)
                .mapToObj(number -> Elements.name(Template.element(number).getBytes(StandardCharsets.UTF_8)))
                .sorted(Arrays::compareUnsigned)
                .map(name -> new String(Elements.member(name), StandardCharsets.UTF_8))
                .toList();
        for (int from = 0; from < size; from += portion) {
            List<String> words = new ArrayList<>(List.of(collection.add, collection.key));
            if (isStream) {
                words.add("*");
            }
            for (int number = from; number < from + portion; number++) {
                Map<String, String> values = Map.of("m", sorted.get(number), "n", Integer.toString(number));
                collection.each.forEach(word -> words.add(values.getOrDefault(word, word)));
            }
            client.require(words);
        }
    }
}
