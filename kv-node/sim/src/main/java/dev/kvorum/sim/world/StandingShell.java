package dev.kvorum.sim.world;

import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.node.NodeEffect;
import dev.kvorum.core.node.NodeInput;
import dev.kvorum.core.node.NodeMachine;
import dev.kvorum.core.node.NodeStanding;

/** Runs the machine that decides this node's standing, and passes its decisions on to the simulated node. */
final class StandingShell {

    private final Node node;
    private final NodeMachine machine;
    private Standing standing = Standing.STARTING;

    StandingShell(Node node, int lanes) {
        this.node = node;
        this.machine = new NodeMachine(lanes);
    }

    Standing standing() {
        return standing;
    }

    NodeStanding shown() {
        return machine.shown();
    }

    void join() {
        boolean merges = node.isTorn() && !node.has(ShellFlaw.TORN_TAIL_VOTES);
        take(new NodeInput.Opened(merges ? Standing.MERGING : Standing.VOTING));

        take(new NodeInput.Joined());
    }

    void take(NodeInput input) {
        machine.step(node.nowMs(), input, this::perform);
    }

    private void perform(NodeEffect effect) {
        switch (effect) {
            case NodeEffect.Shows(var now) -> node.world().tell(node, () -> "shows " + now);
            case NodeEffect.TellLanes(Standing next) -> become(next);
            case NodeEffect.KeepMerge() -> node.keepMerge();
            case NodeEffect.Settled(long epoch) -> {
                node.world().tell(node, () -> "is settled at epoch " + epoch);
                node.world().witness().onSettled(node, epoch);
                node.authority().settle(epoch);
            }
        }
    }

    private void become(Standing next) {
        standing = next;
        node.world().tell(node, () -> "is " + next);
        node.tell(new ReplicationInput.StandingChanged(next));
    }
}
