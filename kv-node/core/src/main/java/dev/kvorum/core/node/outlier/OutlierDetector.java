package dev.kvorum.core.node.outlier;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.ReplicationInput.Speed;
import dev.kvorum.core.membership.MembershipInput;
import dev.kvorum.core.node.outlier.OutlierInput.Mode;
import dev.kvorum.core.node.outlier.OutlierPacket.Fitness;
import dev.kvorum.core.node.outlier.OutlierPacket.Report;
import dev.kvorum.core.node.outlier.Peers.Peer;
import dev.kvorum.core.node.outlier.Slowness.Stage;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.step.Machine;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node steps back because it is much slower than its peers, and when it returns. Each node judges
 * only itself and tells the others by its pace, so that all choose the same homes.
 */
public final class OutlierDetector implements Machine<OutlierInput, OutlierEffect> {

    public static final int TICK_MS = 100;

    /** For how long a node must be healthy before it takes its homes back for the first time. */
    public static final int FIRST_WAIT_MS = 30_000;

    /** Each relapse doubles that wait, up to this many times the first. As long without one resets it. */
    private static final int MAX_WAITS = 20;

    /** Raft refuses commands during a handover, so a failing one must not be repeated at once. */
    private static final int HAND_OVER_EVERY_MS = 5_000;

    /**
     * The waits before each time that an unready node closes its connections. A Service needs some seconds to drop it,
     * and may send clients back meanwhile. Those that return after the last time know no other node.
     */
    private static final List<Integer> DISMISS_AFTER_MS = List.of(5_000, 5_000, 10_000, 20_000);

    /** Writes that need no sync still wait behind a test's, which matters when a quorum needs this node. */
    private static final int RARE_DISK_TEST_EVERY_MS = 30_000;

    /** Loops that are this late will not keep up without the homes either. */
    private static final int HOPELESS_LAG_MS = 1_000;

    /** For so many first waits after it was absent, a process is cold. That outlasts its priming and slow start. */
    private static final int COLD_WAITS = 4;

    private static final Symptom[] SYMPTOMS = Symptom.values();

    private final long firstWaitMs;
    private final long loadsUntilMs;
    private final Peers peers;
    private final Samples samples = new Samples();

    /** A figure is above its limit. */
    private final Evidence doubt = new Evidence();

    /** It is much worse than that of half of the peers. */
    private final Evidence worse = new Evidence();

    /** The much better peers are a majority of each shard. */
    private final Evidence outlier = new Evidence();

    /** It is severe although the node has stepped back. */
    private final Evidence severe = new Evidence();

    /** Some peers answer, but the healthy ones are no majority. */
    private final Evidence needed = new Evidence();

    private boolean hasFeature;
    private Mode mode = Mode.ABSENT;
    private Stage stage = Stage.NONE;
    private @Nullable Symptom cause;
    private long stageSinceMs = Long.MIN_VALUE / 2;
    private long absentAtMs;
    private long waitMs;
    private long worseAtMs;
    private long severeAtMs = Long.MIN_VALUE / 2;
    private long handsOverAtMs = Long.MIN_VALUE;
    private long testedDiskMs = Long.MIN_VALUE / 2;
    private int dismissals;
    private long dismissedMs = Long.MIN_VALUE;
    private boolean isDiskCompared;
    private Speed toldSpeed = Speed.NORMAL;
    private SortedSet<NodeId> vouched = new TreeSet<>();
    private Slowness shown = Slowness.NONE;

    public OutlierDetector(NodeId self, long nowMs, int firstWaitMs) {
        this.peers = new Peers(self);
        this.firstWaitMs = firstWaitMs;
        this.absentAtMs = nowMs;
        // The loops of a new process are late while it loads its code. The slow start deals with that.
        this.loadsUntilMs = nowMs + firstWaitMs * 2L / 3;
    }

