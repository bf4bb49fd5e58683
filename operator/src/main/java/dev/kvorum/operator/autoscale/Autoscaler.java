package dev.kvorum.operator.autoscale;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the number of nodes of one cluster from samples of its load. The same samples and times always give the same
 * decisions.
 *
 * <p>It does not assume that a decision is carried out, but reads the cluster's size from later samples. So it works
 * alike whether it sets the size or only recommends one. A new instance removes no node until it has watched the load
 * for {@code scaleDown.stabilizationSeconds}. While nodes are silent it judges by the others, and only grows. Not safe
 * for use by several threads.
 */
public final class Autoscaler {

    /** Nodes are added when the forecast load per node exceeds this fraction of a target in the spec. */
    private static final double GROW_AT = 0.95;

    /**
     * A new cluster size is chosen so that the load per node is at most this fraction of its target. This is below the
     * threshold for growing, so noise does not cause another resize at once.
     */
    private static final double FILL_TO = 0.9;

    /**
     * High latency adds nodes only if the load per node exceeds this fraction of its target. Below that, load is
     * unlikely to be the cause.
     */
    private static final double BUSY = 0.5;

    private record Choice(int replicas, Cause cause) {}

    private final LoadWindow window = new LoadWindow();
    private final Demand ops = window.demand(Signal.OPS);
    private final Resizes resizes = new Resizes();
    private final Relief relief = new Relief();
    private Choice last = new Choice(0, Cause.SAMPLES_MISSING);
    private int replicas;
    private long sampledAtMs = Long.MIN_VALUE;
    private long slowAtMs = Long.MIN_VALUE;

    /**
     * Records a sample of the load and decides the cluster's size. Call it every {@link Policy#sampleEveryMs}, even if
     * no node answered. The load figures of a sample are ignored unless it is newer than the previous one.
     *
     * @param nowMs the present time, on the same clock as the times of the samples
     */
    public Decision decide(long nowMs, Sample sample, Policy policy) {
        follow(sample);
        boolean usedSample = false;
        if (sample.atMs() > sampledAtMs) {
            sampledAtMs = sample.atMs();
            usedSample = window.add(sample, policy, resizes.leadMs());
            learn(nowMs, policy);
        }
        last = choose(nowMs, sample, policy);
        List<String> silent = sample.activity() == Activity.REPAIRING ? List.of() : window.silent();
        return new Decision(
                last.replicas(),
                last.cause(),
                window.inputs(policy, resizes.leadMs()),
                silent,
                window.silent().size(),
                usedSample);
    }

    private void follow(Sample sample) {
        if (sample.replicas() > replicas) {
            relief.onGrowth(last.cause(), ops.level(), replicas);
        } else if (sample.replicas() < replicas) {
            relief.onCpuRelieved();
        }
        replicas = sample.replicas();
        resizes.add(sample);
    }

    private void learn(long nowMs, Policy policy) {
        if (hasSilentNodes()) {
            resizes.onSilence();
        }
        if (isSlowUnderLoad(policy)) {
            slowAtMs = nowMs;
        } else if (window.staysFast(policy)) {
            relief.onFastAnswers(FILL_TO * ops.level() / replicas);
        }
        boolean cpuFits = policy.nodesFor(Signal.CPU, window.demand(Signal.CPU).peak()) <= GROW_AT * replicas;
        if (cpuFits && resizes.sameSizeForMs(nowMs) > 2 * ClientCpu.COST_SPAN_MS) {
            relief.onCpuRelieved();
        }
    }

    private Choice choose(long nowMs, Sample sample, Policy policy) {
        Activity activity = sample.activity();
        boolean fresh = window.isFresh(nowMs, policy);
        int formerSize = Math.min(resizes.shrinksFrom(), policy.max());
        if (activity == Activity.RESIZING && hasSilentNodes() && formerSize > replicas) {
            // The other zones would go on emptying their leaving nodes, which the cluster may now need.
            return new Choice(formerSize, Cause.NODE_SILENT);
        }
        if (activity != Activity.STEADY) {
            // A resize that waits for a silent node may not end for hours, so it can be raised more than once.
            // An order that is held up shows as the former size, and must be repeated or it would be withdrawn.
            boolean mayRaise = fresh && (hasSilentNodes() || !resizes.isRedirected() || last.replicas() > replicas);
            return forDemand(policy)
                    .filter(choice -> mayRaise && choice.replicas() > replicas)
                    .orElse(hold(activity == Activity.REPAIRING ? Cause.REPAIRING : Cause.RESIZING));
        }
        if (!fresh) {
            return holdForSilenceOr(Cause.SAMPLES_MISSING);
        }
        Choice choice = chooseAtRest(nowMs, policy);
        return choice.replicas() >= replicas || window.isComplete(nowMs, policy)
                ? choice
                : holdForSilenceOr(sample.hasNodeDown() ? Cause.NODE_DOWN : Cause.SAMPLES_MISSING);
    }

