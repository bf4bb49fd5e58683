package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Cuts;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults into the simulated nodes of the authority at random times, until {@link #stop}. The seed decides which
 * kinds of faults a run has.
 */
final class AuthorityChaos {

    private final AuthorityWorld world;
    private final Dice dice;
    private final Blows blows;
    private final Cuts cuts;
    private final AuthorityShells shells;
    private final Strangers strangers;
    private final List<AuthorityFault> faults;
    private final TreeMap<Integer, Volume> copies = new TreeMap<>();
    private final TreeMap<Integer, Volume> unjudged = new TreeMap<>();
    private final List<Volume> former = new ArrayList<>();

    AuthorityChaos(AuthorityWorld world, Dice dice) {
        this.world = world;
        this.dice = dice;
        blows = new Blows(world.schedule(), dice);
        cuts = new Cuts(world.network(), world.schedule(), world.nodes().size(), dice.split());
        shells = world.shells();
        strangers = new Strangers(world, dice.split());
        faults = new ArrayList<>(world.settings().faults());
    }

    void begin() {
        if (!faults.isEmpty()) {
            blows.repeat(world.settings().strikeMostMs(), this::strike);
        }
    }

    private void strike() {
        AuthorityFault fault = dice.pick(faults);
        AuthorityNode node = dice.pick(world.nodes());
        world.tell("---- " + fault + " " + node);
        switch (fault) {
            case KILL -> kill(node);
            case POWER -> losePower(node);
            case POWER_ALL -> world.nodes().forEach(this::losePower);
            case PAUSE -> blows.pause(node);
            case SPLIT -> cuts.split();
            case ONE_WAY -> cuts.oneWay(node.address());
            case BRIDGE -> cuts.bridge();
            case CLOG -> cuts.clog(node.address());
            case SLOW_DISK -> blows.slowDown(node);
            case CLOCK_JUMP -> node.jump(dice.between(1, 5_000));
            case WIPE -> wipe(node);
            case DAMAGE -> lose(node, () -> damage(node));
            case OLD_COPY -> copyOrRestore(node);
            case ROLLED_BACK -> rollBack();
            case FORMER_VOLUME -> restoreFormer(node);
            case THIEF -> strangers.steal(node);
            case CLONE -> strangers.startClone(node);
            case FOREIGNER -> strangers.confuse(node);
            case LOSS -> lose(node, () -> giveUp(node));
            case FLOOD -> flood();
        }
    }

    private void kill(AuthorityNode node) {
        if (!isUnjudged(node)) {
            blows.kill(node);
        }
    }

    private void losePower(AuthorityNode node) {
        if (!isUnjudged(node)) {
            blows.losePower(node);
        }
    }

    private void flood() {
        faults.remove(AuthorityFault.FLOOD); // inject the burst of 1,000+ admin commands only once per run
        if (faults.isEmpty()) {
            blows.end();
        }
        world.clients().flood();
    }

    // ---- volumes

    private void lose(AuthorityNode node, Action loss) {
        if (!node.isAway() && !isUnjudged(node) && shells.canSpare(node.shell)) {
            node.losePower();
            former.add(node.volume().copy());
            copies.remove(node.address());
            loss.run();
            blows.startLater(node);
        }
    }

    /** Gives the node a new volume. Sometimes that is emptied as well, before the authority has registered it. */
    private void wipe(AuthorityNode node) {
        lose(node, () -> empty(node));
        if (dice.chance(400)) {
            world.nodes().forEach(blows::slowDown);
            blows.after(dice.between(100, 3_000), () -> lose(node, () -> empty(node)));
        }
    }

    private void empty(AuthorityNode node) {
        NodeId id = dice.chance(500) ? world.mintNode(node.address()) : node.volume().node;
        node.replace(Volume.anew(id, world.mintVolume()));
    }

    /**
     * Damages data that the node had synced to its disk: the Raft log from some entry on, or the term and vote. The
     * node's storage reports the damage at the next start.
     */
    private void damage(AuthorityNode node) {
        node.volume().damage = node.volume().spoil(dice, 700);
    }

    private @Nullable Volume takeCopy(AuthorityNode node) {
        Volume copy = copies.get(node.address());
        boolean isOfThis = copy != null && copy.id.equals(node.volume().id);
        if (!isOfThis || dice.chance(200)) {
            copies.put(node.address(), node.volume().copy());
            return null;
        }
        return copy;
    }

    /**
     * Takes a backup of the node's volume, or restores an earlier backup. A backup is restored only if the cluster can
     * tell that it is outdated. The cluster can if another node remembers a higher commit number of this volume than
     * the backup has. For a node that is not a voter, it also can if the authority has registered later starts of the
     * volume.
     */
    private void copyOrRestore(AuthorityNode node) {
        Volume copy = takeCopy(node);
        if (copy == null) {
            return;
        }
        VolumeStart last = registered(node);
        boolean isSeen = world.highestSeenOf(copy) > copy.syncedCommit;
        boolean isCounted = last != null && copy.boot + 1 < last.boot() && !isVoter(copy);
        if (isCounted && dice.chance(700)) {
            lose(node, () -> replaceUnseen(node, copy));
        } else if (isSeen) {
            lose(node, () -> {
                node.replace(copy);
                node.start(); // start while peers that saw its later writes are up, or the restore goes unseen
            });
        }
    }

    /**
     * Rolls a node's volume back to an earlier copy, to test that the authority notices. At each start, a node
     * registers its volume's count of starts and commit number. The copy is given the present count of starts, so the
     * authority can recognise it only by its lower commit number.
     */
    private void rollBack() {
        List<AuthorityNode> others = new ArrayList<>(world.nodes());
        others.removeIf(node -> node.isAway() || isVoter(node.volume()));
        if (others.isEmpty()) {
            return;
        }
        AuthorityNode node = dice.pick(others);
        Volume copy = node.volume().copy();
        blows.after(dice.between(300, 1_500), () -> losePower(node));
        blows.after(dice.between(2_500, 5_000), () -> {
            VolumeStart last = registered(node);
            boolean isOfThis = copy.id.equals(node.volume().id) && !isVoter(copy);
            if (last != null && isOfThis && copy.syncedCommit < last.syncedCommit()) {
                lose(node, () -> {
                    copy.boot = node.volume().boot;
                    replaceUnseen(node, copy);
                });
            }
        });
    }

    private boolean isVoter(Volume volume) {
        return world.checker().latest().voters().contains(volume.node) || shells.isVoter(volume.replica());
    }

    /**
     * Replaces the node's volume by an old copy, and makes all other nodes forget what they have seen of the volume.
     * Then only the count of starts or the commit number that the authority has registered can show that the copy is
     * old. The process is not killed before it tries to register, because each restart raises the copy's count of
     * starts and could hide its age.
     */
    private void replaceUnseen(AuthorityNode node, Volume copy) {
        unjudged.put(node.address(), copy);
        world.nodes().forEach(other -> other.volume().forget(copy.id));
        node.replace(copy);
    }

    private boolean isUnjudged(AuthorityNode node) {
        return node.volume() == unjudged.get(node.address());
    }

    private @Nullable VolumeStart registered(AuthorityNode node) {
        NodeEntry entry = world.checker().latest().node(node.volume().node);
        return entry != null && entry.isOn(node.volume().id) ? entry.registered() : null;
    }

    /**
     * Puts a node's former volume back, after the cluster has given that volume up as lost and the node has got another
     * one.
     */
    private void restoreFormer(AuthorityNode node) {
        for (Volume volume : former) {
            boolean isOfNode = volume.node.equals(node.volume().node) && !volume.id.equals(node.volume().id);
            if (isOfNode && world.checker().isGivenUp(volume.id) && !shells.isVoter(volume.replica())) {
                former.remove(volume);
                lose(node, () -> node.replace(volume));
                return;
            }
        }
    }

    /**
     * Stops the node, and lets a simulated administrator declare its volume lost. After the authority has accepted
     * that, the node comes back on the same volume.
     */
    private void giveUp(AuthorityNode node) {
        if (strangers.areAfter(node)) {
            return;
        }
        node.leave();
        declareLost(node);
    }

    private void declareLost(AuthorityNode node) {
        Volume volume = node.volume();
        NodeEntry entry = world.checker().latest().node(volume.node);
        boolean isAgreed = entry != null && (!entry.isOn(volume.id) || !entry.isCurrent());
        if (isAgreed || entry == null) {
            world.schedule().after(dice.between(0L, 2_000_000L), node::comeBack);
            return;
        }
        world.clients().sayLost(dice.pick(world.nodes()), volume);
        world.schedule().after(dice.between(200_000L, 800_000L), () -> declareLost(node));
    }

    // ---- the end of the faults

    /** Ends all faults. Data that were lost stay lost. */
    void stop() {
        blows.end();
        cuts.healAll();
        world.network().becomeCalm();
        for (AuthorityNode node : world.nodes()) {
            node.resume();
            node.slowDisk(1);
            node.start();
        }
    }

    /**
     * Stops all nodes and empties the volumes of a majority of the Raft voters. Returns a voter that kept its volume,
     * from which an administrator can recover the authority by force.
     */
    AuthorityNode loseMajority() {
        List<NodeId> voters = world.checker().latest().voters();
        List<AuthorityNode> seats = new ArrayList<>(world.nodes());
        seats.removeIf(node -> !voters.contains(node.volume().node));
        world.nodes().forEach(AuthorityNode::leave);
        AuthorityNode survivor = seats.remove(dice.below(seats.size()));
        for (int lost = voters.size() / 2 + 1; lost > 0; lost--) {
            empty(seats.remove(dice.below(seats.size())));
        }
        world.tell("---- the majority is gone, left is " + survivor);
        return survivor;
    }
}
