package dev.kvorum.autoscalersim;

import dev.kvorum.operator.autoscale.Activity;
import dev.kvorum.operator.autoscale.NodeLoad;
import dev.kvorum.operator.autoscale.Sample;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Models how a cluster of nodes with one core each responds to traffic, with rates of the order of those in
 * {@code docs/performance.md}. A joining node costs money at once, but serves only when the resize has ended. A leaving
 * node stops serving at once, but costs money until the resize has ended.
 */
final class Cluster {

    /**
     * CPU time of an average request, with nine reads to one write. The model takes two cores to serve 118,000 reads or
     * 23,600 writes a second.
     */
    static final double SECONDS_PER_REQUEST = 0.9 * 2 / 118_000 + 0.1 * 2 / 23_600;

    /** The rate at which a node receives shards, and the time that each move adds, as a node's plans assume them. */
    static final double COPY_BYTES_PER_SECOND = 30e6;

    static final double SECONDS_PER_MOVE = 0.05;
    static final double VOLUME_BYTES = 4e9;

    /** How many times longer moves take on saturated nodes, where they get only their guaranteed share of the CPU. */
    static final double SATURATED_MOVE_SLOWDOWN = 3;

    /** The share of their throughput that clients keep on saturated nodes while shards move. */
    static final double SATURATED_CLIENT_SHARE = 0.5;

    private static final double REST_P99_MS = 2;
    private static final double SATURATED_P99_MS = 27;
    private static final double COPYING_P99_MS = 86;

    /**
     * CPU cores that a node is assumed to spend on background work. It does such work while it copies shards during a
     * resize, and in a compaction that takes three minutes in every forty.
     */
    private static final double BACKGROUND_CORES = 0.3;

    private final Trace trace;
    private final Random random;
    private final double noise;
    private final double[] lastOps = new double[6];
    private final double[] lastHotOps = new double[6];
    private int owners;
    private int ordered;

    /** The number of nodes after the running ring change. It is less than ordered while a node is down. */
    private int next;

    private double startSecondsLeft;
    private double moveSecondsLeft;
    private boolean isDown;
    private int downZoneNodes;
    private double cpuSeconds;

    Cluster(Trace trace) {
        this.trace = trace;
        random = trace.noise();
        noise = random.nextDouble(0.01, 0.05);
        owners = Trace.sizeFor(trace.demand(0));
        ordered = owners;
        next = owners;
    }

    int serving() {
        return Math.min(owners, next) - (isDown ? 1 : 0);
    }

    int paid() {
        return Math.max(owners, next);
    }

    /** As with the operator, the zone of a node that is down keeps its size, and no scale-down begins meanwhile. */
    void order(int tick, int replicas) {
        ordered = replicas;
        if (!isDown) {
            downZoneNodes = replicas / Trace.ROUND;
        }
        int reachable = isDown ? Math.max(next, downZoneNodes + replicas / Trace.ROUND * (Trace.ROUND - 1)) : replicas;
        if (reachable != next) {
            next = reachable;
            startSecondsLeft = next > owners ? trace.startSeconds() : 0;
            moveSecondsLeft = trace.moveSeconds(tick, owners, next);
        }
    }

    /** Simulates one tick (10 s) of traffic, and returns the metrics that the nodes report. */
    Sample advance(int tick) {
        isDown = trace.isDown(tick);
        double even = trace.evenOps(tick);
        double offered = (even + trace.hotOps(tick)) * (1 + noise * random.nextGaussian());
        double served = Math.min(offered, move(offered) * serving() / SECONDS_PER_REQUEST);
        double ops = trace.clientsWait() ? served : offered;
        lastOps[tick % lastOps.length] = ops;
        lastHotOps[tick % lastOps.length] = ops * trace.hotOps(tick) / (even + trace.hotOps(tick));
        double cores = served * SECONDS_PER_REQUEST / running() * (1 + noise * random.nextGaussian());
        boolean background = owners != next || tick % 240 >= 222;
        boolean saturated = served < offered;
        cpuSeconds += Trace.TICK_SECONDS * (saturated ? 1 : Math.min(1, cores + (background ? BACKGROUND_CORES : 0)));
        return sample(tick, report(tick, ops, ops - served));
    }

    /**
     * Advances the resize by one tick, and returns the share of the nodes' capacity that clients keep. Moves begin to
     * yield when clients need the cores that background work takes, and yield fully on saturated nodes.
     */
    private double move(double offered) {
        if (owners == next) {
            return 1;
        }
        double seconds = Math.max(0, Trace.TICK_SECONDS - startSecondsLeft);
        startSecondsLeft -= Trace.TICK_SECONDS - seconds;
        double busy = offered * SECONDS_PER_REQUEST / serving();
        double pressure = seconds == 0 ? 0 : Math.clamp(1 - (1 - busy) / BACKGROUND_CORES, 0, 1);
        moveSecondsLeft -= seconds / (1 + pressure * (SATURATED_MOVE_SLOWDOWN - 1));
        if (moveSecondsLeft <= 0) {
            owners = next;
        }
        return 1 - pressure * (1 - SATURATED_CLIENT_SHARE);
    }

    private int running() {
        return owners - (isDown ? 1 : 0);
    }

    private NodeLoad report(int tick, double ops, double unserved) {
        int nodes = running();
        double minuteOps = Arrays.stream(lastOps).average().orElseThrow() / nodes;
        double hotOps = Arrays.stream(lastHotOps).average().orElseThrow() / nodes;
        double busiest = Math.min(1, SECONDS_PER_REQUEST * (minuteOps - hotOps + hotOps * nodes / Trace.ROUND));
        double p99Ms = REST_P99_MS / (1 - busiest * (1 - REST_P99_MS / SATURATED_P99_MS));
        return new NodeLoad(
                tick * 1000L * Trace.TICK_SECONDS,
                cpuSeconds,
                ops / nodes,
                unserved / nodes,
                minuteOps,
                owners == next ? p99Ms : COPYING_P99_MS,
                0,
                trace.volumes(tick) / owners,
                Map.of(0, hotOps + (minuteOps - hotOps) / Trace.SHARDS));
    }

    private Sample sample(int tick, NodeLoad each) {
        List<String> silent = trace.isSilent(tick) ? List.of("0") : List.of();
        Map<String, NodeLoad> nodes = new TreeMap<>();
        for (int node = silent.size(); node < owners; node++) {
            nodes.put(Integer.toString(node), each);
        }
        int postponed = isDown ? Math.max(0, ordered - next) : 0;
        Activity activity = owners == next && next + postponed == ordered ? Activity.STEADY : Activity.RESIZING;
        return new Sample(
                each.uptimeMs(), ordered, activity, nodes, silent, postponed, isDown ? List.of("0") : List.of());
    }
}
