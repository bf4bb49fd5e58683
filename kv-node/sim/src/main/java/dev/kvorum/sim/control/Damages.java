package dev.kvorum.sim.control;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.node.discard.DiscardConfig;
import dev.kvorum.core.ring.change.Row;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.swarm.LostVolumes;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Damages volumes where only the file check notices it, often several at once, and fills disks that hold a former
 * store. It carries out what the nodes decide to discard, and checks that this cannot be the last copy of a write.
 */
final class Damages {

    private static final int MAX_DAMAGES = 4;

    private final World world;
    private final LostVolumes volumes;
    private final Dice dice;
    private final Blows blows;
    private final List<VolumeId> damaged = new ArrayList<>();
    private final List<VolumeId> givenUp = new ArrayList<>();
    private final List<VolumeId> known = new ArrayList<>();
    private final List<VolumeId> cramped = new ArrayList<>();

    Damages(World world, LostVolumes volumes, Dice dice) {
        this.world = world;
        this.volumes = volumes;
        this.dice = dice;
        this.blows = new Blows(world.schedule(), dice);
    }

    void begin() {
        world.nodes().forEach(node -> known.add(volumeOf(node)));
        blows.repeat(4_000, this::strike);
        blows.repeat(100, () -> world.nodes().forEach(this::crampIfNew));
    }

    void end() {
        blows.end();
    }

    private void strike() {
        for (int count = dice.between(1, 3); count > 0 && damaged.size() < MAX_DAMAGES; count--) {
            Node node = dice.pick(world.nodes());
            world.tellClient(() -> "---- the volume of " + node + " is damaged");
            damaged.add(volumeOf(node));
        }
    }

    private void crampIfNew(Node node) {
        VolumeId volume = volumeOf(node);
        if (!known.contains(volume)) {
            known.add(volume);
            if (dice.chance(500)) {
                cramped.add(volume);
                node.disk().fill();
            }
        }
    }

    boolean isDamaged(Node node) {
        return damaged.contains(volumeOf(node));
    }

    boolean isGivenUp(Node node) {
        return givenUp.contains(volumeOf(node));
    }

    /** Whether the former store fills the node's disk. */
    boolean lacksRoom(Node node) {
        return cramped.contains(volumeOf(node));
    }

    /** With a W of 1, nodes rightly keep everything, and so does the authority's only voter. */
    boolean areHealed() {
        boolean mayDiscard = world.authority().latest().weakestWrite() > 1;
        return world.nodes().stream()
                .noneMatch(node ->
                        isGivenUp(node) || (mayDiscard && ((isDamaged(node) && !votesAlone(node)) || lacksRoom(node))));
    }

    /** The process ends a little later, as a real one does. Until then it still answers other nodes. */
    void onGivenUp(Node node, long calledUs) {
        VolumeId volume = volumeOf(node);
        givenUp.add(volume);
        requireOtherCopies(node, "gives up its volume", calledUs, row -> row.isComplete(node.id()));
        requireOtherVoters(node, calledUs);
        world.schedule().after(dice.between(0L, dice.of(1_000, 1_500_000)), () -> {
            if (volume.equals(volumeOf(node)) && !volumes.replace(node)) {
                // Other disks have failed since, and without this one the checkers would have no data left to check.
                givenUp.remove(volume);
                node.kill();
                node.start();
            }
        });
    }

    void onFormerDeleted(Node node, long calledUs) {
        requireOtherCopies(
                node, "deletes its former store", calledUs, row -> row.readSet().contains(node.id()));
        cramped.remove(volumeOf(node));
        node.disk().free();
    }

    /**
     * Requires N−W+1 intact copies of each shard that the discarded data may belong to, with the lowest W that the node
     * knows of. Nothing can be required if a disk has failed by itself since the node called the roll.
     */
    private void requireOtherCopies(Node node, String deed, long calledUs, Predicate<Row> held) {
        world.tellClient(() -> node + " " + deed);
        world.trail().mix(node.index());
        long answerUs = DiscardConfig.STANDARD.answerMs() * 1_000L;
        if (calledUs >= 0
                && volumes.diskFailedUs() >= Math.max(calledUs, world.schedule().nowUs() - answerUs)) {
            return;
        }
        int write = node.decided().state().weakestWrite();
        for (Row row : world.decisions().newest().rows()) {
            if (held.test(row) && intactCopies(row) < row.toSeeAll(write)) {
                throw new Violation("discard: " + node + " " + deed + ", although shard " + row.shard() + " has only "
                        + intactCopies(row) + " intact copies left, and W is " + write);
            }
        }
    }

    private boolean votesAlone(Node node) {
        return world.authority().latest().voters().equals(List.of(node.id()));
    }

    private void requireOtherVoters(Node node, long calledUs) {
        Configuration members = node.authority().members();
        List<ReplicaId> left = world.nodes().stream()
                .filter(other -> !isGivenUp(other))
                .map(other -> other.authority().volume().replica())
                .toList();
        boolean isNeeded = members.isVoter(node.authority().volume().replica()) && !members.isMajority(left);
        Violation.unless(
                !isNeeded || volumes.diskFailedUs() >= Math.max(0, calledUs),
                "discard: %s takes the authority's majority with it",
                node);
    }

    private long intactCopies(Row row) {
        return world.nodes().stream()
                .filter(node -> row.isComplete(node.id()) && !isGivenUp(node) && !volumes.isUnnoticed(node))
                .count();
    }

    private static VolumeId volumeOf(Node node) {
        return node.authority().volume().id();
    }
}
