package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.consensus.packet.ConsensusCodec;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.Network;
import dev.kvorum.sim.engine.SimulatedWorld;
import dev.kvorum.sim.engine.Trail;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The simulated nodes of one Raft group, their network, and all pending events. */
final class GroupWorld extends SimulatedWorld {

    /** The number of the Raft group. Packets carry it, and a run simulates only one group. */
    static final int GROUP = 1;

    private final GroupSettings settings;
    private final Mail mail;
    private final GroupChecker checker;
    private final List<GroupNode> nodes = new ArrayList<>();

    GroupWorld(GroupSettings settings, Luck luck, Trail trail) {
        super(new Network(settings.network(), settings.nodes(), luck.network()), trail);
        this.settings = settings;
        mail = new Mail(this, settings.faults().contains(GroupFault.REPLAY));
        TreeSet<ReplicaId> voters = new TreeSet<>();
        for (int index = 0; index < settings.voters(); index++) {
            voters.add(GroupNode.idOf(index, 0));
        }
        Configuration founding = Configuration.ofVoters(voters);
        checker = new GroupChecker(this, founding);
        for (int index = 0; index < settings.nodes(); index++) {
            Configuration known = index < settings.voters() ? founding : Configuration.NONE;
            nodes.add(new GroupNode(this, index, known, luck.disks().split()));
        }
    }

    GroupSettings settings() {
        return settings;
    }

    Mail mail() {
        return mail;
    }

    GroupChecker checker() {
        return checker;
    }

    List<GroupNode> nodes() {
        return nodes;
    }

    List<GroupNode> leaders() {
        return nodes.stream().filter(GroupNode::leads).toList();
    }

    boolean has(GroupShellFlaw flaw) {
        return settings.flaw() == flaw;
    }

    /** Whether the disk of this replica is still in some node, and undamaged. The node may be down at the moment. */
    boolean isHere(ReplicaId id) {
        return !checker.isDamaged(id)
                && nodes.stream().anyMatch(node -> node.id().equals(id));
    }

    // ---- packets

    void send(ConsensusPacket packet) {
        byte[] bytes = ConsensusCodec.encode(packet);
        trail.mix(bytes.length * 31L + packet.term());
        int from = indexOf(packet.from());
        int to = indexOf(packet.to());
        if (network.losesDatagram()) {
            return;
        }
        deliver(from, to, bytes);
        if (network.doubles()) {
            deliver(from, to, bytes);
        }
    }

    private void deliver(int from, int to, byte[] bytes) {
        schedule.after(network.delayUs(), () -> {
            if (network.isOpen(from, to)) {
                mail.arrive(to, bytes);
            }
        });
    }

    private static int indexOf(ReplicaId id) {
        return id.node().low();
    }
}
