package dev.kvorum.sim.world;

import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.lane.ReplicationInput;
import dev.kvorum.core.node.Greetings;
import dev.kvorum.core.node.link.FrameReader;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.SentTexts;
import dev.kvorum.sim.engine.Costs;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Connection.End;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one process, one to each other node. The node with the lower number opens the connection, and
 * opens it again when it breaks. A connection on which nothing arrives for some time is closed. When one end closes,
 * the other end learns of it late, or only because nothing arrives any more.
 */
final class Links {

    private static final long LEAST_PAUSE_US = 50_000;
    private static final long MAX_PAUSE_US = 1_000_000;
    private static final long SILENT_US = 10_000_000;
    private static final long SWEEP_US = 500_000;
    private static final long LATE_US = 100_000;
    private static final int TEXT_ROOM_BYTES = 256;

    private final Node node;
    private final World world;
    private final @Nullable Connection[] current;
    private final CRC32C checksum = new CRC32C();
    private int lastDialled;

    /** Until then, a greeting is on its way that a later one may have overtaken. It will replace that one's link. */
    private long lateGreetingUs;

    Links(Node node, World world) {
        this.node = node;
        this.world = world;
        this.lastDialled = node.index();
        this.current = new @Nullable Connection[world.nodes().size()];
    }

    void begin() {
        dialNewHosts();
        node.later(SWEEP_US, this::sweep);
    }

    /** Begins to dial the hosts of the first ring, and all up to the last one that a ring has named since. */
    void dialNewHosts() {
        int last = node.ring().nodes().stream()
                .mapToInt(other -> world.indexOf(other.id()))
                .reduce(world.founding().nodes().size() - 1, Math::max);
        while (lastDialled < last) {
            dial(++lastDialled, LEAST_PAUSE_US);
        }
    }

    // ---- opening and closing

    private void dial(int peer, long pauseUs) {
        if (current[peer] != null) {
            return;
        }
        Node other = world.nodes().get(peer);
        NodeId expected = node.idAt(peer);
        if (expected != null && other.isServing() && world.network().isOpenBothWays(node.index(), peer)) {
            Connection connection = new Connection(node, other);
            connection.accepter.shown = node.control().greetings().greeting(expected, null);
            long delayUs = 2 * world.network().delayUs();
            if (delayUs > LEAST_PAUSE_US) {
                lateGreetingUs = Math.max(lateGreetingUs, world.schedule().nowUs() + delayUs + LATE_US);
            }
            other.later(delayUs, () -> other.links().accept(connection));
        }
        long nextUs = Math.min(MAX_PAUSE_US, 2 * pauseUs);
        node.later(pauseUs, () -> dial(peer, nextUs));
    }

    private void accept(Connection connection) {
        End dialler = connection.dialler;
        if (!dialler.isOfThisLife() || !world.network().isOpenBothWays(node.index(), dialler.node.index())) {
            return;
        }
        Greeting shown = connection.accepter.shown();
        dialler.shown = node.control().greetings().greeting(shown.node(), shown);
        if (welcomes(shown)) {
            open(connection.accepter, connection);
        }
        long delayUs = world.network().delayUs();
        if (world.witness().hasPublishers()) {
            // Other runs lose a frame that overtakes the greeting. TCP does not, and brokers rely on that.
            dialler.lastArrivalUs =
                    Math.max(dialler.lastArrivalUs, world.schedule().nowUs() + delayUs);
        }
        dialler.node.later(delayUs, () -> dialler.node.links().established(connection));
    }

    private boolean welcomes(Greeting shown) {
        String refusal =
                Greetings.refusalOfLink(shown, node.control().greetings().judge(shown), node.ring());
        if (refusal != null) {
            world.tell(node, () -> "refuses a link: " + refusal);
        }
        return refusal == null && !node.control().isSilent();
    }

    /** Closes the links with nodes that the present state no longer accepts. */
    void judgeAgain() {
        for (int peer = 0; peer < current.length; peer++) {
            Connection connection = current[peer];
            if (connection != null) {
                Greeting shown = connection.end(node).shown();
                if (Greetings.refusalOfLink(shown, node.control().greetings().judgeAgain(shown), node.ring()) != null) {
                    breakLinks(peer);
                }
            }
        }
    }

