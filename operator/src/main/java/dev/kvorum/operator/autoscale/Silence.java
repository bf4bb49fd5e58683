package dev.kvorum.operator.autoscale;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells nodes that have missed a sample from those that are silent. A saturated node often answers too late, and may
 * have most of the clients. So its last answer counts for as long as it is fresh, except during a repair.
 */
final class Silence {

    private record Answer(long atMs, NodeLoad load) {}

    private final Map<String, Answer> answers = new TreeMap<>();
    private List<String> nodes = List.of();
    private long failedAtMs = Long.MIN_VALUE;

    /** Takes the next sample, and returns it with the last answers of the nodes that have only just missed it. */
    Sample fill(Sample sample, Policy policy) {
        answers.keySet().retainAll(sample.silent());
        answers.values().removeIf(answer -> sample.atMs() - answer.atMs() > policy.freshMs());
        sample.nodes().forEach((name, load) -> answers.put(name, new Answer(sample.atMs(), load)));
        Map<String, NodeLoad> loads = new TreeMap<>();
        answers.forEach((name, answer) -> loads.put(name, answer.load()));
        nodes = sample.silent().stream()
                .filter(name -> !loads.containsKey(name))
                .toList();
        if (!nodes.isEmpty() || sample.hasNodeDown()) {
            failedAtMs = sample.atMs();
        }
        if (sample.activity() == Activity.REPAIRING) {
            // The clients of a node that restarts already count on the other nodes.
            return sample;
        }
        // A node whose last answer still counts must not count as idle too.
        List<String> down = sample.isMostlyDown()
                ? sample.down()
                : sample.down().stream().filter(sample.nodes()::containsKey).toList();
        return new Sample(sample.atMs(), sample.replicas(), sample.activity(), loads, nodes, sample.postponed(), down);
    }

    /** The nodes that hold shards and have no fresh answer. */
    List<String> nodes() {
        return nodes;
    }

    /** Whether no node was silent or down lately. One that keeps failing answers for a while after each start. */
    boolean isOver(long nowMs, Policy policy) {
        return failedAtMs < nowMs - policy.longestGapMs();
    }
}
