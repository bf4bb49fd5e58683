package dev.kvorum.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.step.Machine;
import dev.kvorum.sim.course.PointTally;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.swarm.Scenario;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import dev.kvorum.testkit.Shell;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** Simulates clusters with a fixed set of seeds. {@code -Dkvorum.sim.seconds=S} adds S seconds of fresh seeds. */
class SeedsSimTest {

    private static final String FRESH_SECONDS = "kvorum.sim.seconds";
    static final boolean IS_FULL_RUN = "all".equals(System.getenv("GROUNDS"));
    private static final int FIXED_SEEDS = 10;
    private static final int MIN_SEEDS = IS_FULL_RUN ? FIXED_SEEDS : 3;
    private static final int MIN_OPERATIONS = 40 * FIXED_SEEDS;

    /**
     * Seeds that once failed, each with its scenario and the bug that it found. When a code change alters the order of
     * random draws, a seed gives another run and may no longer reach its bug. So add new seeds, and keep the old ones.
     */
    private static final String FOUND = """
            PAUSE, 52, a home that stood still for less than a second overwrote what was promised by its stand-in
            PAUSE, 167, the same
            PAUSE, 188, the same
            PAUSE, 281, the same
            PAUSE, 540, a home took over again while it still read for the take-over before
            PAUSE, 595, the same
            CLOCK, 863, the same
            CONNECTIONS, 66, a read with an unknown outcome closed a connection in the middle of a broken pipeline
            POINTS, 904, a flush was in no point, because its leader had just dropped its records
            POINTS, 1216, the same
            POINTS, 1651, a new leader answered a waiting question with a commit that had no interval yet
            POINTS, 3004, the wait for a removal had no time for the sweeps themselves
            POINTS, 3815, the first point was awaited while the person cancelled each base
            POINTS, 4616, the checker took a later renewal in the same round for the result of a commit
            POINTS, 770193, a new leader adopted an older object of a key that a staged change had replaced
            POINTS, 771759, the recovery had no time for a move at 64 KiB a second
            SWARM, 7047, the checker awaited an expiry that was set before the clocks went back
            SWARM, 7441, the same
            SWARM, 7703553, the checker of contended transactions began while a link was half open
            SWARM, 7704219, the checker missed an abort that had deleted the intent in its own round
            SWARM, 7704232, a backup expired as it completed, because a cancelled one passed for the newest
            SWARM, 7712891, a watcher whose feed had room for one expiry used up the time of the later checks
            SWARM, 7800818, nobody swept a shard whose first replica waited after a full disk
            SWARM, 8104413, a late copy of an earlier Join ended the recording of a node, which broke the change log
            SWARM, 7900953, the simulated network let a node without power read a frame
            SWARM, 7927076, a fault that shortens a cut also made a base forget its dead keys
            SWARM, 430, the checker read from a bucket number that a forced recovery had skipped
            SWARM, 2513, a rehearsal failed because the base of the newest point had just expired
            SWARM, 5276, the same for the first manifests on that base
            SWARM, 8944, the log went on without a base, which had expired beside the manifest of a failed backup
            SWARM, 9289, the checker of gaps counted a recording from before the log was switched off
            SWARM, 3677, the checker of messages began before a greeting from the faults had replaced a link
            SWARM, 4995, the checker of messages took the subscriber of a former process for the new one
            SWARM, 5651, the same
            SWARM, 10018, the checker of contended transactions began while a frame from the faults held up a link
            SWARM, 13443, the checker missed an expiry in undecided rounds that the next leader adopted together
            SWARM, 9102280, repeated news of a new term made the former leader send the events of a write twice
            SWARM, 9200096, the checker waited for a raise of the feature level that nobody had asked for
            SWARM, 7383, an increment left on a former home had a later timestamp than those of the next one
            SWARM, 5538, replicas acknowledged an increment that its home had failed to store and had made anew
            SWARM, 20261225518, a sweep missed a tombstone that was on its way to the disk
            SWARM, 20261227702, the same
            SWARM, 17642, nodes that merged did not rebuild and waited for each other to become complete
            SWARM, 4194, the judge wanted a context covered whose only copy was lost before the horizon
            SWARM, 10694, the judge took a value that had expired before the horizon for one that was back
            SWARM, 19426, the judge went by a W that fell after an unacknowledged value was lost
            SWARM, 16600, a home without backers stored an increment that later replaced acknowledged ones
            SWARM, 33007114, the judge did not excuse the first increment of a home whose clock led by a few seconds
            SWARM, 33019137, the judge did not excuse an increment that one replica had acknowledged
            SWARM, 37007047, a late acknowledgement ended the probe of a new learner that then stayed behind
            SWARM, 37007403, the clock of a retired node kept dead keys in a leader bucket
            SWARM, 37015445, a live voter left before a wiped one while three became one
            BACKUP, 18224, the same while five became three
            SWARM, 8205, a learner was promoted just after it and a voter without shards had given up their volumes
            SWARM, 8738, a full replica freed an expired value of a shard that had stopped after a possible loss
            SWARM, 3069, a roll call left out a replica whose registration the caller had not seen yet
            SWARM, 16797, the same
            SWARM, 37017275, the judge missed a state that a later request of the same round had replaced
            SWARM, 37017387, a node that had missed the new volume of the leader rejected it for good
            BACKUP, 13929, the judge missed that a watcher may catch up with a state that its round replaces
            BACKUP, 19803, the judge wanted a write synced that had asked for the durability os
            SCALE, 45000075, the ring was changed before a home had begun to follow the log
            SCALE, 45000333, the same
            SCALE, 183, the end of a move overtook the append of a former home
            SCALE, 329, the target of a move refused old siblings that it had yet to copy
            SCALE, 668, a write was repeated at a former leader that had left the shard
            SCALE, 773, a node that returned from a partition made all replicas of a shard suspect
            SCALE, 935, a resignation that crossed a split freed only one half for the next home
            RING, 35100356, a home that had resigned sent an increment again under a newer epoch
            PARTITION, 270, two homes that both reached a third node gave one number to two increments
            PARTITION, 483, the same
            CRASH, 313, the same
            PAUSE, 84, the same
            FENCING, 189, the same
            SWARM, 140, the same
            SWARM, 64, a second copy of a forward was refused and that passed for a refusal of the first
            DISK, 797, a sync that was to fail during the faults failed after them
            CRASH, 758, a loop said twice that it had merged and so spoke for another one
            DISK, 1795277405059043, a look-up that crossed a store showed it before it was durable
            SWARM, 18169, two of three disks were lost and the judge wanted the last one to hear of a newer row
            SCALE, 7, a read with the context of a removed key waited for a replica that had just moved away
            SCALE, 56, the same
            SCALE, 465, a term ended in its first round and so nobody told the leader before it of its writes
            RING, 46, the judge went by a W that fell after the only replica with a sloppy write was lost
            RING, 550, the judge took an acknowledgement for that of a later and outdated copy of the write
            RING, 3707, the simulated disk showed a write whose sync had failed before any restart
            RING, 18263, the judge forgot earlier removals of a key when an answer arrived after a later one
            BACKUP, 103, the checker wanted the commit record of a staged change in a cut
            BACKUP, 16, nodes kept to the clock of a retired node and later processes refused their sweeps
            BACKUP, 12495, the same
            BACKUP, 7704, a wiped node that was retired before it heard its former id was shut out for good
            BACKUP, 8164, the judge went by the number that the shard of a write had before a split
            POINTS, 13, a pruning deleted the log of the base on which the point in the making builds
            CONSENSUS, 106, a leader that had appended its own removal did not stand any more after a restart
            CONSENSUS, 220, the same
            CONSENSUS, 609, a learner was never promoted under load since it never had the very last entry
            CONSENSUS, 1795342662044120, one slow sync cut what it had made durable and the old term was told of it
            AUTHORITY, 8, a node that came back empty after a recovery did not know the generation and was never let in
            AUTHORITY, 111, the checker took the refusal to retire a voter for an answer that is not in the log
            AUTHORITY, 203, a learner was never promoted since the log was shortened to its very end
            AUTHORITY, 351, the same
            AUTHORITY, 1267, the only fault allowed strikes once and none was left to choose from
            AUTHORITY, 1417, a removal decided before a volume was lost left two of four voters
            AUTHORITY, 1623, one sync made an entry durable and cut it in the next term before it was acknowledged
            AUTHORITY, 6408, an older copy applied its own end because a heartbeat told what its owner had acknowledged
            AUTHORITY, 13296, a live voter left before one that was gone for good and the next loss took the majority
            AUTHORITY, 19361, the same
            AUTHORITY, 1020491, an older copy that only its registration could tell started again before it was judged
            AUTHORITY, 11746, an older copy counted as many starts as were registered and was not told by what it lacked
            AUTHORITY, 1027583, a learner was made a voter by a choice of a second ago though its volume was given up
            AUTHORITY, 9447, a learner of a single voter was lost in the moment in which it became the second
            """;

