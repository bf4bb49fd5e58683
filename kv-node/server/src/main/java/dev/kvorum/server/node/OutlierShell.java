package dev.kvorum.server.node;

import com.sun.management.OperatingSystemMXBean;
import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.node.AuthorityGroupInput;
import dev.kvorum.core.node.NodeStanding;
import dev.kvorum.core.node.outlier.Figures;
import dev.kvorum.core.node.outlier.OutlierDetector;
import dev.kvorum.core.node.outlier.OutlierEffect;
import dev.kvorum.core.node.outlier.OutlierInput;
import dev.kvorum.core.node.outlier.OutlierPacket;
import dev.kvorum.core.node.outlier.Slowness;
import dev.kvorum.core.node.outlier.Symptom;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.server.config.DoorSettings;
import dev.kvorum.server.control.ControlLoop;
import dev.kvorum.server.data.Loop;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.Reading;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.Workers;
import io.vertx.core.Future;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the node's {@link OutlierDetector} on the control loop. It only reads counters, so a disk that hangs does not
 * hold it up. {@link #slowness} and {@link #readings} may be called from any thread.
 */
final class OutlierShell {

    private static final Logger LOG = LoggerFactory.getLogger(OutlierShell.class);
    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private final NodeProcess node;
    private final ControlLoop control;
    private final DoorSettings settings;
    private @Nullable OutlierDetector machine;
    private Future<Boolean> reading = Future.succeededFuture();
    private volatile Runnable dismissClients = () -> {};
    private volatile Slowness slowness = Slowness.NONE;

    OutlierShell(NodeProcess node, ControlLoop control, DoorSettings settings) {
        this.node = node;
        this.control = control;
        this.settings = settings;
    }

    void dismissClientsBy(Runnable doors) {
        dismissClients = doors;
    }

    void begin(NodeId self, CurrentRing first) {
        machine = new OutlierDetector(self, Clock.nowMs(), OutlierDetector.FIRST_WAIT_MS);
        control.passPingsTo(this::step);
        adopt(first);
        tick();
    }

    void adopt(CurrentRing next) {
        step(new OutlierInput.RingChanged(
                next.ring(), next.state().rows(), next.state().featureLevel()));
    }

    Future<Void> end() {
        machine = null;
        return Future.succeededFuture();
    }

    Slowness slowness() {
        return slowness;
    }

    List<Reading> readings() {
        Symptom cause = slowness.cause();
        return Arrays.stream(Symptom.values())
                .map(symptom -> Reading.of(
                        "node_stepped_back",
                        "1 while this node leaves its work to others, because it is or was much slower than they are.",
                        "cause",
                        symptom.word(),
                        symptom == cause ? 1 : 0))
                .toList();
    }

    private void tick() {
        if (machine == null) {
            return;
        }
        long lagMs = 0;
        long trafficBytes = node.streams().bytes();
        for (Loop loop : node.loops()) {
            lagMs = Math.max(lagMs, loop.takeLagMs());
            trafficBytes += loop.sentBytes();
        }
        long diskMs = node.isFull() ? 0 : node.store().latencyMs();
        step(new OutlierInput.Tick(mode(), lagMs, diskMs, SYSTEM.getProcessCpuTime() / 1_000_000, trafficBytes));
        // A periodic timer would make up for the ticks that it has missed.
        node.controlContext().owner().setTimer(OutlierDetector.TICK_MS, _ -> tick());
    }

    private OutlierInput.Mode mode() {
        if (!settings.now().stepBack()) {
            return OutlierInput.Mode.OFF;
        }
        boolean serves = node.standing().state() == NodeStanding.State.READY && !node.isFull();
        return serves ? OutlierInput.Mode.ON : OutlierInput.Mode.ABSENT;
    }

    private void step(OutlierInput input) {
        if (machine == null) {
            return;
        }
        try {
            machine.step(Clock.nowMs(), input, this::perform);
        } catch (RuntimeException bug) {
            LOG.error("internal error in the detection of slow nodes at {}: exiting to restart", input, bug);
            node.onBug(bug);
        }
    }

    private void perform(OutlierEffect effect) {
        switch (effect) {
            case OutlierEffect.Send(var to, var transport, OutlierPacket packet) ->
                control.send(Seed.of(to), transport, packet.encode());
            case OutlierEffect.TestDisk() -> testDisk();
            case OutlierEffect.TellLanes(var input) -> node.tellLoops(input);
            case OutlierEffect.TellMembership(var input) -> control.step(input);
            case OutlierEffect.HandOver(var successors) ->
                node.ownCluster().tellAuthority(new AuthorityGroupInput.HandOver(successors));
            case OutlierEffect.DismissClients() -> dismissClients.run();
            case OutlierEffect.Shows(Slowness next, Figures figures) -> show(next, figures);
        }
    }

    private void testDisk() {
        node.store().testSync();
        if (reading.isComplete()) {
            reading = Workers.call(node.controlContext().owner(), node.store()::testRead);
        }
    }

    private void show(Slowness next, Figures figures) {
        Slowness former = slowness;
        slowness = next;
        node.ownCluster()
                .tellAuthority(new AuthorityGroupInput.SlowPeers(
                        new TreeSet<>(next.peers().keySet())));
        if (next.stage() == former.stage()) {
            return;
        }
        if (next.stage() == Slowness.Stage.SLOW && former.isSevere()) {
            LOG.info("this node is fast enough for clients again");
            return;
        }
        switch (next.stage()) {
            case NONE -> LOG.info("this node has returned, and gradually coordinates its shards again");
            case SLOW ->
                LOG.warn(
                        "this node {} (disk {} ms, event loops {} ms late with {} millicores, {} pings lost,"
                                + " network {} ms slower): other replicas coordinate its shards",
                        next.reason(),
                        figures.diskMs(),
                        figures.lagMs(),
                        figures.millicores(),
                        figures.lostPings(),
                        figures.delayMs());
            case UNREADY -> LOG.warn("this node is too slow for clients: it is unready, and closes their connections");
            case NEEDED -> LOG.warn("this node is slow but ready, because too few other nodes are healthy");
            case RECOVERING -> LOG.info("this node {}", next.reason());
        }
    }
}