    /** Whether the link to this host is open, and belongs to this node and not to an earlier or later one. */
    boolean reaches(int peer, NodeId id) {
        Connection connection = current[peer];
        return connection != null && connection.end(node).shown().node().equals(id);
    }

    private void established(Connection connection) {
        int peer = connection.accepter.node.index();
        if (welcomes(connection.dialler.shown()) && current[peer] == null && connection.accepter.open) {
            open(connection.dialler, connection);
        } else {
            hangUp(connection.accepter);
        }
    }

    /**
     * Opens this end of a connection. If this node still has an older connection to the same node, because it has not
     * noticed that the other end closed it, the new one replaces it.
     */
    private void open(End end, Connection connection) {
        int peer = connection.other(end).node.index();
        Violation.unless(!connection.other(end).isOldCopy, "greeting: %s accepts an old copy of node %s", node, peer);
        Connection former = current[peer];
        if (former != null) {
            former.end(node).open = false;
        }
        end.open = true;
        end.lastHeardUs = world.schedule().nowUs();
        current[peer] = connection;
        node.tell(new ReplicationInput.LinkOpened(end.shown().node()));
    }

    private void close(End end, Connection connection) {
        if (!end.open) {
            return;
        }
        end.open = false;
        int peer = connection.other(end).node.index();
        current[peer] = null;
        node.tell(new ReplicationInput.LinkClosed(end.shown().node()));
        if (end == connection.dialler) {
            node.later(LEAST_PAUSE_US, () -> dial(peer, LEAST_PAUSE_US));
        }
    }

    /** Closes the connection to another node. That node notices a little later, unless the network is cut. */
    void breakLinks(int peer) {
        Connection connection = current[peer];
        if (connection != null) {
            close(connection.end(node), connection);
            tellOther(connection, connection.end(node));
        }
    }

    /**
     * Called when the process has ended. Its kernel closes the connections, so other nodes notice, unless the network
     * is cut.
     */
    void onProcessEnded() {
        for (Connection connection : current) {
            if (connection != null) {
                connection.end(node).open = false;
                tellOther(connection, connection.end(node));
            }
        }
    }

    /**
     * Called when the host has lost power. Other nodes are not told. They only notice that nothing arrives any more.
     */
    void onMachineEnded() {
        for (Connection connection : current) {
            if (connection != null) {
                connection.end(node).open = false;
            }
        }
    }

    private void tellOther(Connection connection, End end) {
        End other = connection.other(end);
        if (world.network().isOpen(end.node.index(), other.node.index())) {
            long arrivalUs = Math.max(world.schedule().nowUs() + world.network().delayUs(), other.lastArrivalUs);
            world.schedule().after(arrivalUs - world.schedule().nowUs(), () -> hangUp(other, connection));
        }
    }

    private static void hangUp(End end, Connection connection) {
        if (end.isOfThisLife()) {
            end.node.run(end.life, () -> end.node.links().close(end, connection));
        }
    }

    private void hangUp(End end) {
        end.node.later(world.network().delayUs(), () -> {
            Connection connection = end.node.links().current[node.index()];
            if (connection != null && connection.accepter == end) {
                end.node.links().close(end, connection);
            }
        });
    }

    private void sweep() {
        for (Connection connection : current) {
            if (connection != null && world.schedule().nowUs() - connection.end(node).lastHeardUs > SILENT_US) {
                close(connection.end(node), connection);
                tellOther(connection, connection.end(node));
            }
        }
        node.later(SWEEP_US, this::sweep);
    }

    // ---- frames

    /** Whether a frame from the time of the faults is still far from its arrival, and holds up those behind it. */
    boolean hasLateFrame() {
        return world.schedule().nowUs() < lateGreetingUs
                || Arrays.stream(current)
                        .anyMatch(connection -> connection != null
                                && connection.end(node).lastArrivalUs
                                        > world.schedule().nowUs() + LATE_US);
    }

    /** Whether a running node has closed a link, and the news was lost. TCP would soon reset it; this network waits. */
    boolean hasHalfOpenLink() {
        return Arrays.stream(current)
                .filter(Objects::nonNull)
                .map(connection -> connection.other(connection.end(node)))
                .anyMatch(other -> !other.open && other.node.isServing());
    }

