package dev.kvorum.core.node;

import static dev.kvorum.core.lane.Standing.DRAINING;
import static dev.kvorum.core.lane.Standing.FENCED;
import static dev.kvorum.core.lane.Standing.MERGING;
import static dev.kvorum.core.lane.Standing.VOTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeMachineTest {

    private final NodeMachine own = new NodeMachine(2);
    private final List<NodeEffect> effects = new ArrayList<>();

    private void take(NodeInput input) {
        own.step(0, input, effects::add);
    }

    private void requires(State shown, dev.kvorum.core.lane.Standing replicas) {
        assertThat(own.shown().state()).isEqualTo(shown);
        assertThat(own.ofReplicas()).isEqualTo(replicas);
    }

    @Test
    void aLifeFromTheStartToTheStop() {
        requires(State.STARTING, VOTING);
        take(new NodeInput.Opened(MERGING));
        take(new NodeInput.Waits(State.EMPTY, "waits for the bootstrap document"));
        assertThat(own.shown()).isEqualTo(NodeStanding.because(State.EMPTY, "waits for the bootstrap document"));
        take(new NodeInput.Joined());
        requires(State.RECOVERING, MERGING);
        take(new NodeInput.MergeKept());
        requires(State.READY, VOTING);
        take(new NodeInput.Draining());
        requires(State.DRAINING, DRAINING);
    }

    /**
     * A node that lost its volume serves what it can during its rebuild. It must not report itself ready yet, or a
     * rolling restart could stop another replica meanwhile.
     */
    @Test
    void whoLostItsVolumeIsNotReadyBeforeItHasTheDataAgain() {
        take(new NodeInput.Rebuilds(true));
        take(new NodeInput.Joined());
        requires(State.RECOVERING, VOTING);
        take(new NodeInput.Rebuilds(false));
        requires(State.READY, VOTING);
    }

    @Test
    void whoIsSuspendedStaysSoWhateverIsMergedMeanwhile() {
        take(new NodeInput.Opened(MERGING));
        take(new NodeInput.Joined());
        take(new NodeInput.Suspended("another process acts as this node"));
        take(new NodeInput.MergeKept());
        requires(State.FENCED, FENCED);
        take(new NodeInput.Resumed());
        requires(State.READY, VOTING);
    }

    @Test
    void whoIsSuspendedWhileItMergesGoesOnMerging() {
        take(new NodeInput.Opened(MERGING));
        take(new NodeInput.Joined());
        take(new NodeInput.Suspended("another process acts as this node"));
        take(new NodeInput.Resumed());
        requires(State.RECOVERING, MERGING);
    }

    @Test
    void whoIsSuspendedBeforeItJoinsIsNotServingOnceItHas() {
        take(new NodeInput.Suspended("another process acts as this node"));
        take(new NodeInput.Joined());
        requires(State.FENCED, FENCED);
        take(new NodeInput.Resumed());
        requires(State.READY, VOTING);
    }

    @Test
    void aStopIsNotCalledOffByARegistration() {
        take(new NodeInput.Joined());
        take(new NodeInput.Suspended("another process acts as this node"));
        take(new NodeInput.Draining());
        take(new NodeInput.Resumed());
        requires(State.DRAINING, DRAINING);
    }

    @Test
    void renamedNodeUsesNoDataButIsNotShownAsFenced() {
        take(new NodeInput.Joined());
        take(new NodeInput.Renamed(new NodeId(2, 0, 0)));
        requires(State.STARTING, FENCED);
        assertThat(own.isFenced()).isTrue();
    }

    @Test
    void fencedIsForGoodAndTheFirstReasonIsShown() {
        take(new NodeInput.Joined());
        take(new NodeInput.Suspended("another process acts as this node"));
        take(new NodeInput.Fenced("000012.sst is damaged"));
        take(new NodeInput.Fenced("a write failed"));
        take(new NodeInput.Resumed());
        take(new NodeInput.MergeKept());
        take(new NodeInput.Draining());
        requires(State.FENCED, FENCED);
        assertThat(own.shown().reason()).isEqualTo("000012.sst is damaged");
        assertThat(own.isFenced()).isTrue();
    }

    @Test
    void whatTheReplicasMayDoIsToldOnlyOnceTheNodeHasJoinedAndOnlyWhenItChanges() {
        take(new NodeInput.Opened(MERGING));
        assertThat(effects).noneMatch(NodeEffect.TellLanes.class::isInstance);
        take(new NodeInput.Joined());
        take(new NodeInput.Resumed());
        take(new NodeInput.MergeKept());
        assertThat(effects)
                .filteredOn(NodeEffect.TellLanes.class::isInstance)
                .containsExactly(new NodeEffect.TellLanes(MERGING), new NodeEffect.TellLanes(VOTING));
    }

    @Test
    void theNodeHasMergedWhenItsLastLaneHas() {
        take(new NodeInput.LaneMerged());
        assertThat(effects).isEmpty();
        take(new NodeInput.LaneMerged());
        assertThat(effects).containsExactly(new NodeEffect.KeepMerge());
    }

    @Test
    void theNodeIsSettledWhereItsLastLaneIs() {
        take(new NodeInput.LaneSettled(0, 3));
        assertThat(effects).isEmpty();
        take(new NodeInput.LaneSettled(1, 2));
        take(new NodeInput.LaneSettled(0, 4));
        take(new NodeInput.LaneSettled(1, 4));
        assertThat(effects).containsExactly(new NodeEffect.Settled(2), new NodeEffect.Settled(4));
    }
}
