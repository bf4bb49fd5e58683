package dev.kvorum.autoscalersim;

import dev.kvorum.crds.spec.Autoscaling;
import dev.kvorum.crds.spec.Autoscaling.Mode;
import dev.kvorum.crds.spec.Autoscaling.ScaleDown;
import dev.kvorum.crds.spec.Autoscaling.ScaleUp;
import dev.kvorum.crds.spec.Autoscaling.Targets;
import dev.kvorum.operator.autoscale.Policy;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;

/**
 * The input of one simulation: the traffic, the amount of data, failures and gaps in metrics over time, without
 * measurement noise. The traffic pattern and the seed determine all of these.
 */
final class Trace {

    static final int TICK_SECONDS = 10;
    static final int TICKS_PER_HOUR = 3600 / TICK_SECONDS;
    static final int ROUND = 3;
    static final int SHARDS = 256;
    static final int MIN = 3;
    static final int MAX = 21;
    static final int CPU_PERCENT = 65;
    static final int STORAGE_PERCENT = 70;

    /** Requests per second at which a node reaches its target CPU utilization. */
    static final int OPS_PER_NODE = (int) (CPU_PERCENT / 100.0 / Cluster.SECONDS_PER_REQUEST);

    private final Kind kind;
    private final long seed;
    private final DoubleUnaryOperator load;
    private final double firstVolumes;
    private final double addedVolumes;
    private final int startSeconds;
    private final int gapTicks;
    private final long noiseSeed;
    private final int downFromTick;
    private final int downTicks;

    Trace(Kind kind, long seed) {
        this.kind = kind;
        this.seed = seed;
        // Scramble the seed, because Random gives nearly equal first numbers for neighbouring seeds.
        Random random = new Random(new Random(seed * 31 + kind.name().hashCode()).nextLong());
        load = kind.load(random);
        firstVolumes = random.nextDouble(0.3, 1.5);
        addedVolumes = kind == Kind.DISK ? random.nextDouble(4, 10) : 0;
        startSeconds = random.nextInt(30, 180);
        gapTicks = kind == Kind.MISSING ? random.nextInt(1, 60) : 0;
        noiseSeed = random.nextLong();
        downFromTick = random.nextInt(TICKS_PER_HOUR, 2 * TICKS_PER_HOUR);
        downTicks = kind == Kind.FAILURE ? random.nextInt(TICKS_PER_HOUR / 2, 10 * TICKS_PER_HOUR) : 0;
    }

    Kind kind() {
        return kind;
    }

    String name() {
        return kind.word() + "-" + seed;
    }

    int ticks() {
        return kind.hours() * TICKS_PER_HOUR;
    }

    Random noise() {
        return new Random(noiseSeed);
    }

    /**
     * Whether the scalers aim at a CPU utilization, as they do for even seeds. For odd seeds they aim at the equivalent
     * number of requests per node.
     */
    boolean targetsCpu() {
        return seed % 2 == 0;
    }

    /**
     * Whether the clients of saturated nodes wait for their answers, which hides the true demand. In the other half of
     * the traces they keep sending, and the nodes refuse the excess.
     */
    boolean clientsWait() {
        return seed % 4 < 2;
    }

    Policy policy() {
        Targets targets = targetsCpu()
                ? new Targets(null, CPU_PERCENT, STORAGE_PERCENT, 20)
                : new Targets(OPS_PER_NODE, null, STORAGE_PERCENT, 20);
        Autoscaling spec =
                new Autoscaling(Mode.AUTO, MIN, MAX, targets, new ScaleUp(60), new ScaleDown(3600, 34), false);
        return new Policy(spec, ROUND, MIN, SHARDS, 1);
    }

    double evenOps(int tick) {
        return OPS_PER_NODE * load.applyAsDouble((double) tick / TICKS_PER_HOUR);
    }

    double hotOps(int tick) {
        return kind == Kind.HOT_SHARD && tick >= 3 * TICKS_PER_HOUR && tick < 8 * TICKS_PER_HOUR ? 2 * OPS_PER_NODE : 0;
    }

    /** The size of all stored data at this time step, replicas included, as a multiple of one node's disk capacity. */
    double volumes(int tick) {
        return firstVolumes + addedVolumes * tick / ticks();
    }

    /** Whether one node is down at this time step. It fails while the load rises, for up to ten hours. */
    boolean isDown(int tick) {
        return tick >= downFromTick && tick < downFromTick + downTicks;
    }

    /**
     * Whether the metrics of one node are missing at this time step. In traces with gaps it goes on serving, but misses
     * one sample every quarter of an hour, and is silent for up to ten minutes every three hours.
     */
    boolean isSilent(int tick) {
        return isDown(tick)
                || (gapTicks > 0 && (tick % 91 == 90 || (tick + TICKS_PER_HOUR) % (3 * TICKS_PER_HOUR) < gapTicks));
    }

    /**
     * How many nodes the traffic or the data need at this time step, if each node runs at its target utilization. The
     * traffic of a hot shard does not count, because more nodes cannot share it.
     */
    double demand(int tick) {
        return Math.max(evenOps(tick) / OPS_PER_NODE, 100 * volumes(tick) / STORAGE_PERCENT);
    }

    /** How long new pods take to start. */
    int startSeconds() {
        return startSeconds;
    }

    /** How many time steps a resize from one number of nodes to another takes if they have CPU time to spare. */
    int resizeTicks(int tick, int from, int to) {
        return (int) Math.ceil(((to > from ? startSeconds : 0) + moveSeconds(tick, from, to)) / TICK_SECONDS);
    }

    /** How long the nodes that receive shards take at full speed to copy them, and to pass the moves' barriers. */
    double moveSeconds(int tick, int from, int to) {
        double share = to > from ? 1.0 / to : 1.0 / to - 1.0 / from;
        double copySeconds = share * volumes(tick) * Cluster.VOLUME_BYTES / Cluster.COPY_BYTES_PER_SECOND;
        return copySeconds + share * ROUND * SHARDS * Cluster.SECONDS_PER_MOVE;
    }

    /**
     * The smallest cluster size with at least this many nodes and equally many in each zone, clamped to the minimum and
     * maximum size.
     */
    static int sizeFor(double nodes) {
        return Math.clamp((long) Math.ceil(nodes / ROUND) * ROUND, MIN, MAX);
    }
}
