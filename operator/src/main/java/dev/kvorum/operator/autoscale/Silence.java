package dev.kvorum.operator.autoscale;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells nodes that have missed a sample from those that are silent. A saturated node often answers too late, and may
 * have most of the clients. So its last answer counts for as long as it is fresh.
 */
final class Silence {

    private record Answer(long atMs, NodeLoad load) {}

    private final Map<String, Answer> answers = new TreeMap<>();
    private List<String> nodes = List.of();
    private long silentAtMs = Long.MIN_VALUE;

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
        if (!nodes.isEmpty()) {
            silentAtMs = sample.atMs();
        }
        return new Sample(sample.atMs(), sample.replicas(), sample.activity(), loads, nodes, sample.postponed());
    }

    /** The nodes that hold shards and have no fresh answer. */
    List<String> nodes() {
        return nodes;
    }

    /** Whether no node has been silent for some time. One that keeps failing answers for a while after each start. */
    boolean isOver(long nowMs, Policy policy) {
        return silentAtMs < nowMs - policy.longestGapMs();
    }
}
