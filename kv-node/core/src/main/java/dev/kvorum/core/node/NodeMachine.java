package dev.kvorum.core.node;

import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.node.NodeEffect.KeepMerge;
import dev.kvorum.core.node.NodeEffect.Settled;
import dev.kvorum.core.node.NodeEffect.Shows;
import dev.kvorum.core.node.NodeEffect.TellLanes;
import dev.kvorum.core.node.NodeInput.Draining;
import dev.kvorum.core.node.NodeInput.Fenced;
import dev.kvorum.core.node.NodeInput.Joined;
import dev.kvorum.core.node.NodeInput.LaneMerged;
import dev.kvorum.core.node.NodeInput.LaneSettled;
import dev.kvorum.core.node.NodeInput.MergeKept;
import dev.kvorum.core.node.NodeInput.Opened;
import dev.kvorum.core.node.NodeInput.Rebuilds;
import dev.kvorum.core.node.NodeInput.Resumed;
import dev.kvorum.core.node.NodeInput.Suspended;
import dev.kvorum.core.node.NodeInput.Waits;
import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.step.Machine;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides what this process may do with its data, and which state the node reports. Several conditions can hold at
 * once, such as a failed disk on a node that is about to stop. The most severe one counts, in whatever order they
 * arose.
 *
 * <p>Also combines the reports of the lanes. The merge after a host crash, or the switch to a new ring, is finished for
 * the node once every lane has reported it.
 */
public final class NodeMachine implements Machine<NodeInput, NodeEffect> {

    private final long[] settledEpochs;
    private NodeStanding waiting = NodeStanding.because(State.STARTING, "the store is being opened");
    private NodeStanding shown = waiting;
    private Standing data = Standing.VOTING;
    private Standing told = Standing.STARTING;
    private int lanesMerged;
    private long settledEpoch;
    private boolean joined;
    private boolean draining;
    private boolean retired;
    private boolean renamed;
    private boolean rebuilds;
    private @Nullable String suspended;
    private @Nullable String fenced;

    /**
     * Creates the state of a node that is starting.
     *
     * @param lanes how many lanes report to this machine
     */
    public NodeMachine(int lanes) {
        settledEpochs = new long[lanes];
    }

    /** The state that clients and administrators are shown. */
    public NodeStanding shown() {
        return shown;
    }

    /** What the lanes may do with this node's data. Applies once the node has joined its cluster. */
    public Standing ofReplicas() {
        if (retired) {
            return Standing.DRAINING;
        }
        if (fenced != null || suspended != null) {
            return Standing.FENCED;
        }
        return draining ? Standing.DRAINING : data;
    }

    public boolean isFenced() {
        return fenced != null;
    }

    @Override
    public void step(long nowMs, NodeInput input, Consumer<? super NodeEffect> out) {
        switch (input) {
            case Waits(State state, String what) -> waiting = NodeStanding.because(state, what);
            case Opened(Standing found) -> data = found;
            case Joined() -> joined = true;
            case LaneMerged() -> onLaneMerged(out);
            case MergeKept() -> data = Standing.VOTING;
            case Rebuilds(boolean lacksData) -> rebuilds = lacksData;
            case LaneSettled(int lane, long epoch) -> onLaneSettled(lane, epoch, out);
            case Suspended(String why) -> suspended = why;
            case Resumed() -> suspended = null;
            case Fenced(String why) -> fenced = fenced == null ? why : fenced;
            case NodeInput.Renamed(NodeId id) -> onRenamed(id);
            case Draining() -> draining = true;
            case NodeInput.Retired() -> retired = true;
        }
        tell(out);
    }

    private void onRenamed(NodeId id) {
        if (fenced == null) {
            fenced = "becomes node " + id;
            renamed = true;
        }
    }

    private void onLaneMerged(Consumer<? super NodeEffect> out) {
        if (++lanesMerged == settledEpochs.length) {
            out.accept(new KeepMerge());
        }
    }

    private void onLaneSettled(int lane, long epoch, Consumer<? super NodeEffect> out) {
        settledEpochs[lane] = epoch;
        long all = Arrays.stream(settledEpochs).min().orElse(0);
        if (all > settledEpoch) {
            settledEpoch = all;
            out.accept(new Settled(all));
        }
    }

    private void tell(Consumer<? super NodeEffect> out) {
        NodeStanding next = gravest();
        if (!next.equals(shown)) {
            shown = next;
            out.accept(new Shows(next));
        }
        if (joined && told != ofReplicas()) {
            told = ofReplicas();
            out.accept(new TellLanes(told));
        }
    }

    private NodeStanding gravest() {
        if (retired) {
            return NodeStanding.because(State.RETIRED, "has left the cluster, and can be stopped");
        }
        String out = fenced != null ? fenced : suspended;
        if (out != null) {
            return NodeStanding.because(renamed ? State.STARTING : State.FENCED, out);
        }
        if (draining) {
            return NodeStanding.because(State.DRAINING, "asked to stop");
        }
        if (!joined) {
            return waiting;
        }
        if (data == Standing.MERGING) {
            return NodeStanding.because(
                    State.RECOVERING, "catches up with the other replicas after a host restart or a forced recovery");
        }
        return rebuilds
                ? NodeStanding.because(State.RECOVERING, "lost its volume, and copies the data from other nodes")
                : NodeStanding.of(State.READY);
    }
}
