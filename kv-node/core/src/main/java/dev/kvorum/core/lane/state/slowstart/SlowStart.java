package dev.kvorum.core.lane.state.slowstart;

import dev.kvorum.core.lane.Pace;
import dev.kvorum.core.lane.ReplicationConfig.SlowStartLimits;
import dev.kvorum.core.ring.NodeId;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Lets a lane of a new process take on work gradually, while its code is compiled and its caches fill. Only work warms
 * a process, so progress is counted in busy windows of time, and a lane that is not busy holds nothing back. A
 * window in which the lane lags counts for less, so it gets work as fast as it keeps up, but within a bounded time.
 *
 * <p>After a restart the lane takes the homes and reads of its shards an eighth at a time, and tells its peers so by
 * its {@link Pace}. It does that only if a peer is warm. When all nodes start together, nobody could serve better.
 *
 * <p>A shard that moves here cannot be left to its former home, which is usually the move's source, and a third replica
 * would mean one more change of the home. So the lane paces the moves themselves, by {@link #admitsArrival}.
 */
public final class SlowStart {

    /** After ten seconds without a busy window, a lane no longer gives new processes a reason to start slowly. */
    private static final int IDLE_WINDOWS = 50;

    private enum State {
        NOT_BEGUN,
        /** The process primes its code, and the lane takes nothing yet. */
        WAITING,
        RUNNING,
        OVER
    }

    private final SlowStartLimits limits;
    private final int windowsToWarm;

    /** The progress that makes a step. Both kinds of window add a whole part of it. */
    private final int fullStep;

    private BooleanSupplier isPriming = () -> false;
    private State state = State.NOT_BEGUN;
    private long windowEndMs = Long.MIN_VALUE;
    private int requests;
    private boolean isBusy;
    private boolean isSteady = true;
    private int busyWindows;
    private int step = 1;
    private int stepProgress;
    private int arrivalProgress;
    private int idleWindows;
    private int ticks;
    private boolean hadWarmPeer;
    private int busyArrivals;

    public SlowStart(SlowStartLimits limits) {
        this.limits = limits;
        this.windowsToWarm = Pace.STEPS * limits.windowsPerStep();
        this.fullStep = limits.windowsPerStep() * limits.maxWindowsPerStep();
    }

    public void waitWhile(BooleanSupplier primes) {
        isPriming = primes;
    }

    public void onTick() {
        ticks++;
    }

    public void onClientWork() {
        requests++;
    }

    /** Called before each input. The slow start stands still while the lane's present pace is not steady. */
    public void step(long nowMs, Pace present) {
        if (nowMs < windowEndMs) {
            return;
        }
        windowEndMs = nowMs + SlowStartLimits.WINDOW_MS;
        isBusy = requests >= limits.busyRequests();
        isSteady = present.isSteady();
        boolean lags = hadWarmPeer && ticks < limits.minTicks();
        int progress = fullStep / (lags ? limits.maxWindowsPerStep() : limits.windowsPerStep());
        requests = 0;
        ticks = 0;
        idleWindows = isBusy ? 0 : Math.min(idleWindows + 1, IDLE_WINDOWS);
        if (isBusy && !isWarm()) {
            busyWindows++;
        }
        if (isBusy && state != State.WAITING) {
            arrivalProgress = Math.min(arrivalProgress + progress, Pace.STEPS * fullStep);
        }
        if (state == State.RUNNING && isSteady) {
            advance(isBusy || lags ? progress : fullStep);
        }
    }

    private void advance(int progress) {
        stepProgress += progress;
        if (stepProgress >= fullStep) {
            stepProgress -= fullStep;
            if (++step == Pace.STEPS) {
                state = State.OVER;
            }
        }
    }

    /** The pace of a lane that is steady. The live peers after the priming decide whether there is a slow start. */
    public Pace pace(Map<NodeId, Pace> peers) {
        if (state == State.NOT_BEGUN && !peers.isEmpty()) {
            state = State.WAITING;
        }
        if (state == State.WAITING && !isPriming.getAsBoolean()) {
            hadWarmPeer = peers.containsValue(Pace.WARM);
            state = hadWarmPeer ? State.RUNNING : State.OVER;
        }
        return switch (state) {
            case NOT_BEGUN, WAITING -> Pace.WARMING_UP;
            case RUNNING -> Pace.ofStep(step);
            case OVER -> isWarm() && idleWindows < IDLE_WINDOWS ? Pace.WARM : Pace.STEADY;
        };
    }

    /** Begins another slow start, when the node returns after it has stepped back. */
    public void restart() {
        state = State.RUNNING;
        hadWarmPeer = true;
        step = 1;
        stepProgress = 0;
    }

    /** Rules out a slow start, or ends it. */
    public void skip() {
        state = State.OVER;
    }

    /**
     * Ends the slow start when a steady peer has failed. The shards that it kept for this node would otherwise change
     * their home twice.
     */
    public void onPeersChanged(Map<NodeId, Pace> former, Map<NodeId, Pace> peers) {
        if (state != State.RUNNING) {
            return;
        }
        former.forEach((peer, pace) -> {
            if (pace.isSteady() && !peers.getOrDefault(peer, Pace.WARMING_UP).isSteady()) {
                state = State.OVER;
            }
        });
    }

    public boolean isRunning() {
        return state == State.WAITING || state == State.RUNNING;
    }

    /**
     * Whether a shard that has been copied here may go on to serve; if so, it is counted. A cold and busy lane admits
     * its share evenly over the time that it needs to get warm. A running slow start admits only shards that it takes,
     * so that their home comes here directly. A lane that stalls takes none, and must not hold up the ring change.
     *
     * @param share how many shards the lane would hold in an even ring
     */
    public boolean admitsArrival(int shard, int share) {
        if (state == State.WAITING && isPriming.getAsBoolean()) {
            return false;
        }
        if (state == State.RUNNING && isSteady && !Pace.ofStep(step).takes(shard)) {
            return false;
        }
        if (!isBusy || arrivalProgress == Pace.STEPS * fullStep) {
            return true;
        }
        boolean admits = busyArrivals <= share * arrivalProgress / (Pace.STEPS * fullStep);
        busyArrivals += admits ? 1 : 0;
        return admits;
    }

    private boolean isWarm() {
        return busyWindows == windowsToWarm;
    }
}