    /** The texts of a loop on an open link. Where costs are not counted, it has little room, and often forgets one. */
    SentTexts texts(int peer, int loop) {
        SentTexts texts = Objects.requireNonNull(current[peer]).end(node).sent.computeIfAbsent(loop, SentTexts::new);
        int roomBytes = world.isSteady() ? SentTexts.roomBytes(world.nodes().size()) : TEXT_ROOM_BYTES * (1 + peer % 3);
        texts.resize(world.healing().has(Feature.TEXTS_OF_LINKS) ? roomBytes : 0);
        return texts;
    }

    void send(int peer, byte[] frame) {
        Connection connection = current[peer];
        if (connection == null) {
            return;
        }
        End receiver = connection.other(connection.end(node));
        world.costs().onSent(node.index(), Costs.Part.LANES, 0, frame.length);
        transmit(connection, receiver, frame);
        if (world.network().doubles()) {
            transmit(connection, receiver, frame);
        }
    }

    private void transmit(Connection connection, End receiver, byte[] frame) {
        long nowUs = world.schedule().nowUs();
        long arrivalUs = Math.max(
                nowUs + world.network().streamDelayUs() + node.handicap().streamDelayUsTo(receiver.node),
                receiver.lastArrivalUs + 1);
        receiver.lastArrivalUs = arrivalUs;
        world.schedule().after(arrivalUs - nowUs, () -> arrive(connection, receiver, frame));
    }

    /**
     * Delivers a frame. While the network is cut, the frame waits, because TCP would send it again until it arrives.
     * The frame is lost if the connection is closed before.
     */
    private static void arrive(Connection connection, End receiver, byte[] frame) {
        Node from = connection.other(receiver).node;
        World world = receiver.node.world();
        if (!receiver.held.isEmpty() || !world.network().isOpen(from.index(), receiver.node.index())) {
            if (receiver.held.isEmpty()) {
                world.schedule().after(world.network().delayUs() + 50_000, () -> release(connection, receiver));
            }
            receiver.held.add(frame);
            return;
        }
        deliver(receiver, frame);
    }

    private static void release(Connection connection, End receiver) {
        Node from = connection.other(receiver).node;
        World world = receiver.node.world();
        if (!receiver.isOfThisLife() || !receiver.open) {
            receiver.held.forEach(frame -> receiver.node.run(receiver.life, () -> lose(receiver, frame)));
            receiver.held.clear();
        } else if (!world.network().isOpen(from.index(), receiver.node.index())) {
            world.schedule().after(world.network().delayUs() + 200_000, () -> release(connection, receiver));
        } else {
            for (byte[] frame = receiver.held.poll(); frame != null; frame = receiver.held.poll()) {
                deliver(receiver, frame);
            }
        }
    }

    private static void deliver(End receiver, byte[] frame) {
        if (receiver.isOfThisLife()) {
            receiver.node.run(receiver.life, () -> receiver.node.links().take(receiver, frame));
        }
    }

    private void take(End receiver, byte[] frame) {
        if (!receiver.open) {
            lose(receiver, frame);
            return;
        }
        receiver.lastHeardUs = world.schedule().nowUs();
        checksum.reset();
        checksum.update(frame);
        world.trail().mix(checksum.getValue());
        receiver.reader.feed(frame);
        read(receiver, frame, () -> receiver.loop.receive(receiver.shown().node(), receiver.reader));
        node.authority().volume().witness(receiver.shown().volume().volume(), receiver.reader.syncedCommit());
    }

    /** Loses the messages but not their texts, because this end may still open, and TCP would have left no gap. */
    private static void lose(End receiver, byte[] frame) {
        var reader = new FrameReader(receiver.received);
        reader.feed(frame);
        read(receiver, frame, () -> reader.drain(0, _ -> {}));
    }

    /** A frame that arrives twice, as none does with TCP, may name a text that its first copy has displaced. */
    @SuppressWarnings("ReferenceEquality")
    private static void read(End receiver, byte[] frame, Runnable drain) {
        try {
            drain.run();
        } catch (MalformedException malformed) {
            Violation.unless(frame == receiver.lastFrame, "link: %s cannot read a frame: %s", receiver.node, malformed);
        }
        receiver.lastFrame = frame;
    }
}