    private Choice chooseAtRest(long nowMs, Policy policy) {
        if (replicas < policy.min() || replicas > policy.max()) {
            return new Choice(Math.clamp(replicas, policy.min(), policy.max()), Cause.OUTSIDE_LIMITS);
        }
        if (!policy.hasTarget()) {
            return hold(Cause.NO_TARGET);
        }
        return forDemand(policy)
                .or(() -> forHotShard(policy))
                .or(() -> forLatency(policy))
                .or(() -> forLowLoad(nowMs, policy))
                .orElse(holdForSilenceOr(Cause.STEADY));
    }

    private Optional<Choice> forDemand(Policy policy) {
        // Hysteresis: if the last decision asked for more nodes, a lower load is enough to keep asking for them.
        // Otherwise noise around a single threshold would keep changing the decision and the status.
        boolean wanting = last.replicas() > replicas || last.cause() == Cause.AT_MAXIMUM;
        double limit = (wanting ? FILL_TO : GROW_AT) * replicas;
        return Stream.of(Signal.values())
                .filter(signal -> signal != Signal.STORAGE || !policy.volumesGrow())
                .filter(signal -> policy.nodesFor(signal, window.demand(signal).lastingForecast(policy)) > limit)
                .map(signal -> growFor(signal, policy))
                .max(Comparator.comparingInt(Choice::replicas));
    }

    private Choice growFor(Signal signal, Policy policy) {
        if (signal == Signal.CPU && !relief.mayGrowForCpu(ops.level())) {
            return hold(Cause.NO_RELIEF);
        }
        double nodes = policy.nodesFor(signal, window.demand(signal).forecast());
        // Keep the size that was last recommended while the forecast is still close to it. Otherwise noise would flip
        // the recommendation between two neighbouring sizes.
        boolean stands = last.replicas() > replicas
                && nodes <= GROW_AT * last.replicas()
                && nodes / FILL_TO > GROW_AT * (last.replicas() - policy.round());
        return growTo(stands ? last.replicas() : nodes / FILL_TO, signal.cause(), policy);
    }

    private Optional<Choice> forHotShard(Policy policy) {
        double busyNodes = window.busyNodes(Demand::latest, policy);
        double hotNodes = busyNodes * (1 - window.skew().divisible());
        boolean hurts = hotNodes > 1 || busyNodes > GROW_AT * replicas || isSlowUnderLoad(policy);
        return window.skew().isHot() && hurts ? Optional.of(hold(Cause.HOT_SHARD)) : Optional.empty();
    }

    private Optional<Choice> forLatency(Policy policy) {
        if (!isSlowUnderLoad(policy)) {
            return Optional.empty();
        }
        return Optional.of(
                relief.mayGrowForLatency(ops.level() / replicas)
                        ? growTo(replicas + 1, Cause.LATENCY_HIGH, policy)
                        : hold(Cause.NO_RELIEF));
    }

    private Optional<Choice> forLowLoad(long nowMs, Policy policy) {
        long lookBackMs = policy.lookBackMs();
        if (!ops.coversLookBack(policy) || resizes.sameSizeForMs(nowMs) < lookBackMs || slowAtMs > nowMs - lookBackMs) {
            return Optional.empty();
        }
        double nodes = window.nodesFor(demand -> Math.max(demand.peak(), demand.forecast()), policy);
        if (policy.spec().targets().p99Milliseconds() != null) {
            nodes = Math.max(nodes, Math.max(window.busyNodes(Demand::peak, policy), relief.slowNodes(ops.peak())));
        }
        int fewer = Math.max(policy.wholeRounds(nodes / FILL_TO), policy.smallestAfter(replicas));
        return fewer < replicas ? Optional.of(new Choice(fewer, Cause.LOAD_LOW)) : Optional.empty();
    }

    private boolean isSlowUnderLoad(Policy policy) {
        return window.staysSlow(policy)
                && window.busyNodes(demand -> demand.lastingForecast(policy), policy) > BUSY * replicas;
    }

    private Choice growTo(double nodes, Cause cause, Policy policy) {
        int more = Math.clamp(policy.wholeRounds(nodes), policy.min(), policy.max());
        return more > replicas ? new Choice(more, cause) : hold(Cause.AT_MAXIMUM);
    }

    private boolean hasSilentNodes() {
        return !window.silent().isEmpty();
    }

    private Choice holdForSilenceOr(Cause cause) {
        return hold(hasSilentNodes() ? Cause.NODE_SILENT : cause);
    }

    private Choice hold(Cause cause) {
        return new Choice(replicas, cause);
    }
}
