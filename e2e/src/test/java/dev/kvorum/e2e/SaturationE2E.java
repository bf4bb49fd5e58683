package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Hosts;
import dev.kvorum.e2e.ground.Needs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that the autoscaler relieves nodes that are saturated at their CPU limit, and removes the new nodes afterwards.
 * The limit is so low that six nodes and their clients fit on two cores. The test first measures what the nodes can
 * serve, and then offers more.
 */
@Needs({Ability.SIX_NODES, Ability.POD_NETWORK, Ability.HOSTS})
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Order(Grounds.AFTER_DEMO)
class SaturationE2E {
    private static final String NAME = "busy";
    private static final String DEAD = NAME + "-zone-c-0";
    private static final int MILLICORES = Integer.getInteger("kvorum.e2e.millicores", 150);
    private static final int RUSH_PERCENT = Integer.getInteger("kvorum.e2e.rushPercent", 130);
    private static final int BASE_PER_SECOND = 15;

    /** A write is skipped while its key is being written, so there are many more keys than requests in flight. */
    private static final int KEYS = 6_000;

    private static final Duration WINDOW = Duration.ofSeconds(10);
    private static final int MAX_WINDOWS = 12;

    /** The optimizing compiler would use up such a limit for minutes. */
    private static final String SPEC = """
            {'resources':{'requests':{'cpu':'%1$dm'},'limits':{'cpu':'%1$dm'}},
             'pod':{'env':[{'name':'JAVA_TOOL_OPTIONS','value':'-XX:TieredStopAtLevel=1'}]}}
            """.formatted(MILLICORES);

    private static final String AUTO = """
            {'autoscaling':{'mode':'Auto','minReplicas':3,'maxReplicas':6,'targets':{'cpuUtilization':70},
             'scaleUp':{'stabilizationSeconds':10},'scaleDown':{'stabilizationSeconds':20}}}
            """;

    private final Ground ground = Grounds.empty();
    private final OwnCluster cluster = new OwnCluster(ground, NAME);
    private final List<OpenLoad> loads = new ArrayList<>();
    private final long begunNs = System.nanoTime();
    private @Nullable RetryingClient client;
    private @Nullable SizeRecording recording;
    private @Nullable CounterLoad counters;
    private int capacity;
    private int offered;
    private int down;
    private String decision = "";

    @BeforeEach
    void createCluster() throws Exception {
        cluster.found(SPEC);
        client = new RetryingClient(cluster::doors);
        say("three nodes with " + MILLICORES + " millicores each");
    }

    @AfterEach
    void deleteCluster() throws Exception {
        loads.forEach(OpenLoad::close);
        try (cluster;
                var _ = client;
                var _ = recording;
                var _ = counters) {
            say("the test is over");
        }
    }

    @Test
    void overloadedNodesBecomeSixAndThreeAgain() throws Exception {
        begin("healthy", "All hosts run");
        OpenLoad rush = rush();
        awaitWhole(6);
        endOnceServed(rush);
        awaitWhole(3);
        assertNothingLost();
    }

    @Test
    void withAHostOffTheOtherZonesGrowAndTheThirdFollows() throws Exception {
        try (Hosts hosts = ground.hosts()) {
            hosts.switchOff(cluster.seen().hostOf(DEAD));
            down = 1;
            await(
                    DEAD + " is down",
                    now -> now.says("Degraded").contains(DEAD)
                            && now.readyNodes().size() == 2);
            begin("host-off", "One host is off");
            OpenLoad rush = rush();
            await(
                    "two zones have grown",
                    now -> now.says("RingStable").contains("no shard moves to " + NAME + "-zone-c-1 until"));
            assertThat(cluster.shardsByNode())
                    .containsEntry(NAME + "-zone-a-1", OwnCluster.SHARDS / 2)
                    .containsEntry(NAME + "-zone-b-1", OwnCluster.SHARDS / 2)
                    .containsEntry(DEAD, OwnCluster.SHARDS);
            assertThat(cluster.seen().says("ScalingLimited")).startsWith("True").contains(DEAD);
            endOnceServed(rush);
            watch(WINDOW.multipliedBy(4));
            assertThat(decision).as("after the look-back").startsWith("6 NodeSilent");
            say("the host comes back");
        }
        await(
                DEAD + " is back",
                now -> now.readyNodes().stream().anyMatch(node -> node.name().equals(DEAD)));
        down = 0;
        awaitWhole(6);
        awaitWhole(3);
        assertNothingLost();
    }

    /** Measures the capacity, and starts the base load, the autoscaler and the recording. */
    private void begin(String name, String title) throws Exception {
        capacity = measureCapacity();
        int nodes = 3 - down;
        recording = new SizeRecording(
                name,
                "%s: %d nodes of %d millicores serve %d requests a second"
                        .formatted(title, nodes, MILLICORES, capacity),
                (double) capacity / nodes);
        load("base", BASE_PER_SECOND);
        counters = new CounterLoad(client(), "counter-", 5);
        // Nodes report the rates of ten seconds, and the autoscaler must not see the measurement.
        watch(WINDOW);
        cluster.patch(AUTO);
        watch(WINDOW.multipliedBy(2));
        assertThat(decision).startsWith("3 ");
    }

