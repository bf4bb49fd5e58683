package dev.kvorum.sim.swarm;

import dev.kvorum.core.authority.command.Cause;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Move;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.authority.Volume;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/** Destroys the volumes of nodes, but leaves each shard a complete replica, and the authority its majority. */
public final class LostVolumes {

    private final World world;
    private final Administrator administrator;
    private final Blows blows;
    private final Dice dice;
    private int volumesToLose;
    private int wipes;
    private long diskFailedUs = -1;

    LostVolumes(World world, Administrator administrator, Blows blows, Dice dice) {
        this.world = world;
        this.administrator = administrator;
        this.blows = blows;
        this.dice = dice;
        this.volumesToLose = dice.of(1, 2, 2, 4);
    }

    private AuthorityState state() {
        return world.authority().latest();
    }

    /** The virtual time at which a volume was last lost without its node's decision; -1 if none was. */
    public long diskFailedUs() {
        return diskFailedUs;
    }

    /** Whether the node's data are gone, and the authority has not registered a new volume yet. */
    public boolean isUnnoticed(Node node) {
        Volume volume = node.authority().volume();
        return volume.isOldCopy() || volume.isNewTo(state());
    }

    /** Hits at most W−1 disks in a run, so that one replica keeps each acknowledged write. */
    private void wipe(Node node) {
        if (wipes + 1 < world.settings().write() && replace(node, blank(node))) {
            wipes++;
        }
    }

    /**
     * Once shards move, half of the calls wait for a random stage of a move, and then hit its source or target. The
     * stages are so short that a loss at a random time would seldom hit one.
     */
    void strike(Fault fault, Node node) {
        boolean moves = !state().history().changes().isEmpty();
        if (fault == Fault.WIPE) {
            wipe(node);
        } else if (moves && dice.chance(500)) {
            ambush(dice.pick(List.of(Move.Stage.values())));
        } else if (!moves && dice.chance(250)) {
            Volume backup = node.authority().volume().backup();
            blows.after(dice.between(300, 2_000), () -> restore(node, backup));
        } else {
            lose(node);
        }
    }

    private void ambush(Move.Stage stage) {
        for (Row row : world.decisions().newest().rows()) {
            Move move = row.move();
            if (move != null && move.stage() == stage) {
                lose(world.nodes().get(world.indexOf(dice.chance(500) ? move.source() : move.target())));
                return;
            }
        }
        blows.after(2, () -> ambush(stage));
    }

    /** Puts the backup in place only if each other node could tell that it is old. */
    private void restore(Node node, Volume backup) {
        boolean isSeen = world.nodes().stream()
                .allMatch(
                        other -> other == node || other.authority().volume().witnessed(backup.id()) > backup.synced());
        if (isSeen
                && backup.id().equals(node.authority().volume().id())
                && state().history().changes().isEmpty()) {
            lose(node, backup);
        }
    }

    private void lose(Node node) {
        lose(node, dice.chance(300) ? blank(node) : successor(node));
    }

    private void lose(Node node, Volume next) {
        if (volumesToLose > 0 && replace(node, next)) {
            volumesToLose--;
            diskFailedUs = world.schedule().nowUs();
        }
    }

    private Volume blank(Node node) {
        return Volume.blank(
                world.authority().mintNode(node.index()), world.authority().mintVolume());
    }

    private Volume successor(Node node) {
        return node.authority().volume().successor(world.authority().mintVolume());
    }

    /** Replaces a volume that its node has given up. Returns false and does nothing if it cannot be spared. */
    public boolean replace(Node node) {
        return replace(node, successor(node));
    }

    private boolean replace(Node node, Volume next) {
        VolumeId former = node.authority().volume().id();
        // A new volume would have forgotten the commit number by which an old copy is recognised.
        boolean isWitness =
                world.nodes().stream().anyMatch(any -> any.authority().volume().isOldCopy());
        if (isWitness
                || !state().isCurrent(node.id(), former)
                || !othersAreComplete(node)
                || !world.authority().canSpare(node.authority())) {
            return false;
        }
        node.replaceVolume(next);
        long backUs = dice.between(10_000L, dice.of(100_000, 1_000_000, 5_000_000));
        if (dice.chance(400)) {
            Command lost = new Command.DeclareLost(node.id(), former, Cause.VOLUME_GONE);
            world.schedule().after(dice.between(0L, backUs), () -> administrator.send(lost));
        }
        world.schedule().after(backUs, node::start);
        return true;
    }

    private boolean othersAreComplete(Node node) {
        List<NodeId> gone = world.nodes().stream()
                .filter(any -> any == node || isUnnoticed(any))
                .map(Node::id)
                .toList();
        for (Row row : state().rows()) {
            List<NodeId> complete = new ArrayList<>(row.voters());
            Move move = row.move();
            if (move != null && gone.stream().anyMatch(move::involves)) {
                complete.removeIf(move::involves);
            }
            if (gone.containsAll(complete)) {
                return false;
            }
        }
        return true;
    }
}
