package dev.kvorum.sim.cost;

import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.sim.world.ChainScript;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One row of the table of costs: a kind of request, which each client sends again as soon as it is answered.
 *
 * @param clients 0 for an idle cluster
 * @param stored the value that each key has beforehand
 * @param commands the pipeline that counts as the request with this number
 */
public record Workload(String kind, Bucket bucket, int clients, String stored, IntFunction<List<Words>> commands) {

    public static final int MAX_CLIENTS = 256;

    private static final int CROWD = 48;
    private static final String COUNTER = "1000000";
    private static final String SMALL = "v".repeat(100);
    private static final String KILOBYTE = "v".repeat(1_000);
    private static final String LONG_TRANSFER = "-- " + "c".repeat(8_000) + "\n" + ChainScript.TRANSFER;

    /** The kinds of buckets, with their names in the table and in the simulated cluster. */
    public enum Bucket {
        QUORUM("quorum", Bootstrap.DEFAULT_BUCKET),
        ONE_SLOT("oneSlot", "redis"),
        CROSS_SLOT("crossSlot", "sharded");

        private final String word;
        final String nameInCluster;

        Bucket(String word, String nameInCluster) {
            this.word = word;
            this.nameInCluster = nameInCluster;
        }
    }

    /** The rows that have this in their name, in the order of the table. */
    public static List<Workload> named(String part) {
        List<Workload> all = new ArrayList<>();
        all.add(new Workload("idle, in a second", Bucket.QUORUM, 0, "", _ -> List.of()));
        for (Bucket bucket : Bucket.values()) {
            all.addAll(onOneKey(bucket));
            if (bucket != Bucket.QUORUM) {
                all.addAll(onSeveralKeys(bucket));
            }
        }
        return all.stream().filter(row -> row.name().contains(part)).toList();
    }

    private static List<Workload> onOneKey(Bucket bucket) {
        int largeKb = bucket == Bucket.QUORUM ? 8 : 32;
        String large = "v".repeat(largeKb * 1_000);
        return List.of(
                lone("GET", bucket, SMALL, at -> Words.of("GET", "k" + at)),
                set(bucket),
                lone("SET 1 KB", bucket, KILOBYTE, at -> Words.of("SET", "k" + at, KILOBYTE)),
                lone("INCR", bucket, COUNTER, at -> Words.of("INCR", "n" + at)),
                lone("EXPIRE " + largeKb + " KB", bucket, large, at -> Words.of("EXPIRE", "large" + at, "86400")));
    }

    private static List<Workload> onSeveralKeys(Bucket bucket) {
        Workload transfer = lone("transfer", bucket, COUNTER, at -> transfer(ChainScript.TRANSFER, at, "m" + at));
        return List.of(
                lone("MGET of 10", bucket, SMALL, Workload::mget),
                new Workload("10 SETs piped", bucket, 1, SMALL, Workload::sets),
                transfer,
                lone("script of 8 KB", bucket, COUNTER, at -> transfer(LONG_TRANSFER, at, "m" + at)),
                transfer.withClients(CROWD),
                lone("to one key", bucket, COUNTER, at -> transfer(ChainScript.TRANSFER, at, "total"))
                        .withClients(CROWD));
    }

    static Workload set(Bucket bucket) {
        return lone("SET", bucket, SMALL, at -> Words.of("SET", "k" + at, SMALL));
    }

    private static Workload lone(String kind, Bucket bucket, String stored, IntFunction<Words> command) {
        return new Workload(kind, bucket, 1, stored, at -> List.of(command.apply(at)));
    }

    private static Words transfer(String script, int from, String to) {
        return Words.of("EVAL", script, "2", "n" + from, to);
    }

    private static Words mget(int at) {
        return Words.of(Stream.concat(Stream.of("MGET"), tenKeys(at)).toArray(String[]::new));
    }

    private static List<Words> sets(int at) {
        return tenKeys(at).map(key -> Words.of("SET", key, SMALL)).toList();
    }

    private static Stream<String> tenKeys(int at) {
        return IntStream.range(10 * at, 10 * at + 10).mapToObj(number -> "k" + number);
    }

    public Workload withClients(int count) {
        return clients == 0 ? this : new Workload(kind, bucket, count, stored, commands);
    }

    public String name() {
        return clients == 0 ? kind : kind + ", " + bucket.word + (clients == 1 ? "" : ", " + clients + " clients");
    }
}