    private static Verdict run(long seed, Scenario scenario) {
        return Bug.NONE.run(seed, scenario, Trail.silent());
    }

    private static Verdict requireSound(long seed, Scenario scenario) {
        Verdict verdict = run(seed, scenario);
        assertThat(verdict.failure())
                .as("./kvorum sim --seed %d --scenario %s", seed, scenario.word())
                .isNull();
        return verdict;
    }

    /** The quick tests can afford one seed of each scenario. */
    @ParameterizedTest
    @EnumSource
    void everyScenarioIsSoundForOneMoreSeed(Scenario scenario) {
        assertThat(requireSound(12, scenario).succeeded())
                .as("operations that were carried out")
                .isPositive();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void everyScenarioIsSoundForTheSameSeedsEachTime(Scenario scenario) {
        int succeeded = 0;
        for (long seed = 1; seed <= FIXED_SEEDS && (seed <= MIN_SEEDS || succeeded <= MIN_OPERATIONS); seed++) {
            succeeded += requireSound(seed, scenario).succeeded();
        }
        assertThat(succeeded).as("operations that were carried out").isGreaterThan(MIN_OPERATIONS);
    }

    @ParameterizedTest
    @CsvSource(textBlock = FOUND)
    @Tag("slow")
    @Tag("long")
    void seedsThatFoundSomethingOnceAreSound(Scenario scenario, long seed, String found) {
        assertThat(run(seed, scenario).failure()).as(found).isNull();
    }

    @Test
    @Tag("slow")
    @EnabledIfSystemProperty(named = FRESH_SECONDS, matches = "[1-9]\\d*")
    void freshSeedsOfEveryScenarioAreSound() {
        long first = System.currentTimeMillis() * 1_000;
        long endNs = System.nanoTime() + Long.getLong(FRESH_SECONDS) * 1_000_000_000L;
        Scenario[] scenarios = Scenario.values();
        long seed = first;
        for (; seed < first + scenarios.length || System.nanoTime() - endNs < 0; seed++) {
            requireSound(seed, scenarios[(int) (seed % scenarios.length)]);
        }
        System.out.printf("simulator: %d fresh seeds from %d on are sound%n", seed - first, first);
    }

    @Test
    void replicasMostlyAgreeByTheirHashesAndSometimesDoNot() {
        var flaws = new WorldSettings.Flaws(WorldSettings.Area.AGREEMENT, null);
        SeedRun run = new SeedRun(1, Scenario.TAKEOVER, flaws, Trail.silent());

        assertThat(run.run()).isNull();
        World world = run.world();
        assertThat(world.count(Event.WRITE_LOOKED_UP)).isBetween(1, world.count(Event.WRITE_AGREED));
        assertThat(world.count(Event.READ_LOOKED_UP)).isBetween(1, world.count(Event.READ_AGREED));
        assertThat(world.count(Event.SHARD_AGREED)).isPositive();
    }

    @Test
    void backupsCompleteAlsoAmidTheFaults() {
        assertThat(requireSound(685, Scenario.BACKUP).backups()).isGreaterThan(3);
    }

    @Test
    void theDefaultSwarmTakesBackups() {
        assertThat(requireSound(20, Scenario.SWARM).backups()).isPositive();
    }

    /** These seeds have transactions, restarts in turn, and crashes. */
    @Test
    @Tag("slow")
    void pointsAreRestoredAmidTheFaults() {
        PointTally all = LongStream.of(4, 6, 9)
                .mapToObj(seed -> requireSound(seed, Scenario.POINTS).points())
                .reduce(PointTally.NONE, PointTally::plus);

        assertThat(all.amidFaults()).isGreaterThan(5);
        assertThat(all.skipped()).isPositive();
    }

    @Test
    @Tag("slow")
    void theDefaultSwarmRestoresPoints() {
        assertThat(LongStream.rangeClosed(1, FIXED_SEEDS)
                        .anyMatch(seed ->
                                requireSound(seed, Scenario.SWARM).points().restored() > 0))
                .isTrue();
    }

    @Test
    void theDefaultSwarmCommitsAcrossSlots() {
        assertThat(requireSound(3, Scenario.SWARM).commits()).isPositive();
    }

    @Test
    @Tag("slow")
    void theDefaultSwarmRenewsLargeStrings() {
        Trail trail = Trail.telling(200_000);
        assertThat(Bug.NONE.run(32, Scenario.SWARM, trail).failure()).isNull();
        assertThat(trail.lines().stream()
                        .filter(line -> line.contains("store head "))
                        .count())
                .isPositive();
    }

    @Test
    void oneSeedTakesOneCourse() {
        assertThat(run(11, Scenario.SWARM).hash())
                .isEqualTo(run(11, Scenario.SWARM).hash())
                .isNotEqualTo(run(12, Scenario.SWARM).hash());
    }

    @Test
    @Tag("slow")
    void anotherJvmTakesTheSameCourse() throws IOException, InterruptedException {
        String[] arguments = {"--seeds", "6", "--first-seed", "11"};
        ByteArrayOutputStream here = new ByteArrayOutputStream();
        Main.run(new PrintStream(here, true, StandardCharsets.UTF_8), arguments);
        assertThat(hash(runInAnotherJvm(arguments))).isEqualTo(hash(here.toString(StandardCharsets.UTF_8)));
    }

    private static String runInAnotherJvm(String... arguments) {
        String classes =
                String.join(File.pathSeparator, place(Main.class), place(Machine.class), place(CommandLine.class));
        return Shell.of(Shell.JAVA, "-XX:TieredStopAtLevel=1", "-cp", classes, Main.class.getName())
                .arguments(arguments)
                .runWithin(Duration.ofMinutes(10))
                .orFail();
    }

    private static String place(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException odd) {
            throw new IllegalStateException(odd);
        }
    }

    private static String hash(String printed) {
        assertThat(printed).contains("hash=");
        return printed.substring(printed.lastIndexOf("hash=")).strip();
    }
}
