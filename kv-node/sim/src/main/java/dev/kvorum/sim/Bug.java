package dev.kvorum.sim;

import dev.kvorum.core.authority.AuthorityFlaw;
import dev.kvorum.core.consensus.ConsensusFlaw;
import dev.kvorum.core.lane.ReplicationFlaw;
import dev.kvorum.core.node.LoopFlaw;
import dev.kvorum.sim.authority.AuthorityRun;
import dev.kvorum.sim.course.Course;
import dev.kvorum.sim.group.GroupFlaws;
import dev.kvorum.sim.group.GroupRun;
import dev.kvorum.sim.group.GroupShellFlaw;
import dev.kvorum.sim.swarm.Scenario;
import dev.kvorum.sim.world.Dice;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.ShellFlaw;
import dev.kvorum.sim.world.Trail;
import dev.kvorum.sim.world.WorldSettings.Flaws;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A known bug to plant into a run, and the scenarios in which to look for it. The simulator plants such bugs one at a
 * time to prove that its checkers find them (mutation testing). At most one of the three fields holds a bug; in a
 * normal run none does.
 */
record Bug(Flaws flaws, GroupFlaws group, @Nullable AuthorityFlaw authority) {

    /**
     * Bugs that only show when a replica comes back without its data, or when R or W of a bucket changes.
     */
    private static final List<ReplicationFlaw> OF_ROWS = List.of(
            ReplicationFlaw.INCOMPLETE_VOTES,
            ReplicationFlaw.INCOMPLETE_HOME,
            ReplicationFlaw.TAKE_OVER_COUNTS_INCOMPLETE,
            ReplicationFlaw.SETTLED_AT_ONCE,
            ReplicationFlaw.EQUAL_EPOCH_IGNORED,
            ReplicationFlaw.FORMER_ACKS_COUNT,
            ReplicationFlaw.LOSS_UNNOTICED,
            ReplicationFlaw.FALLEN_LEVEL_UNNOTICED,
            ReplicationFlaw.HELD_BY_INCOMPLETE,
            ReplicationFlaw.REBUILT_BEFORE_BARRIER,
            ReplicationFlaw.REBUILT_FROM_ONE);

    /**
     * Bugs that let two nodes coordinate writes of one shard at the same time. That is allowed while nodes or links
     * fail. So only the scenario {@link Scenario#MOVES}, in which nothing fails, can find them.
     */
    private static final List<ReplicationFlaw> OF_MOVES = List.of(
            ReplicationFlaw.NOBODY_YIELDS, ReplicationFlaw.FORMER_HOME_GOES_ON, ReplicationFlaw.ANYBODY_IS_HOME);

    /** Bugs by which two nodes act as the home of a shard while a link is broken. */
    private static final List<ReplicationFlaw> OF_PARTITIONS =
            List.of(ReplicationFlaw.BACKS_TWO_HOMES, ReplicationFlaw.ANY_ACK_COUNTS);

    /** Bugs of anti-entropy. */
    private static final EnumSet<ReplicationFlaw> OF_TREES =
            EnumSet.range(ReplicationFlaw.TREE_KEEPS_FORMER, ReplicationFlaw.FETCH_SKIPS_TOMBSTONES);

    private static final EnumSet<ReplicationFlaw> OF_REMOVAL =
            EnumSet.range(ReplicationFlaw.REMOVED_UNCONFIRMED, ReplicationFlaw.HORIZON_NOT_COPIED);

    private static final EnumSet<ReplicationFlaw> OF_HINTS =
            EnumSet.range(ReplicationFlaw.HINT_DELETED_WHEN_SENT, ReplicationFlaw.SLOPPY_UNSAID);

    static final Bug NONE = new Bug(Flaws.NONE, GroupFlaws.NONE, null);

