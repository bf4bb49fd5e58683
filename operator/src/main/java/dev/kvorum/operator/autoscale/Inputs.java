package dev.kvorum.operator.autoscale;

import java.util.Locale;

/**
 * The figures behind a decision, as of the last sample to which all nodes answered.
 *
 * @param ops requests per second to the whole cluster
 * @param cpuPercent client work of the average node, of {@code requests.cpu}
 * @param storagePercent live data of the average node, of its volume
 * @param hotShard the busiest shard if it is hot, else -1
 * @param neededNodes how many nodes would be exactly at their target in {@code leadSeconds}
 * @param peakNodes the same for the peak of the look-back
 * @param leadSeconds how long it takes until new nodes carry their share
 */
public record Inputs(
        double ops,
        double cpuPercent,
        double storagePercent,
        double p99Ms,
        long queueBytes,
        int hotShard,
        double neededNodes,
        double peakNodes,
        long leadSeconds) {

    String inWords() {
        return String.format(
                Locale.ROOT,
                "%.0f ops/s, CPU %.0f%%, disk %.0f%%, p99 %.0f ms, queues %d KiB%s;"
                        + " load for %.1f nodes in %d s, peak %.1f",
                ops,
                cpuPercent,
                storagePercent,
                p99Ms,
                queueBytes / 1024,
                hotShard < 0 ? "" : ", hot shard " + hotShard,
                neededNodes,
                leadSeconds,
                peakNodes);
    }
}
