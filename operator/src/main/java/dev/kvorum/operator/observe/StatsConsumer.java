package dev.kvorum.operator.observe;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.autoscale.Autoscaler;
import dev.kvorum.operator.autoscale.Decision;
import dev.kvorum.operator.autoscale.DiskUse;
import dev.kvorum.operator.autoscale.HomeBalance;
import dev.kvorum.operator.autoscale.NodeLoad;
import dev.kvorum.operator.autoscale.Sample;
import dev.kvorum.operator.history.Histories;
import dev.kvorum.operator.node.NodeAdmin.Door;
import dev.kvorum.operator.node.RingReport;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One use of the stats that {@link LoadPoller} fetches from a cluster's nodes. Each pass leaves a new consumer with
 * what it has observed. What must outlast a pass is in the consumer's {@code memory}.
 */
sealed interface StatsConsumer {

    /** The admin API of each node to ask, by the name under which {@link #accept} gets its answer. */
    Map<String, Door> doors();

    long sampleEveryMs();

    default boolean isPaused() {
        return false;
    }

    /** Takes the stats of the nodes that have answered, and returns whether to trigger a pass. */
    boolean accept(long nowMs, Map<String, JsonNode> stats);

    /**
     * Feeds the autoscaler and the history. The load differs with every sample, so a pass is triggered only when the
     * decided size, its reason or the silent nodes change.
     *
     * @param doors by pod
     * @param claimBytes the size of each volume claim, by pod
     * @param share how full a disk counts for {@code storageUtilization}
     * @param told the autoscaler's decision that the pass has followed and written to the status
     */
    record Load(
            Load.Memory memory,
            Situation situation,
            Map<String, Door> doors,
            Map<String, Long> claimBytes,
            ToDoubleFunction<DiskUse> share,
            Optional<Decision> told)
            implements StatsConsumer {

        static final class Memory {
            private final Autoscaler autoscaler = new Autoscaler();
            private final Histories histories;
            private final String uid;
            volatile Optional<Decision> decision = Optional.empty();

            Memory(Histories histories, String uid) {
                this.histories = histories;
                this.uid = uid;
            }
        }

        @Override
        public long sampleEveryMs() {
            return situation.policy().sampleEveryMs();
        }

        /** Until a pass has acted on the last decision, a sample would show the former size, and could undo it. */
        @Override
        public boolean isPaused() {
            return !situation.isOff() && !told.equals(memory.decision);
        }

        @Override
        public boolean accept(long nowMs, Map<String, JsonNode> stats) {
            Sample sample = sample(nowMs, stats);
            Decision decision = memory.autoscaler.decide(nowMs, sample, situation.policy());
            memory.histories.add(
                    memory.uid,
                    sample,
                    situation.needed(),
                    decision,
                    situation.policy().spec());
            if (situation.isOff()
                    || memory.decision.filter(decision::agreesWith).isPresent()) {
                return false;
            }
            memory.decision = Optional.of(decision);
            return true;
        }

        private Sample sample(long nowMs, Map<String, JsonNode> stats) {
            var loads = new TreeMap<String, NodeLoad>();
            stats.forEach((pod, answer) -> {
                try {
                    loads.put(pod, NodeLoad.of(answer, claimBytes.getOrDefault(pod, 0L), share));
                } catch (IllegalArgumentException incomplete) {
                    // The node counts as silent.
                }
            });
            Situation now = situation;
            List<String> silent =
                    now.needed().stream().filter(pod -> !loads.containsKey(pod)).toList();
            return new Sample(nowMs, now.replicas(), now.activity(), loads, silent, now.postponed(), now.down());
        }
    }

    /**
     * Follows the disks of a cluster with {@code autoGrow}, and triggers a pass when one has changed by a percent.
     *
     * @param memory the disks of the nodes that answered last time; all maps are by pod
     */
    record Disks(AtomicReference<Map<String, DiskUse>> memory, Map<String, Door> doors, Map<String, Long> claimBytes)
            implements StatsConsumer {

        @Override
        public long sampleEveryMs() {
            return 5_000;
        }

        @Override
        public boolean accept(long nowMs, Map<String, JsonNode> stats) {
            var disks = new TreeMap<String, DiskUse>();
            stats.forEach((pod, answer) -> disks.put(pod, DiskUse.of(answer, claimBytes.getOrDefault(pod, 0L))));
            disks.values().removeIf(disk -> disk.volumeBytes() <= 0);
            Map<String, DiskUse> former = memory.getAndSet(disks);
            return disks.entrySet().stream().anyMatch(disk -> differs(disk.getValue(), former.get(disk.getKey())));
        }

        private static boolean differs(DiskUse disk, @Nullable DiskUse former) {
            return former == null
                    || disk.usedPercent() != former.usedPercent()
                    || disk.volumeBytes() != former.volumeBytes();
        }
    }

    /**
     * Follows what each node coordinates as a home, and triggers a pass when the {@link HomeBalance} wants a move.
     *
     * @param doors of the nodes that hold shards, by id
     */
    record Homes(Homes.Memory memory, RingReport ring, Map<String, Door> doors) implements StatsConsumer {

        static final class Memory {
            private final HomeBalance balance = new HomeBalance();
            private final AtomicReference<Optional<HomeBalance.Move>> move = new AtomicReference<>(Optional.empty());

            /** Only one pass gets a move. If that does not carry it out, the next sample decides again. */
            Optional<HomeBalance.Move> takeMove() {
                return move.getAndSet(Optional.empty());
            }
        }

        @Override
        public long sampleEveryMs() {
            return HomeBalance.SAMPLE_EVERY_MS;
        }

        @Override
        public boolean accept(long nowMs, Map<String, JsonNode> stats) {
            boolean isNodeSilent = stats.size() < doors.size();
            Optional<HomeBalance.Move> move =
                    memory.balance.decide(nowMs, ring, isNodeSilent ? Map.of() : counts(stats));
            memory.move.set(move);
            return move.isPresent();
        }

        /** Nodes that are too old to move homes report no counts, and are left out. */
        private static Map<String, HomeBalance.Counts> counts(Map<String, JsonNode> stats) {
            var nodes = new TreeMap<String, HomeBalance.Counts>();
            try {
                stats.forEach((id, answer) -> {
                    var byShard = new TreeMap<Integer, Long>();
                    answer.path("homeRequests")
                            .forEachEntry((shard, count) -> byShard.put(Integer.valueOf(shard), count.asLong()));
                    if (answer.has("homeRequests")) {
                        nodes.put(
                                id,
                                new HomeBalance.Counts(answer.path("uptimeMs").asLong(), byShard));
                    }
                });
                return Collections.unmodifiableMap(nodes);
            } catch (NumberFormatException e) {
                return Map.of();
            }
        }
    }
}
