package dev.kvorum.sim;

import dev.kvorum.sim.authority.AuthorityRun;
import dev.kvorum.sim.course.Course;
import dev.kvorum.sim.course.PointTally;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.group.GroupRun;
import dev.kvorum.sim.group.GroupShellFlaw;
import dev.kvorum.sim.plant.Mutant;
import dev.kvorum.sim.plant.Patch;
import dev.kvorum.sim.slow.BridgeRun;
import dev.kvorum.sim.slow.SlowRun;
import dev.kvorum.sim.swarm.Scenario;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.ShellFlaw;
import dev.kvorum.sim.world.WorldSettings.Area;
import dev.kvorum.sim.world.WorldSettings.Flaws;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A known bug to plant into a simulated run, and the scenarios in which to look for it. The simulator plants such bugs
 * one at a time to prove that its checkers find them (mutation testing). A bug in the store's protocol code is a {@link
 * Patch} of the sources. A bug in the simulated disks and restarts is a switch in the simulator.
 *
 * @param name also names the patch file, if the bug is one
 * @param flaws the switch for a bug in a simulated store node, and the part of the store that runs should stress
 * @param group the switch for a bug in the disks or restarts of a simulated Raft group; null for all other bugs
 * @param scenarios the sets of faults to try; successive seeds use them in turn
 */
record Bug(String name, Flaws flaws, @Nullable GroupShellFlaw group, List<Scenario> scenarios) {

    static final Bug NONE = new Bug("none", Flaws.NONE, null, Scenario.ofData());

    private static final List<String> DIRECTORIES = List.of(
            "replication",
            "loop",
            "receipts",
            "consensus",
            "authority",
            "ring",
            "copy",
            "clock",
            "scan",
            "counts",
            "clears",
            "whole",
            "discard",
            "agreement",
            "watch",
            "tracking",
            "expiry",
            "messages",
            "pages",
            "groups",
            "renewals",
            "eviction",
            "backup",
            "points",
            "connection",
            "slow",
            "leader",
            "transactions",
            "databases");

    private static final List<Scenario> OF_RAFT = List.of(Scenario.CONSENSUS, Scenario.ADVERSARY);

    /** Every bug that the simulator looks for. */
    static List<Bug> planted() {
        List<Bug> planted = new ArrayList<>();
        for (String directory : DIRECTORIES) {
            Patch.namesIn(directory).forEach(name -> planted.add(ofPatch(name)));
        }
        for (ShellFlaw flaw : ShellFlaw.values()) {
            planted.add(new Bug("shell." + flaw, new Flaws(Area.OTHER, flaw), null, scenariosOf(flaw)));
        }
        for (GroupShellFlaw flaw : GroupShellFlaw.values()) {
            planted.add(new Bug("group." + flaw, Flaws.NONE, flaw, OF_RAFT));
        }
        return planted;
    }

    private static List<Scenario> scenariosOf(ShellFlaw flaw) {
        return switch (flaw) {
            case AMNESIAC_VOTES -> List.of(Scenario.ROWS);
            case ABSENCE_UNNOTICED -> List.of(Scenario.TAKEOVER);
            case OPENED_WITHOUT_SYNC -> List.of(Scenario.QUIET);
            default -> Scenario.ofData();
        };
    }

    private static Bug ofPatch(String name) {
        Patch patch = Patch.named(name);
        Area area = Area.valueOf(patch.header("area").orElse("other").toUpperCase(Locale.ROOT));
        List<Scenario> scenarios = patch.header("scenario")
                .map(word -> List.of(Scenario.valueOf(word.toUpperCase(Locale.ROOT))))
                .orElseGet(() -> usualScenarios(name));
        return new Bug(name, new Flaws(area, null), null, scenarios);
    }

    private static List<Scenario> usualScenarios(String name) {
        if (name.startsWith("authority.")) {
            return List.of(Scenario.AUTHORITY);
        }
        if (name.startsWith("transactions.")) {
            return List.of(Scenario.TRANSACTIONS);
        }
        return name.startsWith("consensus.") ? OF_RAFT : Scenario.ofData();
    }

