package dev.kvorum.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.engine.NetworkSettings;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.load.LoadSettings;
import dev.kvorum.sim.swarm.Fault;
import dev.kvorum.sim.swarm.RunSettings;
import dev.kvorum.sim.swarm.Scenario;
import dev.kvorum.sim.world.DiskSettings;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches from node 0 how the homes of a busy cluster change when nodes restart. All checkers run as well. */
@Tag("slow")
class SlowStartSimTest {

    private static final int SHARDS = 64;
    private static final int RESTART_MS = 9_000;
    private static final int BACK_MS = RESTART_MS + 1_000;

    private record Change(long atMs, int shard, NodeId home) {}

    private final SeedRun run =
            new SeedRun(1, Scenario.RESTART, WorldSettings.Flaws.NONE, Trail.silent(), _ -> settings());
    private final World world = run.world();
    private final List<Change> changes = new ArrayList<>();
    private final @Nullable NodeId[] homes = new @Nullable NodeId[SHARDS];

    @Test
    void restartedNodeGetsItsHomesBackInStepsAndEachOnce() {
        Node restarted = world.nodes().get(1);
        at(RESTART_MS, restarted::kill);
        at(BACK_MS, restarted::start);

        List<Change> returns = changesAfter(BACK_MS);

        assertThat(returns).allMatch(change -> change.home.equals(restarted.id()));
        assertThat(returns.stream().map(Change::shard)).containsExactlyInAnyOrderElementsOf(preferring(restarted));
        assertThat(returns.stream().map(Change::atMs).distinct()).hasSizeGreaterThan(4);
        assertThat(returns.getLast().atMs - returns.getFirst().atMs).isBetween(1_600L, 3_200L);
    }

    @Test
    void nodesThatStartTogetherTakeTheirHomesAtOnce() {
        world.nodes().forEach(node -> at(RESTART_MS, node::kill));
        world.nodes().forEach(node -> at(BACK_MS + 100 * node.index(), node::start));

        List<Change> changed = changesAfter(BACK_MS);

        for (Node node : world.nodes().subList(1, 3)) {
            List<Integer> own = preferring(node);
            List<Change> taken = changed.stream()
                    .filter(change -> change.home.equals(node.id()) && own.contains(change.shard))
                    .toList();
            assertThat(taken)
                    .filteredOn(change -> change.atMs == taken.getLast().atMs)
                    .hasSameSizeAs(own);
        }
    }

    private List<Integer> preferring(Node node) {
        return world.decisions().newest().rows().stream()
                .filter(row -> row.replicas().getFirst().equals(node.id()))
                .map(row -> row.shard())
                .toList();
    }

    private List<Change> changesAfter(int fromMs) {
        at(0, this::watch);
        assertThat(run.run()).isNull();
        return changes.stream()
                .filter(change -> change.atMs >= fromMs && change.atMs < fromMs + 7_000)
                .toList();
    }

    private void watch() {
        Node watcher = world.nodes().getFirst();
        for (int shard = 0; shard < SHARDS && watcher.answers(); shard++) {
            NodeId home = watcher.home(shard);
            if (home != null && !home.equals(homes[shard])) {
                homes[shard] = home;
                changes.add(new Change(world.schedule().nowMs(), shard, home));
            }
        }
        at(10, this::watch);
    }

    private void at(int delayMs, Runnable action) {
        world.schedule().after(delayMs * 1_000L, action::run);
    }

    private static RunSettings settings() {
        var network = new NetworkSettings(50, 500, 0, 0, 0, 0);
        var disk = new DiskSettings(20, 1_000, 0, 1);
        var clocks = new WorldSettings.Clocks(0, 0);
        var world = new WorldSettings(
                3, 3, 3, 2, 2, SHARDS, 1, 1, 1 << 10, network, disk, clocks, WorldSettings.Flaws.NONE);
        var load = new LoadSettings(4, 24, 0, 130, 2_000, 0, 0, LoadSettings.Again.AT_ONCE, 1, 0);
        return new RunSettings(world, load, EnumSet.noneOf(Fault.class), 1_000, 18_000);
    }
}
