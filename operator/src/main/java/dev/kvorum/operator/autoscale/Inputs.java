package dev.kvorum.operator.autoscale;

import java.util.Locale;

/**
 * The load figures behind a decision of the autoscaler, as of the last sample to which most nodes answered.
 *
 * @param ops requests per second to all nodes that answered
 * @param cpuPercent CPU that the average node spends on clients, as a percentage of {@code requests.cpu}
 * @param storagePercent live data of the average node, as a percentage of its volume
 * @param hotShard the shard that gets far more requests than the others; -1 if there is none
 * @param neededNodes how many nodes would carry the load expected in {@code leadSeconds} exactly at their target
 * @param peakNodes the same for the peak load of the last {@code scaleDown.stabilizationSeconds}
 * @param leadSeconds how long it takes until added nodes have taken over their shards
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
                        + " the load will need %.1f nodes in %d s, its recent peak needed %.1f",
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