    @Override
    public void step(long nowMs, OutlierInput input, Consumer<? super OutlierEffect> out) {
        switch (input) {
            case OutlierInput.Tick tick -> onTick(nowMs, tick, out);
            case OutlierInput.Received received -> onReceived(nowMs, received, out);
            case OutlierInput.RingChanged(var ring, var rows, int featureLevel) -> {
                hasFeature = featureLevel >= Feature.SLOW_NODES.level();
                peers.onRing(ring, rows, featureLevel);
            }
        }
    }

    private void onReceived(long nowMs, OutlierInput.Received received, Consumer<? super OutlierEffect> out) {
        Report theirs = received.packet().report();
        if (peers.onReceived(nowMs, received, report(), out) && theirs.cause() == null) {
            // This disk may only seem better because it is idle.
            isDiskCompared |= Symptom.DISK.isMuchWorse(
                    theirs.figures().diskMs(), samples.told().diskMs());
        }
    }

    private void onTick(long nowMs, OutlierInput.Tick tick, Consumer<? super OutlierEffect> out) {
        mode = tick.mode();
        absentAtMs = mode == Mode.ABSENT ? nowMs : absentAtMs;
        long intervals = samples.onTick(nowMs, tick, peers);
        if (!hasFeature) {
            return;
        }
        if (intervals > 0) {
            Symptom found = weigh(nowMs, intervals);
            become(nowMs, nextStage(nowMs), found);
            tell(out);
            act(nowMs, found, out);
        }
        peers.ping(nowMs, report(), isInDoubt(), out);
    }

    private boolean isInDoubt() {
        return mode != Mode.OFF && (stage != Stage.NONE || doubt.isRecent());
    }

    private Report report() {
        Fitness fitness = stage != Stage.NONE || worse.isStrong() ? Fitness.SLOW : Fitness.WELL;
        return new Report(samples.told(), mode == Mode.ABSENT ? Fitness.ABSENT : fitness, cause);
    }

    /** Adds the present sample to the evidence, and returns in what it is worse than the peers, if in anything. */
    private @Nullable Symptom weigh(long nowMs, long intervals) {
        Figures own = samples.present();
        int heard = peers.those(Peer::isHeard).size();
        boolean isCold = nowMs - absentAtMs < COLD_WAITS * firstWaitMs;
        Symptom found = null;
        boolean isAboveLimit = false;
        boolean isOutlier = false;
        boolean isSevere = false;
        for (Symptom symptom : SYMPTOMS) {
            isAboveLimit |= own.of(symptom) > symptom.limit;
            int better =
                    peers.those(peer -> peer.isMuchBetter(symptom, own, isCold)).size();
            if (better > 0 && 2 * better >= heard && (symptom != Symptom.CPU || nowMs >= loadsUntilMs)) {
                found = found == null || symptom == cause ? symptom : found;
                isOutlier |=
                        peers.areMajority(peer -> peer.canTakeOver(nowMs) && peer.isMuchBetter(symptom, own, isCold));
                isSevere |= own.of(symptom) >= symptom.severe;
            }
        }
        doubt.add(isAboveLimit, intervals);
        worse.add(found != null, intervals);
        outlier.add(isOutlier, intervals);
        severe.add(isSevere && (stage != Stage.NONE || own.lagMs() >= HOPELESS_LAG_MS), intervals);
        needed.add(stage != Stage.NONE && heard > 0 && peers.needThisNode(), intervals);
        worseAtMs = worse.isRepeated() ? nowMs : worseAtMs;
        severeAtMs = severe.isStrong() ? nowMs : severeAtMs;
        return found;
    }

