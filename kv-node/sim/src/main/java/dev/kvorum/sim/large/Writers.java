package dev.kvorum.sim.large;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes ever new keys through random nodes, in turn into the quorum and the leader bucket. No write is repeated. */
final class Writers {

    /** So few that they cost little beside the work of the cluster itself. */
    private static final int PER_NODE_AND_SECOND = 4;

    private static final int TIMEOUT_MS = 2_000;
    private static final int READS_AT_ONCE = 500;

    private final World world;
    private final Dice dice;
    private final List<Key> acknowledged = new ArrayList<>();
    private int written;
    private int failed;
    private int open;
    private boolean isStopped;

    Writers(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
    }

    void begin() {
        if (!isStopped) {
            List<Node> serving = serving();
            write(dice.pick(serving));
            world.schedule().after(1_000_000L / PER_NODE_AND_SECOND / serving.size(), this::begin);
        }
    }

    int written() {
        return written;
    }

    int failed() {
        return failed;
    }

    /** Stops writing, and fails unless each acknowledged key can be read. Returns their number. */
    int verify(Patience patience) {
        isStopped = true;
        List<Node> serving = serving();
        patience.until("the writes have ended", 10_000, () -> open == 0);
        for (Key key : acknowledged) {
            send(
                    dice.pick(serving),
                    key,
                    new Operation.Read(),
                    reply -> Violation.unless(
                            reply instanceof ClientReply.Value value
                                    && !value.object().live(0).isEmpty(),
                            "I1: the acknowledged key %s is read as %s",
                            key,
                            reply));
            patience.until("reads are answered", 1_000, () -> open < READS_AT_ONCE);
        }
        patience.until("the reads have ended", 1_000, () -> open == 0);
        return acknowledged.size();
    }

    private void write(Node node) {
        var key = new Key(written % 2, ("key-" + written++).getBytes(UTF_8));
        send(node, key, new Operation.Append(new byte[100]), reply -> {
            if (reply == null || reply instanceof ClientReply.Failed) {
                failed++;
            } else {
                acknowledged.add(key);
            }
        });
    }

    private void send(Node node, Key key, Operation operation, Consumer<@Nullable ClientReply> client) {
        open++;
        node.submit(new LeaderRequests(key, world.settings().factor(), TIMEOUT_MS).of(key, operation), reply -> {
            open--;
            client.accept(reply);
        });
    }

    /** As a Service would choose them: running, and with shards or about to get some. */
    private List<Node> serving() {
        var owners = world.authority().latest().owners();
        return world.nodes().stream()
                .filter(node -> node.answers() && owners.has(node.id()))
                .toList();
    }
}
