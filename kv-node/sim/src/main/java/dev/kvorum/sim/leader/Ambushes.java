package dev.kvorum.sim.leader;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Cuts;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Disk;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;

/**
 * Faults that strike when a message of leader mode leaves. An election or a round lasts only milliseconds, so faults at
 * random times seldom hit one. They end soon, so that a run has many terms.
 */
final class Ambushes {
    private final World world;
    private final Dice dice;
    private final Blows blows;
    private final Cuts cuts;
    private final int electionsPerMille;
    private final int roundsPerMille;
    private final int failedReadsPerMille;
    private final int transactionsPerMille;
    private final int commitsPerMille;

    Ambushes(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.blows = new Blows(world.schedule(), dice);
        this.cuts = new Cuts(world.network(), world.schedule(), world.nodes().size(), dice.split());
        this.electionsPerMille = dice.of(0, 30, 120) / world.settings().shards();
        this.roundsPerMille = dice.of(0, 2, 8) / (world.isCrossSlot() ? 4 : 1);
        this.failedReadsPerMille = dice.of(0, 0, 0, 700);
        this.transactionsPerMille = world.isCrossSlot() ? dice.of(0, 2, 8) : 0;
        this.commitsPerMille = world.isCrossSlot() ? dice.of(50, 200, 400) : 0;
    }

    void onSent(Node node, int to, ReplicationMessage message) {
        if (message instanceof ReplicationMessage.ReadReplica && !blows.areOver() && dice.chance(failedReadsPerMille)) {
            // A first read that must be repeated lasts long enough for a sweep to overtake it.
            Disk disk = world.nodes().get(to).disk();
            disk.failReads(1_000);
            blows.after(5, () -> disk.failReads(0));
        }
        int perMille = switch (message) {
            case LeaderMessage.Promised _, LeaderMessage.Started _ -> electionsPerMille;
            case LeaderMessage _, ReplicationMessage.WriteReplica _, ReplicationMessage.ReadReplica _ -> roundsPerMille;
            default -> 0;
        };
        if (!blows.areOver() && dice.chance(perMille)) {
            Node victim = dice.chance(500) ? node : world.nodes().get(to);
            blows.after(dice.of(0, 0, 1, 5), () -> strike(victim));
        }
    }

    /**
     * Strikes a coordinator or a participant between the steps of a transaction. A commit is also repeated through a
     * broken link.
     */
    void onRequest(Node node, int slot, TransactionMessage message) {
        NodeId home = blows.areOver() ? null : node.home(node.ring().shardOf(slot));
        if (home == null) {
            return;
        }
        Node other = world.nodes().get(world.indexOf(home));
        if (dice.chance(transactionsPerMille)) {
            blows.after(dice.of(0, 1, 5, 20), () -> strike(dice.chance(500) ? node : other));
        } else if (other != node && message instanceof TransactionMessage.Commit && dice.chance(commitsPerMille / 10)) {
            blows.after(dice.of(0, 1, 5), () -> node.breakLinks(other.index()));
        }
    }

    /** A commit leaves together with the client's answer, so without a delay no client could overtake it. */
    long delayUs(ReplicationMessage message) {
        boolean isCommit = message instanceof ReplicationMessage.Forward forward
                && forward.request().operation() instanceof Operation.Participate(TransactionMessage.Commit _);
        return isCommit && !blows.areOver() && dice.chance(commitsPerMille) ? dice.of(20_000, 100_000, 400_000) : 0;
    }

    private void strike(Node victim) {
        world.tellClient(() -> "---- ambush on " + victim);
        switch (dice.below(8)) {
            case 0 -> briefly(victim::kill, victim::start);
            case 1 -> briefly(victim::losePower, victim::start);
            case 2 -> briefly(victim::pause, victim::resume);
            case 3 -> briefly(() -> victim.slowDisk(100), () -> victim.slowDisk(1));
            case 4 -> victim.breakLinks(dice.below(world.nodes().size()));
            case 5 -> cuts.isolate(victim.index());
            default -> sever(victim);
        }
    }

    /** Intact links would deliver the writes that the node has missed as soon as the network heals. */
    private void sever(Node victim) {
        cuts.isolate(victim.index());
        world.nodes().forEach(other -> other.breakLinks(victim.index()));
    }

    private void briefly(Action fault, Action remedy) {
        fault.run();
        blows.after(dice.between(0, 1_200), remedy);
    }

    /** The caller starts and resumes the nodes, and heals their disks. */
    void end() {
        blows.end();
        cuts.healAll();
    }
}
