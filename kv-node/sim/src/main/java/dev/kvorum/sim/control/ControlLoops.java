package dev.kvorum.sim.control;

import dev.kvorum.core.node.discard.DiscardConfig;
import dev.kvorum.core.node.link.ScanMessage;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import dev.kvorum.sim.check.ScanChecker;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.swarm.LostVolumes;
import dev.kvorum.sim.swarm.Scenario;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The control loops of all simulated nodes, and the messages between them. These are lost, delayed and doubled like
 * datagrams, which is worse than what the server's links do.
 */
public final class ControlLoops {

    /** Damaged volumes are rebuilt one after the other. */
    private static final long LIMIT_US = 120_000_000;

    private static final long STEP_US = 250_000;

    private final World world;
    private final ScanChecker checker;
    private final Scenario scenario;
    private final Dice dice;
    private final Damages damages;
    private final TreeMap<Integer, ControlLoop> loops = new TreeMap<>();
    private final List<Scanner> scanners = new ArrayList<>();
    private boolean over;

    public ControlLoops(World world, LostVolumes volumes, ScanChecker checker, Scenario scenario, Dice dice) {
        this.world = world;
        this.checker = checker;
        this.scenario = scenario;
        this.dice = dice;
        this.damages = new Damages(world, volumes, dice.split());
    }

    public void begin() {
        for (int count = scenario == Scenario.SCAN ? 3 : 0; count > 0; count--) {
            Scanner scanner = new Scanner(this, world, checker, dice.split());
            scanners.add(scanner);
            scanner.begin();
        }
        if (scenario == Scenario.DISCARD) {
            damages.begin();
            // Nodes that tick in step hold their roll calls at the same moment.
            long spreadUs = dice.of(0, 1_000, 1_000_000);
            world.nodes().forEach(node -> tickAfter(dice.between(0L, spreadUs), node));
        }
    }

    private void tickAfter(long delayUs, Node node) {
        world.schedule().after(delayUs, () -> {
            visit(node, ControlLoop::tick);
            if (!over) {
                tickAfter(DiscardConfig.STANDARD.tickMs() * 1_000L, node);
            }
        });
    }

    /** Called with each object that a node stores. */
    public void onStore(Key key, KvObject object) {
        if (world.isLed(key)) {
            scanners.forEach(scanner -> scanner.onPublishing(key));
        } else {
            checker.onSeen(key, object);
        }
    }

    /** Requires that both machines make progress after the faults have ended, and then stops them. */
    public void finish() {
        long healedUs = nowUs();
        damages.end();
        Patience patience = new Patience(world.schedule(), LIMIT_US, world::describe);
        patience.until("damaged volumes are given up, and former stores deleted", STEP_US, damages::areHealed);
        patience.until(
                "each client has scanned to the end",
                STEP_US,
                () -> scanners.stream().allMatch(scanner -> scanner.hasScannedSince(healedUs)));
        scanners.forEach(Scanner::stop);
        patience.until(
                "each page is answered", STEP_US, () -> loops.values().stream().noneMatch(ControlLoop::owesPages));
        over = true;
    }

    Damages damages() {
        return damages;
    }

    long nowUs() {
        return world.schedule().nowUs();
    }

    /** Runs the action in the node's process: later if that is paused, and never if there is none. */
    void visit(Node node, Consumer<ControlLoop> action) {
        if (over || !node.isServing() || node.authority().volume().isOldCopy()) {
            return;
        }
        ControlLoop loop = loops.get(node.index());
        if (loop != null && loop.isRunning()) {
            node.run(node.life(), () -> action.accept(loop));
        } else if (!damages.isGivenUp(node)) {
            // A real process that starts on a volume that was given up would not get this far.
            loops.put(node.index(), new ControlLoop(this, node, dice.split()));
            visit(node, action);
        }
    }

    void send(Node from, NodeId to, ScanMessage message) {
        Node receiver = world.nodes().get(world.indexOf(to));
        WireWriter out = new WireWriter();
        message.write(out);
        byte[] bytes = out.toBytes();
        world.sendDatagram(() -> deliver(from, receiver, bytes));
    }

    private void deliver(Node from, Node to, byte[] bytes) {
        if (world.network().isOpen(from.index(), to.index())) {
            ScanMessage message = ScanMessage.read(new WireReader(bytes));
            world.tellClient(() -> to + " <- " + from + " " + message);
            visit(to, loop -> loop.receive(from.id(), message));
        }
    }
}
