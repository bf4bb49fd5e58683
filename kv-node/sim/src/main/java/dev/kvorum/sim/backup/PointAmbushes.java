package dev.kvorum.sim.backup;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.backup.log.ChangeLog;
import dev.kvorum.core.backup.log.LogChange;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.TransactionAnswer;
import dev.kvorum.core.request.TransactionMessage;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.authority.Agreed;
import dev.kvorum.sim.course.Blows;
import dev.kvorum.sim.engine.Action;
import dev.kvorum.sim.engine.Cuts;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.transactions.TransactionRun;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Aims faults and transactions at the steps of a point, which are too short for chance to hit often. */
final class PointAmbushes {

    private final World world;
    private final TransactionRun transactions;
    private final PointRun.Aim aim;
    private final Dice dice;
    private final Blows blows;
    private final Cuts cuts;
    private final int strikesPerMille;
    private final int lagsPerMille;
    private final int delaysPerMille;

    /** The share of strikes that wait for no point since the last. They mostly leave a gap, and nothing to check. */
    private final int recklessPerMille;

    private Action moveHome = () -> {};
    private int movesPerMille;

    /** A node that has written during the present attempt, and so perhaps in the next interval. */
    private @Nullable Node ahead;

    private boolean isOn;
    private boolean hasSeenPoint;

    /** The node whose disk refuses the next batch, and the one whose runner hangs next while its lanes go on. */
    private @Nullable Node refusing;

    private @Nullable Node hanging;

    /** The node that was restarted last, and the session with which it had recorded. */
    private @Nullable NodeId restarted;

    private long endedSession;

    PointAmbushes(World world, TransactionRun transactions, PointRun.Aim aim, Dice dice) {
        this.world = world;
        this.transactions = transactions;
        this.aim = aim;
        this.dice = dice;
        this.blows = new Blows(world.schedule(), dice);
        this.cuts = new Cuts(world.network(), world.schedule(), world.nodes().size(), dice.split());
        this.strikesPerMille = dice.of(5, 15, 50);
        this.recklessPerMille = dice.of(0, 0, 100, 500);
        this.lagsPerMille = dice.of(0, 10, 40);
        this.delaysPerMille = dice.of(0, 50, 300);
    }

    void begin(Action mover) {
        moveHome = mover;
        isOn = aim != PointRun.Aim.BESIDE;
        // An election after a crash costs the point anyway (rule P7), so most rules matter only in the others.
        if (aim.strikesClosings() && world.leaderBucket() >= 0 && dice.chance(600)) {
            blows.repeat(dice.of(1_000, 3_000), moveHome);
            movesPerMille = dice.of(100, 500);
        }
    }

    /** A last crash comes as the load ends, so that no later change of a key hides that an earlier one is missing. */
    void end() {
        if (isOn && aim.strikesClosings() && hasSeenPoint && dice.chance(700)) {
            anyHome().kill();
        }
        isOn = false;
        blows.end();
        cuts.healAll();
    }

    void onAgreed(Agreed agreed) {
        if (isOn && aim.strikesClosings() && agreed.before().isFounded()) {
            strikeFormerSets(agreed.before(), agreed.after());
        }
        if (!isOn || !(agreed.entry().command() instanceof Command.ChangeTheLog(LogChange change))) {
            return;
        }
        if (aim == PointRun.Aim.AT_RESTARTS) {
            blows.after(dice.of(0, 5, 50), this::restartIfSettled);
            return;
        }
        hasSeenPoint |= change instanceof LogChange.Written
                && agreed.after().changeLog().state() == ChangeLog.State.ARCHIVING;
        if (change instanceof LogChange.Written && ahead != null) {
            Node victim = ahead;
            ahead = null;
            if (hasSeenPoint && world.leaderBucket() < 0 && dice.chance(10 * strikesPerMille)) {
                hasSeenPoint = false;
                blows.after(0, () -> restart(victim));
            }
        }
        if (change instanceof LogChange.Begin && dice.chance(movesPerMille)) {
            blows.after(dice.between(0, 30), moveHome);
        }
        if (change instanceof LogChange.Begin && transactions.isBusy()) {
            blows.after(dice.between(0, 100), transactions::provoke);
        }
        if (dice.chance(strikesPerMille) && (hasSeenPoint || dice.chance(recklessPerMille))) {
            hasSeenPoint = false;
            Node victim = change instanceof LogChange.Closed closed && dice.chance(500)
                    ? world.nodes().get(world.indexOf(closed.node()))
                    : anyHome();
            blows.after(dice.between(0, dice.of(0, 10, 150)), () -> strike(victim));
        }
    }

