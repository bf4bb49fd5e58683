package dev.kvorum.sim.group;

import dev.kvorum.core.consensus.Consensus;
import dev.kvorum.core.consensus.ConsensusInput.Change;
import dev.kvorum.core.consensus.ConsensusInput.HandOver;
import dev.kvorum.core.consensus.Refusal;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ConfigurationChange;
import dev.kvorum.core.consensus.log.ConfigurationChange.AddLearner;
import dev.kvorum.core.consensus.log.ConfigurationChange.Promote;
import dev.kvorum.core.consensus.log.ConfigurationChange.Remove;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.sim.engine.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an administrator who changes the members of the Raft group. It replaces replicas that lost their disks, and
 * makes the wanted nodes voters, but always leaves a majority of working voters. It sends these changes to a node that
 * believes it is the leader.
 */
final class Steward {

    private static final Requests.Asker NOBODY = new Requests.Asker() {
        @Override
        public void onDone(Registers state) {}

        @Override
        public void onFailed(@Nullable Refusal refusal) {}
    };

    private final GroupWorld world;
    private final Dice dice;
    private final TreeSet<Integer> wanted = new TreeSet<>();
    private final TreeSet<Integer> dead = new TreeSet<>();

    Steward(GroupWorld world, Dice dice) {
        this.world = world;
        this.dice = dice;
        for (int index = 0; index < world.settings().voters(); index++) {
            wanted.add(index);
        }
    }

    void begin() {
        world.schedule().after(dice.between(50_000L, 600_000L), () -> {
            List<GroupNode> leaders = world.leaders();
            if (!leaders.isEmpty()) {
                act(dice.pick(leaders));
            }
            begin();
        });
    }

    /** Picks at random which nodes should be the voters of the Raft group from now on. */
    void wantOthers() {
        wanted.clear();
        for (int index = 0; index < world.nodes().size(); index++) {
            if (dice.chance(600)) {
                wanted.add(index);
            }
        }
        if (wanted.isEmpty()) {
            wanted.add(dice.below(world.nodes().size()));
        }
    }

    /** Called when a node stays dead for good. It keeps its vote, so the group has to work without it. */
    void onDead(GroupNode node) {
        dead.add(node.index());
    }

    boolean isDead(GroupNode node) {
        return dead.contains(node.index());
    }

    void handOver(GroupNode leader) {
        Consensus machine = leader.machine();
        if (machine != null && !machine.configuration().voters().isEmpty()) {
            handOver(leader, dice.pick(new ArrayList<>(machine.configuration().voters())));
        }
    }

    void handOver(GroupNode leader, ReplicaId to) {
        leader.input(new HandOver(leader.requests().add(NOBODY), to));
    }

    /** Whether this Raft configuration needs no further change of voters or learners that could safely be made. */
    boolean isContent(Configuration configuration) {
        return changes(configuration).isEmpty();
    }

    private void act(GroupNode leader) {
        Consensus machine = leader.machine();
        if (machine != null) {
            List<ConfigurationChange> changes = changes(machine.configuration());
            if (!changes.isEmpty()) {
                leader.input(new Change(leader.requests().add(NOBODY), dice.pick(changes)));
            }
        }
    }

    private List<ConfigurationChange> changes(Configuration now) {
        List<ConfigurationChange> changes = new ArrayList<>();
        for (ReplicaId id : now.all()) {
            boolean isGone = !world.isHere(id);
            boolean shouldGo = now.isVoter(id) && !wanted.contains(id.node().low()) && !isDeadHere(id);
            if ((isGone || shouldGo) && mayRemove(now, id)) {
                changes.add(new Remove(id));
            }
        }
        for (GroupNode node : world.nodes()) {
            if (!isUsable(node.id())) {
                continue;
            }
            if (!now.contains(node.id())) {
                changes.add(new AddLearner(node.id()));
            } else if (now.learners().contains(node.id())
                    && wanted.contains(node.index())
                    && usable(now) + 1 >= (now.voters().size() + 1) / 2 + 1) {
                changes.add(new Promote(node.id()));
            }
        }
        return changes;
    }

    private boolean mayRemove(Configuration now, ReplicaId id) {
        if (!now.isVoter(id)) {
            return true;
        }
        int left = now.voters().size() - 1;
        int usableLeft = usable(now) - (isUsable(id) ? 1 : 0);
        return left > 0 && usableLeft >= left / 2 + 1;
    }

    /**
     * Whether the simulation may destroy this node's disk. Every Raft configuration that may still be in use must keep
     * a majority of its voters.
     */
    boolean canSpare(GroupNode node) {
        return world.checker().possible().stream()
                .noneMatch(known -> known.isVoter(node.id()) && usable(known) - 1 < known.majority());
    }

    private int usable(Configuration configuration) {
        return (int) configuration.voters().stream().filter(this::isUsable).count();
    }

    private boolean isUsable(ReplicaId id) {
        return world.isHere(id) && !isDeadHere(id);
    }

    private boolean isDeadHere(ReplicaId id) {
        return dead.contains(id.node().low());
    }
}