    private Stage nextStage(long nowMs) {
        if (mode == Mode.OFF) {
            return Stage.NONE;
        }
        if (stage == Stage.NONE) {
            return outlier.isStrong() ? Stage.SLOW : Stage.NONE;
        }
        if (nowMs - worseAtMs >= waitMs || (needed.isStrong() && !worse.isRecent())) {
            return Stage.NONE;
        }
        // Rollouts and drains wait for readiness, so it returns long before the homes.
        long readyAfterMs = Math.min(waitMs / 2, 2 * firstWaitMs);
        if (nowMs - worseAtMs >= readyAfterMs || (stage == Stage.RECOVERING && !worse.isStrong())) {
            return Stage.RECOVERING;
        }
        if (nowMs - severeAtMs >= readyAfterMs) {
            return Stage.SLOW;
        }
        return !needed.isRecent() && !peers.needThisNode() ? Stage.UNREADY : Stage.NEEDED;
    }

    private void become(long nowMs, Stage next, @Nullable Symptom found) {
        if (next == stage) {
            return;
        }
        long longestMs = MAX_WAITS * firstWaitMs;
        if (next == Stage.NONE) {
            cause = null;
            severeAtMs = Long.MIN_VALUE / 2;
        } else if (stage == Stage.NONE || stage == Stage.RECOVERING) {
            waitMs = nowMs - stageSinceMs < longestMs ? Math.min(2 * waitMs, longestMs) : firstWaitMs;
            cause = found;
        } else if (found != null) {
            cause = found;
        }
        stage = next;
        stageSinceMs = nowMs;
        dismissals = 0;
    }

    private void tell(Consumer<? super OutlierEffect> out) {
        // A quorum that needs this node can still read, and write without a sync.
        boolean refuses = samples.present().diskMs() == Samples.MAX_MS && !needed.isStrong();
        Speed slow = refuses ? Speed.STALLED : Speed.SLOW;
        Speed speed = stage == Stage.NONE ? Speed.NORMAL : slow;
        if (speed != toldSpeed) {
            toldSpeed = speed;
            out.accept(new OutlierEffect.TellLanes(new ReplicationInput.SpeedChanged(speed)));
        }
        SortedSet<NodeId> heard = isInDoubt() ? peers.those(Peer::isHeard) : new TreeSet<>();
        if (!heard.equals(vouched)) {
            vouched = heard;
            out.accept(new OutlierEffect.TellMembership(new MembershipInput.Vouched(heard)));
        }
        var slowness = new Slowness(stage, cause, peers.causes());
        if (!slowness.equals(shown)) {
            shown = slowness;
            out.accept(new OutlierEffect.Shows(slowness, samples.present()));
        }
    }

    private void act(long nowMs, @Nullable Symptom found, Consumer<? super OutlierEffect> out) {
        // A stalled node refuses the writes that would show that its disk works again.
        boolean awaitsDisk = cause == Symptom.DISK || toldSpeed == Speed.STALLED;
        boolean isSuspected = awaitsDisk || (mode != Mode.OFF && found == Symptom.DISK);
        // Without further syncs, a slow one would stay this node's figure, and no peer could ever be much worse.
        boolean mayBeStale = mode != Mode.OFF && samples.present().diskMs() > Symptom.DISK.limit;
        boolean isDue = nowMs - testedDiskMs >= RARE_DISK_TEST_EVERY_MS
                ? isSuspected || mayBeStale
                : isSuspected && !peers.needThisNode();
        if (isDiskCompared || isDue) {
            isDiskCompared = false;
            testedDiskMs = nowMs;
            out.accept(new OutlierEffect.TestDisk());
        }
        // A node that has recovered may be the only voter that reaches all others.
        if (stage != Stage.NONE && stage != Stage.RECOVERING && nowMs >= handsOverAtMs) {
            handsOverAtMs = nowMs + HAND_OVER_EVERY_MS;
            out.accept(new OutlierEffect.HandOver(peers.those(Peer::isWell)));
        }
        if (stage == Stage.UNREADY
                && dismissals < DISMISS_AFTER_MS.size()
                && severe.isRepeated()
                && nowMs - Math.max(stageSinceMs, dismissedMs) >= DISMISS_AFTER_MS.get(dismissals)) {
            dismissedMs = nowMs;
            dismissals++;
            out.accept(new OutlierEffect.DismissClients());
        }
    }
}
