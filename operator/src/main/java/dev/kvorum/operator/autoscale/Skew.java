package dev.kvorum.operator.autoscale;

import java.util.Map;
import java.util.TreeMap;

/**
 * Detects a hot shard, whose load more nodes cannot spread. A shard is hot if it gets more than half of an average
 * node's requests, and more than twice those of an average shard. Nodes are not compared with each other, because their
 * request counts only show where clients have connected.
 *
 * @param hotShard the busiest shard if it is hot, else -1
 * @param divisible the fraction of the requests that goes to other shards, from 0 to 1
 */
record Skew(int hotShard, double divisible) {

    static final Skew NONE = new Skew(-1, 1);

    static Skew of(Sample sample, int shards) {
        Map<Integer, Double> byShard = new TreeMap<>();
        for (NodeLoad node : sample.nodes().values()) {
            node.shardOps().forEach((shard, ops) -> byShard.merge(shard, ops, Double::sum));
        }
        double ops = sample.sum(NodeLoad::ops);
        double minuteOps = sample.sum(NodeLoad::minuteOps);
        double hotOps = minuteOps * Math.max(0.5 / sample.replicas(), 2.0 / shards);
        // Rates per shard are one-minute averages, so they lag behind the ten-second total in ops. Requests that they
        // do not show yet are attributed to the hot shard, so that the autoscaler adds no nodes for them.
        return byShard.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .filter(top -> ops > 0 && top.getValue() > hotOps)
                .map(top -> new Skew(top.getKey(), Math.clamp((minuteOps - top.getValue()) / ops, 0, 1)))
                .orElse(NONE);
    }

    boolean isHot() {
        return hotShard >= 0;
    }
}
