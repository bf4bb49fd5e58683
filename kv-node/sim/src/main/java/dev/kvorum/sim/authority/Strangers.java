package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.Arrival;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.sim.engine.Dice;
import java.util.TreeSet;

/**
 * Starts processes that the authority must refuse to register. They use the id of an existing node, run on a copy of a
 * node's volume, or belong to another cluster.
 */
final class Strangers {

    private static final String ELSEWHERE = "elsewhere";

    private final AuthorityWorld world;
    private final Dice dice;
    private final TreeSet<Integer> claimed = new TreeSet<>();

    Strangers(AuthorityWorld world, Dice dice) {
        this.world = world;
        this.dice = dice;
    }

    /**
     * Whether an impostor on a new volume has used this node's id in this run. If so, the simulation must not declare
     * the node's volume lost, because the cluster would then rightly accept the impostor as the node.
     */
    boolean areAfter(AuthorityNode node) {
        return claimed.contains(node.address());
    }

    /** Starts a process on a new volume, at another address, that tries to register under the id of this node. */
    void steal(AuthorityNode node) {
        NodeEntry known = world.checker().latest().node(AuthorityWorld.idOf(node.address()));
        if (known != null && known.isCurrent() && known.registered() != null && !node.isAway()) {
            claimed.add(node.address());
            VolumeStart start = new VolumeStart(world.mintVolume(), 1, dice.any(), 0);
            appear(new Arrival.Anew(start(known.node(), AuthorityWorld.CLUSTER, start)));
        }
    }

    /**
     * Starts a second process at another address, on a copy of the node's volume. The clone asks to be registered with
     * the same count of starts that the original node has already registered.
     */
    void startClone(AuthorityNode node) {
        NodeEntry known = world.checker().latest().node(node.volume().node);
        VolumeStart original = known == null ? null : known.registered();
        if (known != null && known.isCurrent() && original != null) {
            VolumeStart copied =
                    new VolumeStart(original.volume(), original.boot(), dice.any(), node.volume().syncedCommit);
            appear(new Arrival.Kept(start(known.node(), AuthorityWorld.CLUSTER, copied)));
        }
    }

    /** Lets a node of another cluster ask to be registered. Sometimes it has the name or even the id of this node. */
    void confuse(AuthorityNode node) {
        RingNode place = AuthorityWorld.place(node.address());
        NodeId id = dice.chance(500) ? place.id() : world.mintNode(world.nodes().size());
        String name = dice.chance(500) ? place.name() : "foreigner";
        RingNode foreign = new RingNode(id, name, place.zone(), 1, ELSEWHERE, place.ports());
        VolumeStart start = new VolumeStart(world.mintVolume(), 1, dice.any(), 0);
        Start arriving = start(foreign, "c-2", start);
        appear(dice.chance(500) ? new Arrival.Kept(arriving) : new Arrival.Anew(arriving));
    }

    private static Start start(RingNode place, String clusterId, VolumeStart volume) {
        RingNode there = new RingNode(place.id(), place.name(), place.zone(), 1, ELSEWHERE, place.ports());
        return new Start(clusterId, 1, there, volume, 1);
    }

    private void appear(Arrival arrival) {
        world.add(new Impostor(world, arrival, dice.split()));
    }
}
