package dev.kvorum.e2e;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.e2e.leader.GroupJobs;
import dev.kvorum.e2e.leader.Jobs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** A long queue in the bucket of {@code examples/redis.yaml}, through the loss of its leader and through resizes. */
@Needs({Ability.KILL_NODE, Ability.POD_NETWORK})
@Order(Grounds.AFTER_DEMO)
class QueueE2E {

    private static final int A_WHILE = 300;
    private static final int PAIRS = 15;

    private final Ground ground = Grounds.empty();

    @Test
    void aKilledLeaderLosesNoJob() throws IOException {
        try (ScaledCluster cluster = found()) {
            Node leader = leader(cluster);
            List<String> doors = doorsBeside(leader, cluster);
            try (Jobs jobs = new Jobs(doors);
                    GroupJobs group = new GroupJobs(doors)) {
                jobs.fill(5_000);
                group.start();
                startAndKill(jobs, leader);
                group.endUnharmed();
                jobs.endUnharmed();
            }
        }
    }

    @Test
    @Needs(Ability.SIX_NODES)
    void aMillionJobsOutlastAKillAndTwoResizes() throws IOException {
        try (ScaledCluster cluster = found()) {
            Node leader = leader(cluster);
            List<String> doors = doorsBeside(leader, cluster);
            try (Jobs jobs = new Jobs(doors);
                    GroupJobs group = new GroupJobs(doors)) {
                jobs.fill(1_000_000);
                double cost = costAgainstAShortQueue(leader);
                group.start();
                startAndKill(jobs, leader);
                ground.awaitAnother(cluster.name(), leader, ScaledCluster.LIMIT);
                for (int size : List.of(6, 3)) {
                    cluster.scale(size);
                    cluster.awaitStable(size);
                    System.out.println("with " + size + " nodes, the leader is "
                            + leader(cluster).name());
                    jobs.awaitPops(A_WHILE);
                }
                group.endUnharmed();
                jobs.endUnharmed();
                assertThat(cost).isLessThanOrEqualTo(2);
            }
        }
    }

    private ScaledCluster found() throws IOException {
        return ScaledCluster.small(ground, Files.readString(ground.home().resolve("examples/redis.yaml")), 16);
    }

    private void startAndKill(Jobs jobs, Node leader) {
        jobs.start();
        jobs.awaitPops(A_WHILE);
        ground.kill(List.of(leader));
        jobs.awaitPops(A_WHILE);
    }

    /** The last node on the path of a read, which is the first field of its explanation. */
    private static Node leader(ScaledCluster cluster) {
        try (Jedis redis = Jobs.connect(cluster.nodes().getFirst().address())) {
            Object part = Awaitility.await("a leader")
                    .atMost(ScaledCluster.LIMIT)
                    .until(
                            () -> (List<?>) redis.sendCommand(() -> "KV.EXPLAIN".getBytes(US_ASCII), "LLEN", Jobs.KEY),
                            reply -> reply.getFirst() instanceof Long)
                    .getLast();
            List<?> path = (List<?>) ((List<?>) part).get(1);
            String name = new String((byte[]) path.getLast(), US_ASCII);
            return cluster.nodes().stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static List<String> doorsBeside(Node leader, ScaledCluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> !node.equals(leader))
                .map(Node::address)
                .toList();
    }

    /** The median ratio of times, measured in turn. */
    private static double costAgainstAShortQueue(Node leader) {
        try (Jedis redis = Jobs.connect(leader.address())) {
            redis.rpush("short", IntStream.range(0, 100).mapToObj(Jobs::job).toArray(String[]::new));
            double[] ratios = IntStream.range(0, PAIRS)
                    .mapToDouble(_ -> rotationNs(redis, Jobs.KEY) / rotationNs(redis, "short"))
                    .sorted()
                    .toArray();
            System.out.printf(
                    "a pop and a push take %.2f (%.2f to %.2f) times as long as among 100 jobs%n",
                    ratios[PAIRS / 2], ratios[0], ratios[PAIRS - 1]);
            return ratios[PAIRS / 2];
        }
    }

    private static double rotationNs(Jedis redis, String key) {
        long begunNs = System.nanoTime();
        for (int job = 0; job < A_WHILE; job++) {
            redis.rpush(key, redis.lpop(key));
        }
        return (double) (System.nanoTime() - begunNs);
    }
}
