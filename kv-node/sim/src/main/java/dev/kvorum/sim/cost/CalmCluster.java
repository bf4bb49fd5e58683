package dev.kvorum.sim.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.lane.ReplicationConfig;
import dev.kvorum.core.node.outlier.OutlierDetector;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.resp.Words;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Luck;
import dev.kvorum.sim.engine.NetworkSettings;
import dev.kvorum.sim.engine.Trail;
import dev.kvorum.sim.world.DiskSettings;
import dev.kvorum.sim.world.Handicap;
import dev.kvorum.sim.world.Healing;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.Scaling;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;

/**
 * Three nodes in three zones without faults, each with eight lanes on one event loop. A round trip between them takes
 * 1 ms and a sync 2 ms, and their work takes no time. The waits of a request show in how its latency grows when either
 * takes 10 ms longer.
 */
public final class CalmCluster {

    private static final int NODES = 3;
    private static final int SHARDS = 256;
    private static final int LONGER_MS = 10;
    private static final int LONE_REQUESTS = 40;
    private static final int REQUESTS_FOR_EACH_OF_MANY = 10;
    private static final int LOADING_CLIENTS = 48;
    private static final int IDLE_SECONDS = 10;

    /** Long enough for the work that follows the last answer, such as publications. */
    private static final long SETTLE_US = 1_000_000;

    private static final long LIMIT_US = 300_000_000;

    private final Meter meter = new Meter();
    private final World world;

    /** Bootstraps the cluster, and lets each shard elect a leader. */
    public CalmCluster(long seed) {
        var settings = new WorldSettings(
                NODES,
                NODES,
                3,
                2,
                2,
                SHARDS,
                8,
                1,
                ReplicationConfig.standard().rememberedKeys(),
                new NetworkSettings(480, 520, 0, 0, 0, 0),
                new DiskSettings(1_900, 2_100, 0, 256),
                new WorldSettings.Clocks(0, 0),
                WorldSettings.Flaws.NONE);
        Healing healing = Healing.standard().with(Healing.LeaderBucket.BESIDE_BOTH_REDIS);
        this.world = new World(settings, healing, Luck.of(seed), Trail.silent(), meter);
        world.becomeSteady();
        world.detectOutliers(OutlierDetector.FIRST_WAIT_MS);
        new Scaling(world, world.nodes(), this::patience).bootstrap();
        world.nodes().forEach(node -> node.broker().step(new BrokerInput.Enabled()));
        Workload warming = Workload.set(Workload.Bucket.CROSS_SLOT);
        run(warming.bucket(), requests(warming, 6 * SHARDS), world.nodes(), NODES);
        pass(5 * SETTLE_US);
    }

    /** Throws if a request fails. */
    public Figures measure(Workload row) {
        if (row.clients() == 0) {
            return measureIdle(row);
        }
        boolean isLone = row.clients() == 1;
        List<List<Words>> requests = requests(row, isLone ? LONE_REQUESTS : REQUESTS_FOR_EACH_OF_MANY * row.clients());
        store(row, requests);
        meter.reset();
        double ms = isLone ? loneMs(row, requests) : run(row.bucket(), requests, world.nodes(), row.clients());
        pass(SETTLE_US);
        var unknown = new Figures.Waits(Double.NaN, Double.NaN, ms);
        Figures counted = meter.figures(row.name(), unknown, requests.size() * (isLone ? NODES : 1));
        if (!isLone) {
            return counted;
        }
        impose(Handicap.Kind.SYNCS, LONGER_MS);
        double syncs = (loneMs(row, requests) - ms) / LONGER_MS;
        impose(Handicap.Kind.DELAY, LONGER_MS / 2);
        double roundTrips = (loneMs(row, requests) - ms) / LONGER_MS;
        impose(Handicap.Kind.DELAY, 0);
        var waits = new Figures.Waits(Math.max(0, syncs), Math.max(0, roundTrips), ms);
        return new Figures(row.name(), waits, counted.totals(), counted.byType());
    }

    private Figures measureIdle(Workload row) {
        meter.reset();
        world.costs().reset();
        pass(IDLE_SECONDS * 1_000_000L);
        meter.includeBackground(world.costs(), world.nodes());
        return meter.figures(row.name(), new Figures.Waits(Double.NaN, Double.NaN, Double.NaN), IDLE_SECONDS);
    }

    private static List<List<Words>> requests(Workload row, int count) {
        return IntStream.range(0, count).mapToObj(row.commands()).toList();
    }

    private void store(Workload row, List<List<Words>> requests) {
        List<List<Words>> sets = requests.stream()
                .flatMap(List::stream)
                .flatMap(words -> Client.keysOf(words).stream())
                .map(key -> new String(key, UTF_8))
                .distinct()
                .map(key -> List.of(Words.of("SET", key, row.stored())))
                .toList();
        run(row.bucket(), sets, world.nodes(), LOADING_CLIENTS);
        pass(SETTLE_US);
    }

    /** Sends the same requests through each node in turn, so that exactly a third begin at the home of their key. */
    private double loneMs(Workload row, List<List<Words>> requests) {
        double sumMs = 0;
        for (Node node : world.nodes()) {
            sumMs += run(row.bucket(), requests, List.of(node), 1);
        }
        return sumMs / NODES;
    }

    /** Lets so many clients of these nodes share the requests, and returns the mean latency in milliseconds. */
    private double run(Workload.Bucket bucket, List<List<Words>> requests, List<Node> nodes, int count) {
        Queue<List<Words>> unsent = new ArrayDeque<>(requests);
        List<Client> clients = IntStream.range(0, count)
                .mapToObj(number -> new Client(world, nodes.get(number % nodes.size()), bucket, number + 1, unsent))
                .toList();
        clients.forEach(Client::sendNext);
        patience()
                .until("all requests are answered", 100, () -> clients.stream().allMatch(Client::isDone));
        return clients.stream().mapToLong(Client::waitedUs).sum() / 1_000.0 / requests.size();
    }

    private void impose(Handicap.Kind kind, int ms) {
        world.nodes().forEach(node -> node.handicap().impose(kind, ms, LIMIT_US / 1_000));
    }

    private void pass(long us) {
        world.schedule().runUntil(world.schedule().nowUs() + us);
    }

    private Patience patience() {
        return new Patience(world.schedule(), LIMIT_US, world::describe);
    }
}
