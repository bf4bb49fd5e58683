package dev.kvorum.sim.slow;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.List;

/**
 * Sends a steady load through all nodes, to a quorum and a leader bucket, and never retries. While a node counts as
 * healthy, none of its requests may fail, and nine in ten must be quick (S1).
 */
final class ServedChecker {

    /** How long a fault may disturb healthy nodes. */
    static final int NOTICED_MS = 10_000;

    private static final long EVERY_US = 50_000;
    private static final long QUICK_US = 50_000;
    private static final int TIMEOUT_MS = 2_000;
    private static final int KEYS = 500;

    private final World world;
    private final Dice dice;
    private List<Node> healthy = List.of();
    private int served;
    private int judged;
    private int quick;

    ServedChecker(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
    }

    int served() {
        return served;
    }

    void begin() {
        Node node = dice.pick(world.nodes());
        ClientRequest request = draw();
        int shard = world.founding().shardOf(request.key().slot());
        boolean isJudged = healthy.contains(node);
        long sentUs = world.schedule().nowUs();
        judged += isJudged ? 1 : 0;
        node.submit(request, reply -> {
            boolean isServed = reply != null && reply.failure() == null;
            Violation.unless(
                    isServed || !isJudged || !healthy.contains(node),
                    "S1: the healthy %s answers %s for shard %d",
                    node,
                    reply,
                    shard);
            served += isServed ? 1 : 0;
            quick += isJudged && isServed && world.schedule().nowUs() - sentUs <= QUICK_US ? 1 : 0;
        });
        world.schedule().after(EVERY_US, this::begin);
    }

    private ClientRequest draw() {
        var key = new Key(dice.below(2), anyKey().getBytes(UTF_8));
        var requests = new LeaderRequests(key, world.settings().factor(), TIMEOUT_MS);
        if (world.isCrossSlot() && world.isLed(key) && dice.chance(200)) {
            return requests.of(
                    List.of(Words.of("APPEND", anyKey(), "a"), Words.of("APPEND", anyKey(), "b")), List.of());
        }
        return requests.of(key, dice.chance(500) ? new Operation.Read() : new Operation.Append(new byte[8]));
    }

    private String anyKey() {
        return "key-" + dice.below(KEYS);
    }

    /** Judges the requests that these nodes get while {@code phase} runs. */
    void judge(List<Node> nodes, Runnable phase) {
        healthy = nodes;
        judged = 0;
        quick = 0;
        phase.run();
        healthy = List.of();
        Violation.unless(10 * quick >= 9 * judged, "S1: healthy nodes serve %d of %d requests in time", quick, judged);
    }
}
