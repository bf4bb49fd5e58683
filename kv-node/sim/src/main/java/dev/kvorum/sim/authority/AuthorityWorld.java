package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.AuthorityCodec;
import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.consensus.packet.ConsensusCodec;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Level;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Costs;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.Network;
import dev.kvorum.sim.engine.SimulatedWorld;
import dev.kvorum.sim.engine.Trail;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The simulated nodes of one cluster, the impostors that try to join it, their network, and all pending events. */
final class AuthorityWorld extends SimulatedWorld {

    static final String CLUSTER = "c-1";

    /**
     * The lowest network address of a simulated client; nodes have the addresses below it. A client's address is also
     * the low part of its id.
     */
    static final int FIRST_CLIENT = 1_000;

    private static final String HOST = "host-";
    private static final int ZONES = 3;

    private final AuthoritySettings settings;
    private final AuthorityShells shells;
    private final AuthorityClients clients;
    private final Bootstrap document;
    private final List<AuthorityNode> nodes = new ArrayList<>();
    private final List<Impostor> impostors = new ArrayList<>();

    AuthorityWorld(AuthoritySettings settings, Luck luck, Trail trail) {
        super(new Network(settings.network(), settings.nodes(), luck.network()), trail);
        this.settings = settings;
        document = document(settings.nodes());
        shells = new AuthorityShells(document, settings.log(), settings.syncMostUs(), new Costs(settings.nodes()));
        clients = new AuthorityClients(this, luck.load());
        for (int address = 0; address < settings.nodes(); address++) {
            nodes.add(new AuthorityNode(this, address, luck.nodes().split()));
        }
    }

    static NodeId idOf(int address) {
        return new NodeId((address + 1L) << 56, 0, address);
    }

    static RingNode place(int address) {
        int base = 10_000 + 10 * address;
        return new RingNode(
                idOf(address),
                "n-" + address,
                "zone-" + (char) ('a' + address % ZONES),
                1,
                HOST + address,
                new Ports(base, base + 1, base + 2, base + 3, base + 4));
    }

    private static Bootstrap document(int nodes) {
        List<RingNode> places =
                IntStream.range(0, nodes).mapToObj(AuthorityWorld::place).toList();
        List<NodeId> voters =
                places.stream().limit(nodes >= 5 ? 5 : 3).map(RingNode::id).toList();
        return new Bootstrap(
                CLUSTER,
                1,
                8,
                3,
                Level.QUORUM,
                Level.QUORUM,
                Durability.FSYNC,
                places,
                voters,
                List.of(BucketSettings.named("default")));
    }

    AuthoritySettings settings() {
        return settings;
    }

    Bootstrap document() {
        return document;
    }

    AuthorityChecker checker() {
        return shells.checker;
    }

    AuthorityShells shells() {
        return shells;
    }

    AuthorityClients clients() {
        return clients;
    }

    List<AuthorityNode> nodes() {
        return nodes;
    }

    void add(Impostor impostor) {
        impostors.add(impostor);
        impostor.tick();
    }

    VolumeId mintVolume() {
        return shells.mintVolume();
    }

    NodeId mintNode(int address) {
        return shells.mintNode(address);
    }

    SortedSet<NodeId> alive() {
        TreeSet<NodeId> alive = new TreeSet<>();
        nodes.stream().filter(AuthorityNode::isUp).forEach(node -> alive.add(node.volume().node));
        return alive;
    }

    /**
     * The highest commit number that the node with this volume has told any node that runs now. Each Raft packet is
     * delivered with the commit number of its sender. The number only grows, so a volume that shows a lower one is an
     * old copy.
     */
    long highestSeenOf(Volume volume) {
        long highest = 0;
        for (AuthorityNode node : nodes) {
            if (node.isUp()) {
                highest = Math.max(highest, node.volume().witnessed(volume.id));
            }
        }
        return highest;
    }

    // ---- packets and messages

    void send(AuthorityNode from, ConsensusPacket packet) {
        byte[] bytes = ConsensusCodec.encode(packet);
        trail.mix(bytes.length * 31L + packet.term());
        int to = packet.to().node().low();
        long synced = from.volume().syncedCommit;
        VolumeId sender = from.volume().id;
        deliver(from.address(), to, () -> nodes.get(to).receive(ConsensusCodec.decode(bytes), sender, synced));
    }

    /**
     * Sends a message to the node or client with this id. An impostor, a process from outside the cluster that tries to
     * register under the same id, gets the message too. The run can then check what the cluster answers to the
     * impostor.
     */
    void send(AuthorityNode from, NodeId to, AuthorityMessage message) {
        byte[] bytes = AuthorityCodec.encode(message);
        trail.mix(bytes.length);
        NodeId sender = from.volume().node;
        if (to.low() >= FIRST_CLIENT) {
            sendDatagram(() -> clients.receive(AuthorityCodec.decode(bytes)));
            return;
        }
        if (to.low() < nodes.size()) {
            deliver(from.address(), to.low(), () -> nodes.get(to.low()).receive(sender, AuthorityCodec.decode(bytes)));
        }
        for (Impostor impostor : impostors) {
            if (impostor.claims(to)) {
                sendDatagram(() -> impostor.receive(sender, AuthorityCodec.decode(bytes)));
            }
        }
    }

    /** Sends a message to the process at this address, whichever node it belongs to. */
    void call(AuthorityNode from, String host, AuthorityMessage message) {
        byte[] bytes = AuthorityCodec.encode(message);
        if (host.startsWith(HOST)) {
            int address = Integer.parseInt(host.substring(HOST.length()));
            NodeId sender = from.volume().node;
            deliver(from.address(), address, () -> nodes.get(address).receive(sender, AuthorityCodec.decode(bytes)));
        }
    }

    /**
     * Sends a message to a node from a process outside the cluster: a client or an impostor. Network partitions between
     * nodes do not stop the message.
     */
    void sendFromOutside(NodeId sender, NodeId to, AuthorityMessage message) {
        byte[] bytes = AuthorityCodec.encode(message);
        if (to.low() < nodes.size()) {
            sendDatagram(() -> nodes.get(to.low()).receive(sender, AuthorityCodec.decode(bytes)));
        }
    }

    private void deliver(int from, int to, Action delivery) {
        sendDatagram(() -> {
            if (network.isOpen(from, to)) {
                delivery.run();
            }
        });
    }
}