    /**
     * Chooses how replicas are repaired in a run, for example by hinted handoff or anti-entropy. A run with a planted
     * bug gets only the mechanisms that the bug needs, because others would repair its damage and hide it.
     */
    static Healing healing(Scenario scenario, Flaws flaws, Dice dice) {
        if (scenario == Scenario.QUEUE
                || scenario == Scenario.CACHE
                || scenario == Scenario.CONNECTIONS
                || scenario == Scenario.CLEARS) {
            return Healing.all(dice);
        }
        boolean isOfLeaders = scenario == Scenario.LEADER || scenario == Scenario.COUNTS;
        return switch (isOfLeaders && flaws.area() == Area.NONE ? Area.LEADER : flaws.area()) {
            case NONE -> Healing.any(dice);
            case RECEIPTS, REMOVAL, CLOCK, GROUPS, RENEWALS, TRANSACTIONS, DATABASES, LISTINGS, COPIES, POINTS, WHOLE ->
                Healing.all(dice);

            case LEADER, WATCH, TRACKING, EXPIRY, MESSAGES -> dice.chance(500) ? Healing.none(dice) : Healing.all(dice);
            case HINTS -> Healing.hintsAlone(dice);
            case TREES -> Healing.antiEntropyAlone(dice);
            case GATE, AGREEMENT, BUSY, OTHER -> Healing.LEAST;
        };
    }

    /** A third of the runs have a leader bucket, but none with a planted bug that lies elsewhere. */
    static Healing.LeaderBucket leaderBucket(Scenario scenario, Flaws flaws, Dice dice) {
        if (scenario == Scenario.QUEUE) {
            return Healing.LeaderBucket.PAGED;
        }
        if (scenario == Scenario.CACHE) {
            return Healing.LeaderBucket.BESIDE_CACHES;
        }
        if (scenario == Scenario.CONNECTIONS) {
            return Healing.LeaderBucket.BESIDE_REDIS;
        }
        if (scenario == Scenario.COUNTS || scenario == Scenario.CLEARS) {
            return Healing.LeaderBucket.BESIDE_BOTH_REDIS;
        }
        boolean isWanted = scenario == Scenario.LEADER
                || scenario == Scenario.FAILOVER
                || flaws.area() == Area.LEADER
                || (flaws.area() == Area.NONE && dice.chance(333));
        boolean mayBeLate = flaws.area() == Area.NONE
                && List.of(Scenario.SWARM, Scenario.REPAIR, Scenario.RING, Scenario.LEADER)
                        .contains(scenario);
        if (isWanted && mayBeLate && dice.chance(200)) {
            return Healing.LeaderBucket.DECLARED;
        }
        return isWanted ? Healing.LeaderBucket.FOUNDED : Healing.LeaderBucket.NONE;
    }

    /** Plants this bug, and returns a function that runs a seed with it. */
    LongFunction<Verdict> plant() {
        if (flaws.shell() != null || group != null) {
            return this::runSilently;
        }
        Mutant mutant = Mutant.of(name).sharing(Verdict.class).sharing(PointTally.class);
        return seed -> (Verdict) mutant.call(Bug.class.getName(), "runInMutant", name, seed);
    }

    static Verdict runInMutant(String name, long seed) {
        return ofPatch(name).runSilently(seed);
    }

    private Verdict runSilently(long seed) {
        return run(seed, scenarioOf(seed), Trail.silent());
    }

    Verdict run(long seed, Scenario scenario, Trail trail) {
        Course course = course(seed, scenario, trail);
        String failure = course.run();
        long virtualMs = course.world().schedule().nowMs();
        return new Verdict(
                seed,
                failure,
                trail.hash(),
                virtualMs,
                course.answered(),
                course.backups(),
                course.commits(),
                course.points(),
                trail.lines());
    }

    private Course course(long seed, Scenario scenario, Trail trail) {
        return switch (scenario) {
            case CONSENSUS -> GroupRun.consensus(seed, group, trail);
            case ADVERSARY -> GroupRun.adversary(seed, group, trail);
            case TRANSACTIONS, CONNECTIONS, COUNTS, CLEARS, POINTS -> new SeedRun(seed, scenario, flaws, trail);
            case AUTHORITY -> new AuthorityRun(seed, trail);
            case SLOW -> new SlowRun(seed, trail);
            case BRIDGE -> new BridgeRun(seed, trail);
            case CALM, CRASH, RESTART, COLD, PARTITION, PAUSE, DISK, CLOCK, FENCING, SWARM, BACKUP, FAILOVER ->
                new SeedRun(seed, scenario, flaws, trail);
            case ROWS, MOVES, REPAIR, HINTS, RING, SCALE, TAKEOVER, QUIET, FULL, SCAN, DISCARD, LEADER, QUEUE, CACHE ->
                new SeedRun(seed, scenario, flaws, trail);
        };
    }

    /**
     * The scenario in which this seed looks for the bug. Most bugs are looked for in several scenarios in turn, because
     * no one knows beforehand under which faults a bug shows first.
     */
    Scenario scenarioOf(long seed) {
        return scenarios.get((int) (seed % scenarios.size()));
    }

    @Override
    public String toString() {
        return name;
    }
}
