package dev.kvorum.sim.world;

import dev.kvorum.core.lane.Standing;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.outlier.OutlierDetector;
import dev.kvorum.core.node.outlier.OutlierEffect;
import dev.kvorum.core.node.outlier.OutlierInput;
import dev.kvorum.core.node.outlier.OutlierPacket;
import dev.kvorum.core.node.outlier.Slowness;
import dev.kvorum.sim.engine.Costs;
import java.util.Objects;
import java.util.TreeSet;

/** Runs the {@link OutlierDetector} of one simulated process. */
final class OutlierShell {

    private static final int START_TICKS = 10;

    private final Node node;
    private final World world;
    private final OutlierDetector machine;
    private Slowness slowness = Slowness.NONE;
    private long ticks;
    private long tickedMs;
    private long cpuUs;
    private long lagMs;

    OutlierShell(Node node, int firstWaitMs) {
        this.node = node;
        this.world = node.world();
        this.tickedMs = node.nowMs();
        this.machine = new OutlierDetector(node.id(), tickedMs, firstWaitMs);
    }

    Slowness slowness() {
        return slowness;
    }

    void adopt() {
        step(new OutlierInput.RingChanged(
                node.ring(), node.decided().rows(), node.decided().state().featureLevel()));
    }

    void onLate(long ms) {
        lagMs = Math.max(lagMs, ms);
    }

    void tick() {
        // A JVM takes a whole core while it starts.
        cpuUs += (node.nowMs() - tickedMs)
                * (ticks++ < START_TICKS ? 1_000 : node.handicap().millicores());
        tickedMs = node.nowMs();
        var mode = node.standing() == Standing.VOTING ? OutlierInput.Mode.ON : OutlierInput.Mode.ABSENT;
        step(new OutlierInput.Tick(mode, lagMs, node.handicap().diskMs(), cpuUs / 1_000, 0));
        lagMs = 0;
        node.later(OutlierDetector.TICK_MS * 1_000L, this::tick);
    }

    private void step(OutlierInput input) {
        if (!node.control().isSilent()) {
            machine.step(node.nowMs(), input, this::perform);
        }
    }

    private void perform(OutlierEffect effect) {
        switch (effect) {
            case OutlierEffect.Send send -> send(send);
            case OutlierEffect.TestDisk() -> node.handicap().testDisk();
            case OutlierEffect.TellLanes(var input) -> node.tell(input);
            case OutlierEffect.TellMembership(var input) ->
                Objects.requireNonNull(node.gossiper()).step(input);
            case OutlierEffect.HandOver(var successors) ->
                node.authority().step(new AuthorityGroupInput.HandOver(successors));
            case OutlierEffect.DismissClients() -> {}
            case OutlierEffect.Shows shows -> {
                slowness = shows.slowness();
                node.authority()
                        .step(new AuthorityGroupInput.SlowPeers(
                                new TreeSet<>(slowness.peers().keySet())));
                world.tell(node, shows::toString);
            }
        }
    }

    private void send(OutlierEffect.Send send) {
        byte[] bytes = send.packet().encode();
        world.costs().onSent(node.index(), Costs.Part.MEMBERSHIP, 1, bytes.length);
        Node to = world.nodes().get(world.indexOfHost(send.to().host()));
        Objects.requireNonNull(node.gossiper()).send(to, send.transport(), () -> {
            OutlierShell receiver = to.outliers();
            if (receiver != null) {
                receiver.step(new OutlierInput.Received(send.transport(), OutlierPacket.decode(bytes)));
            }
        });
    }
}