    void onSent(Node node, ReplicationMessage message) {
        if (isOn && message instanceof ReplicationMessage.WriteReplica) {
            ahead = world.authority().latest().changeLog().closing() == null ? ahead : node;
        }
    }

    /** Restarts a node that has just left a replica set, and one that stays. */
    private void strikeFormerSets(AuthorityState before, AuthorityState after) {
        for (int shard = 0;
                after.epoch() != before.epoch() && shard < before.shards().size();
                shard++) {
            List<NodeId> former = before.shards().get(shard).row().replicas();
            List<NodeId> present = after.shards().get(shard).row().replicas();
            if (hasSeenPoint && !present.containsAll(former) && dice.chance(strikesPerMille)) {
                hasSeenPoint = false;
                NodeId staying = dice.pick(present);
                former.stream()
                        .filter(node -> node.equals(staying) || !present.contains(node))
                        .forEach(node ->
                                blows.after(0, () -> restart(world.nodes().get(world.indexOf(node)))));
            }
        }
    }

    /** The home of a random shard, as a random node sees it. */
    private Node anyHome() {
        Node node = dice.pick(world.nodes());
        NodeId home = node.isServing() ? node.home(dice.below(node.ring().shards())) : null;
        return home == null ? node : world.nodes().get(world.indexOf(home));
    }

    private void strike(Node victim) {
        world.tellClient(() -> "---- ambush at a point on " + victim);
        switch (dice.below(9)) {
            case 0, 1, 2 -> restart(victim);
            case 3, 4 -> {
                cuts.isolate(victim.index());
                // Intact links would deliver what the node has missed, and what it has proposed meanwhile.
                blows.after(dice.between(0, 400), () -> sever(victim));
            }
            case 5, 6 -> refusing = victim;
            case 7 -> hanging = victim;
            default -> {
                victim.pause();
                blows.after(dice.between(0, 2_500), victim::resume);
            }
        }
    }

    private void sever(Node victim) {
        world.nodes().forEach(other -> {
            other.breakLinks(victim.index());
            victim.breakLinks(other.index());
        });
    }

    private void restart(Node victim) {
        victim.kill();
        blows.after(dice.between(0, dice.of(0, 0, 300, 3_000)), victim::start);
    }

    /** As in a rolling restart, the last node must be back, so that the authority knows of its new process. */
    private void restartIfSettled() {
        ChangeLog log = world.authority().latest().changeLog();
        List<NodeId> all = world.nodes().stream().map(Node::id).toList();
        boolean isBack = restarted == null || !log.coverage().has(restarted, endedSession);
        if (world.settings().factor() > 1 && isBack && log.isSettled(all) && dice.chance(200)) {
            Node victim = dice.pick(world.nodes());
            restarted = victim.id();
            endedSession = log.coverage().sessions().getOrDefault(restarted, 0L);
            restart(victim);
        }
    }

    boolean refusesBatch(Node node) {
        boolean refuses = node.equals(refusing);
        refusing = refuses ? null : refusing;
        return refuses;
    }

    /** By so much longer a node does not look at the authority's state, so that others are an interval ahead. */
    long lagUs(Node node) {
        if (isOn && node.equals(hanging)) {
            hanging = null;
            return dice.between(1_000_000L, 8_000_000L);
        }
        return isOn && dice.chance(lagsPerMille) ? dice.between(0L, 500_000L) : 0;
    }

    /** Holds votes and commits up, so that they arrive in the next interval. */
    long delayUs(ReplicationMessage message) {
        int perMille = switch (message) {
            case ReplicationMessage.Forward forward
            when forward.request().operation() instanceof Operation.Participate(TransactionMessage.Commit _) ->
                delaysPerMille;
            case ReplicationMessage.Forwarded(long _, ClientReply.Participated reply, var _, var _)
            when reply.answer() instanceof TransactionAnswer.Done -> delaysPerMille / 4;
            default -> 0;
        };
        return isOn && dice.chance(perMille) ? dice.between(10_000L, 300_000L) : 0;
    }
}
