package dev.kvorum.benchmarks.copy;

import dev.kvorum.benchmarks.dataset.Filling;
import dev.kvorum.benchmarks.dataset.Placement;
import dev.kvorum.benchmarks.load.Requests;
import dev.kvorum.benchmarks.servers.KvorumAdmin;
import dev.kvorum.benchmarks.servers.KvorumCluster;
import dev.kvorum.testkit.Pause;
import dev.kvorum.testkit.Sweep;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Reads keys back after a copy, and counts those that do not hold what the {@link Ledger} expects. */
record Audit(KvorumCluster cluster, Ledger ledger) {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MAX_REREADS = 15;

    /** Reads the acknowledged writes from a quorum. This is for a copy that has not ended. */
    long lostByQuorum() {
        return wrong(ledger.acknowledgedKeys(), replicas -> List.of(0)).size();
    }

    /**
     * Reads every key from each of its new replicas alone, or from its home if it has none. A write is acknowledged
     * before its third replica has it, so those of the clients may arrive late. The filled data may not.
     */
    long lostOn(List<Integer> targets) {
        readFromOneReplica();
        UnaryOperator<List<Integer>> readers = replicas -> readers(replicas, targets);
        long lookUpsBefore = lookUps(targets);
        Set<Integer> late = wrong(ledger.allKeys(), readers);
        int wrongAtFirst = late.size();
        late.removeIf(key -> !ledger.isAcknowledged(key));
        int lostOfFill = wrongAtFirst - late.size();
        for (int round = 0; round < MAX_REREADS && !late.isEmpty(); round++) {
            Pause.of(PAUSE);
            late = wrong(late.stream().mapToInt(key -> key), readers);
        }
        System.out.println("  read " + ledger.allKeys().count() + " keys back, " + wrongAtFirst
                + " wrong at first; the new nodes made " + (lookUps(targets) - lookUpsBefore)
                + " look-ups for that, and have " + repaired(targets) + " keys from anti-entropy");
        return (long) lostOfFill + late.size();
    }

    private long lookUps(List<Integer> nodes) {
        KvorumAdmin admin = cluster.admin();
        return nodes.stream()
                .mapToLong(node -> admin.reading(node, "storage_object_cache_hits_total")
                        + admin.reading(node, "storage_object_cache_misses_total"))
                .sum();
    }

    private long repaired(List<Integer> nodes) {
        return nodes.stream()
                .mapToLong(node -> cluster.admin().get(node, "repair").getLong("repairedKeys"))
                .sum();
    }

    static List<Integer> readers(List<Integer> replicas, List<Integer> targets) {
        List<Integer> fresh = replicas.stream().filter(targets::contains).toList();
        return fresh.isEmpty() ? replicas.subList(0, 1) : fresh;
    }

    /** A node answers such a read from its own replica, and no read repair hides what it lacks. */
    private void readFromOneReplica() {
        KvorumAdmin admin = cluster.admin();
        long index = admin.send(0, "PUT", "buckets/default", KvorumAdmin.bucket("one"))
                .getLong("index");
        for (int node = 0; node < cluster.pids().size(); node++) {
            do {
                Pause.of(PAUSE.dividedBy(10));
            } while (admin.get(node, "ring").getLong("applied") < index);
        }
    }

    private Set<Integer> wrong(IntStream keys, UnaryOperator<List<Integer>> readers) {
        Set<Integer> wrong = ConcurrentHashMap.newKeySet();
        Sweep sweep = new Sweep("reading back", Requests::getWords, (key, value) -> {
            if (!ledger.allows(key, value)) {
                wrong.add(key);
            }
        });
        Filling.run(
                sweep,
                cluster.addresses(),
                0,
                Placement.of(cluster.admin().get(0, "ring")).divide(keys, readers));
        return wrong;
    }
}