    /** The requests that the nodes serve in a second, once that has stopped rising as they warm up. */
    private int measureCapacity() {
        OpenLoad flood = load("flood", 100_000);
        double before = 0;
        double latest = servedInWindow(flood);
        for (int window = 1; window < MAX_WINDOWS && latest >= 1.05 * before; window++) {
            before = latest;
            latest = servedInWindow(flood);
        }
        double mean = (before + latest) / 2;
        flood.stop();
        offered = 0;
        assertThat(mean).as("requests a second").isGreaterThan(10.0 * BASE_PER_SECOND);
        return (int) mean;
    }

    private OpenLoad rush() {
        say("the rush begins: " + capacity * RUSH_PERCENT / 100 + " requests a second");
        return load("rush", capacity * RUSH_PERCENT / 100);
    }

    private OpenLoad load(String name, int perSecond) {
        loads.add(new OpenLoad(client(), name + "-", name.equals("base") ? 100 : KEYS, perSecond, 16));
        offered += perSecond;
        return loads.getLast();
    }

    /** Drops the backlog of the overload, and goes on at the same rate until the new nodes have warmed up. */
    private void endOnceServed(OpenLoad backlogged) {
        backlogged.stop();
        offered = BASE_PER_SECOND;
        OpenLoad rush = load("peak", capacity * RUSH_PERCENT / 100);
        for (int window = 0; window < MAX_WINDOWS; window++) {
            long failed = rush.failedTwice();
            if (servedInWindow(rush) > 0.9 * capacity * RUSH_PERCENT / 100 && rush.failedTwice() == failed) {
                rush.stop();
                offered = BASE_PER_SECOND;
                say("the rush is over");
                return;
            }
        }
        throw new AssertionError(
                "the grown cluster does not serve " + RUSH_PERCENT + " % of " + capacity + " a second");
    }

    private double servedInWindow(OpenLoad load) {
        long served = load.succeeded();
        long fromNs = System.nanoTime();
        watch(WINDOW);
        double rate = (load.succeeded() - served) / ScaledCluster.secondsSince(fromNs);
        say(Math.round(rate) + " requests a second are served; " + load.failedTwice() + " have failed so far");
        return rate;
    }

    private void awaitWhole(int nodes) {
        await(
                nodes + " nodes hold the shards",
                now -> decision.startsWith(nodes + " ")
                        && now.says("Ready").startsWith("True")
                        && now.processes().size() == nodes);
        assertThat(cluster.shardsByNode().values()).hasSize(nodes).containsOnly(3 * OwnCluster.SHARDS / nodes);
    }

    private void watch(Duration time) {
        long endNs = System.nanoTime() + time.toNanos();
        cluster.await(time + " have passed", now -> note(now) && System.nanoTime() > endNs);
    }

    private void await(String what, Predicate<ClusterObjects> wanted) {
        cluster.await(what, now -> note(now) && wanted.test(now));
        say(what);
    }

    /** Sends the clients to the ready nodes, as a Service would, and records the state. Always true. */
    private boolean note(ClusterObjects now) {
        client().follow(cluster.doors());
        var shown = now.cluster().at("/status/autoscaler");
        String latest = shown.path("targetReplicas").asText() + " "
                + shown.path("reason").asText();
        if (!shown.isMissingNode() && !latest.equals(decision)) {
            decision = latest;
            say("  " + latest);
        }
        if (recording != null) {
            recording.add(
                    now, offered, loads.stream().mapToLong(OpenLoad::succeeded).sum(), down);
        }
        return true;
    }

    /** Requests may fail while the nodes are overloaded, but none that was acknowledged may be lost. */
    private void assertNothingLost() throws Exception {
        watch(WINDOW);
        // Reading everything back is load too.
        cluster.patch("{'autoscaling':{'mode':'Off'}}");
        CounterLoad.Tally tally = Objects.requireNonNull(counters).end();
        assertThat(tally.acknowledged()).isPositive();
        assertThat(List.of(tally.lost(), tally.doubled()))
                .as("lost and doubled counts")
                .containsOnly(0L);
        for (OpenLoad load : loads) {
            load.stop();
            assertThat(load.failures()).noneMatch(failure -> failure.startsWith("LOST"));
            assertThat(load.missing()).isEmpty();
            assertThat(load.written()).isPositive();
            say(load.succeeded() + " requests succeeded, " + load.failedTwice() + " failed twice, 0 writes lost");
        }
        cluster.assertHasItsData();
    }

    private RetryingClient client() {
        return Objects.requireNonNull(client);
    }

    private void say(String text) {
        System.out.printf(Locale.ROOT, "%4.0f s  %s%n", ScaledCluster.secondsSince(begunNs), text);
    }
}
