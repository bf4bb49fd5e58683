package dev.kvorum.sim.backup;

import dev.kvorum.core.backup.job.JointCut;
import dev.kvorum.core.lane.cut.CutOrder;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.transactions.TransactionRun;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;

/**
 * Aims transactions and faults at the steps of a joint cut, which are too short for chance to hit. It strikes only in
 * runs with busy transactions, and only the first joint cut of each backup, so it can go on after the other faults.
 */
final class CutAmbushes {
    private final World world;
    private final TransactionRun transactions;
    private final Dice dice;
    private boolean staggers;

    CutAmbushes(World world, TransactionRun transactions, Dice dice) {
        this.world = world;
        this.transactions = transactions;
        this.dice = dice;
    }

    /** In every third backup the shards reopen early, as under clocks that run fast. */
    CutOrder hurried(CutOrder cut) {
        return mayStrike() && world.authority().latest().jobs().ended() % 3 == 1
                ? new CutOrder(
                        cut.shard(),
                        cut.slots(),
                        cut.epoch(),
                        cut.weakestWrite(),
                        cut.least(),
                        dice.of(5, 40),
                        cut.isBase())
                : cut;
    }

    /** Whether a snapshot turns out to be unreadable. */
    boolean damagesPin() {
        return mayStrike()
                && dice.chance(300 / world.authority().latest().shards().size());
    }

    /** Also without busy transactions, lets the shards pause so far apart that a connection writes in between. */
    void stagger() {
        staggers = true;
    }

    /** Lets a shard close or pin in the midst of a transaction. */
    void resume(Node node, Action step) {
        if (mayStrike()) {
            transactions.provoke();
            node.later(dice.between(0L, dice.of(5_000, 30_000, 100_000)), step);
        } else if (staggers && joint().number() == 1) {
            node.later(dice.between(0L, 150_000L), step);
        } else {
            step.run();
        }
    }

    void onWaits() {
        if (mayStrike() && joint().seeksSources()) {
            transactions.provoke();
        }
    }

    /** Holds a commit up, so that its intent is there when the shard closes. The authority's leader stays in reach. */
    void onCommit(Node coordinator, int slot) {
        if (!mayStrike() || !(joint().seeksSources() || joint().holdsMoves())) {
            return;
        }
        NodeId home = coordinator.home(coordinator.ring().shardOf(slot));
        Node participant = home == null ? coordinator : world.nodes().get(world.indexOf(home));
        if (participant != coordinator && !leads(coordinator) && !leads(participant)) {
            Action heal = () -> world.network().heal(coordinator.index(), participant.index());
            world.network().cut(coordinator.index(), participant.index());
            world.schedule().after(dice.between(300_000L, 700_000L), heal);
        }
    }

    private static boolean leads(Node node) {
        return node.authority().leads();
    }

    private boolean mayStrike() {
        return transactions.isBusy() && joint().number() == 1;
    }

    private JointCut joint() {
        return world.authority().latest().jobs().cut();
    }
}
