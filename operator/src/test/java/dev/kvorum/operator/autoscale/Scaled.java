package dev.kvorum.operator.autoscale;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.crds.spec.Autoscaling.Mode;
import dev.kvorum.crds.spec.Autoscaling.ScaleDown;
import dev.kvorum.crds.spec.Autoscaling.ScaleUp;
import dev.kvorum.crds.spec.Autoscaling.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A simulated cluster of three zones that takes the size that its autoscaler decides. All clients are connected to its
 * first node, and its last nodes are the silent ones.
 */
final class Scaled {

    static final Targets OPS = new Targets(1000, null, null, null);

    final List<Integer> sizes = new ArrayList<>();
    Autoscaler autoscaler = new Autoscaler();
    Policy policy;
    int replicas;
    long nowMs = -5_000_000;
    long resizeMs = 30_000;
    int missing;
    int postponed;
    boolean isFirstLate;
    double unserved;
    boolean repairing;
    List<String> down = List.of();
    double hotOps;
    double p99Ms = 1;
    double volumes;
    boolean isFirstFull;
    double backgroundCores;
    private double cpuSeconds;
    private long resizedAtMs = Long.MIN_VALUE;

    Scaled(int replicas, Targets targets, int upSeconds, int downSeconds) {
        this.replicas = replicas;
        this.policy = policy(targets, upSeconds, downSeconds);
    }

    static Policy policy(Targets targets, int upSeconds, int downSeconds) {
        return new Policy(
                new Autoscaling(
                        Mode.AUTO, 2, 31, targets, new ScaleUp(upSeconds), new ScaleDown(downSeconds, 34), false),
                3,
                3,
                256,
                1);
    }

    Decision run(int seconds, double ops) {
        long endMs = nowMs + seconds * 1000L;
        Decision decision = step(ops);
        while (nowMs < endMs) {
            decision = step(ops);
        }
        return decision;
    }

    Decision step(double ops) {
        nowMs += policy.sampleEveryMs();
        cpuSeconds +=
                ((ops - unserved) / 2000 / (replicas - missing) + backgroundCores) * policy.sampleEveryMs() / 1000;
        Decision decision = autoscaler.decide(nowMs, sample(ops), policy);
        if (decision.replicas() != replicas) {
            replicas = decision.replicas();
            sizes.add(replicas);
            resizedAtMs = nowMs + resizeMs;
        }
        return decision;
    }

    void ignoreDecision(int formerReplicas) {
        replicas = formerReplicas;
        resizedAtMs = Long.MIN_VALUE;
    }

    Sample sample(double ops) {
        Map<String, NodeLoad> nodes = new TreeMap<>();
        List<String> silent = new ArrayList<>();
        for (int node = 0; node < replicas - postponed; node++) {
            if (node >= replicas - postponed - missing || (node == 0 && isFirstLate)) {
                silent.add("n" + node);
                continue;
            }
            double own = node == 0 ? ops : 0;
            Map<Integer, Double> shards = node == 0 ? Map.of(7, hotOps) : Map.of();
            double share = node == 0 && isFirstFull ? 1 : volumes / replicas;
            nodes.put(
                    "n" + node,
                    new NodeLoad(nowMs, cpuSeconds, own, node == 0 ? unserved : 0, own, p99Ms, 0, share, shards));
        }
        Activity activity = nowMs <= resizedAtMs ? Activity.RESIZING : Activity.STEADY;
        return new Sample(nowMs, replicas, repairing ? Activity.REPAIRING : activity, nodes, silent, postponed, down);
    }
}