    /** Every bug that the simulator can plant. */
    static List<Bug> planted() {
        List<Bug> planted = new ArrayList<>();
        for (ReplicationFlaw flaw : ReplicationFlaw.values()) {
            planted.add(new Bug(new Flaws(flaw, null, null, null), GroupFlaws.NONE, null));
        }
        for (LoopFlaw flaw : LoopFlaw.values()) {
            planted.add(new Bug(new Flaws(null, null, flaw, null), GroupFlaws.NONE, null));
        }
        for (ShellFlaw flaw : ShellFlaw.values()) {
            planted.add(new Bug(new Flaws(null, null, null, flaw), GroupFlaws.NONE, null));
        }
        for (ConsensusFlaw flaw : ConsensusFlaw.values()) {
            planted.add(new Bug(Flaws.NONE, new GroupFlaws(flaw, null), null));
        }
        for (GroupShellFlaw flaw : GroupShellFlaw.values()) {
            planted.add(new Bug(Flaws.NONE, new GroupFlaws(null, flaw), null));
        }
        for (AuthorityFlaw flaw : AuthorityFlaw.values()) {
            planted.add(new Bug(Flaws.NONE, GroupFlaws.NONE, flaw));
        }
        return planted;
    }

    /** Bugs are looked for with as little healing as they need, because more would hide them. */
    static Healing healing(Flaws flaws, Dice dice) {
        if (flaws.equals(Flaws.NONE)) {
            return Healing.any(dice);
        }
        if (OF_REMOVAL.contains(flaws.replication())) {
            return Healing.all(dice);
        }
        if (OF_HINTS.contains(flaws.replication())) {
            return Healing.hintsAlone(dice);
        }
        return OF_TREES.contains(flaws.replication()) ? Healing.antiEntropyAlone(dice) : Healing.LEAST;
    }

    Verdict run(long seed, Scenario scenario, Trail trail) {
        return Verdict.of(seed, course(seed, scenario, trail), trail);
    }

    private Course course(long seed, Scenario scenario, Trail trail) {
        return switch (scenario) {
            case CONSENSUS -> GroupRun.consensus(seed, group, trail);
            case ADVERSARY -> GroupRun.adversary(seed, group, trail);
            case AUTHORITY -> new AuthorityRun(seed, authority, trail);
            case CALM,
                    CRASH,
                    RESTART,
                    COLD,
                    PARTITION,
                    PAUSE,
                    DISK,
                    CLOCK,
                    FENCING,
                    SWARM,
                    ROWS,
                    MOVES,
                    REPAIR,
                    HINTS -> new SeedRun(seed, scenario, flaws, trail);
        };
    }

    /**
     * The scenario in which this seed looks for the bug. Most bugs are looked for in several scenarios in turn, because
     * no one knows beforehand under which faults a bug shows first.
     */
    Scenario scenarioOf(long seed) {
        if (authority != null) {
            return Scenario.AUTHORITY;
        }
        if (!group.equals(GroupFlaws.NONE)) {
            return seed % 2 == 0 ? Scenario.CONSENSUS : Scenario.ADVERSARY;
        }
        if (flaws.replication() != null && OF_MOVES.contains(flaws.replication())) {
            return Scenario.MOVES;
        }
        if (flaws.replication() != null && OF_PARTITIONS.contains(flaws.replication())) {
            return Scenario.PARTITION;
        }
        if (OF_HINTS.contains(flaws.replication()) || OF_REMOVAL.contains(flaws.replication())) {
            return flaws.replication() == ReplicationFlaw.HORIZON_NOT_COPIED ? Scenario.REPAIR : Scenario.HINTS;
        }
        boolean isOfRows = flaws.replication() == null
                ? flaws.shell() == ShellFlaw.NEW_VOLUME_UNDER_OLD_ROWS
                : OF_ROWS.contains(flaws.replication());
        return isOfRows ? Scenario.ROWS : BugBench.scenarioOf(seed);
    }

    @Override
    public String toString() {
        if (authority != null) {
            return "authority." + authority;
        }
        return group.equals(GroupFlaws.NONE) ? flaws.toString() : group.toString();
    }
}
