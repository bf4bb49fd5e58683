package dev.kvorum.sim.leader;

import dev.kvorum.core.lane.ReplicationEffect.Event;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.resp.Words;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Requires that commands succeed which run, and wait for each other, longer than their timeout (L11). They arrive at
 * any node and event loop. Only a change of leader excuses a failure.
 */
final class SlowCommands {

    private static final int BATCH = 3;
    private static final long RUN_US = 1_600L * Exchanges.TIMEOUT_MS;
    private static final long LIMIT_US = 60_000_000;
    private static final List<Words> READ = List.of(BoardClients.MANY_KEYS);
    private static final List<Words> WRITE = List.of(Words.of("INCR", "{q}slow"), BoardClients.MANY_KEYS);

    private final World world;
    private final Exchanges exchanges;
    private final Dice dice;

    SlowCommands(World world, Exchanges exchanges, Dice dice) {
        this.world = world;
        this.exchanges = exchanges;
        this.dice = dice;
    }

    void run() {
        var patience = new Patience(world.schedule(), LIMIT_US, () -> {});
        // Earlier clients have left repeated attempts in the queue, which must end first.
        List<String> failures;
        do {
            failures = batch(patience);
        } while (!failures.isEmpty());
        int terms = world.count(Event.TERM_STARTED);
        world.slowDownWorkers(RUN_US);
        failures = batch(patience);
        world.slowDownWorkers(0);
        Violation.unless(
                failures.isEmpty() || world.count(Event.TERM_STARTED) > terms, "L11: slow commands fail: %s", failures);
    }

    /** Returns the failures. */
    private List<String> batch(Patience patience) {
        List<Node> nodes = world.answering();
        List<Optional<String>> outcomes = new ArrayList<>();
        for (int sent = 0; sent < BATCH; sent++) {
            exchanges.submit(dice.pick(nodes), dice.chance(500) ? READ : WRITE, reply -> outcomes.add(failure(reply)));
        }
        patience.until("long commands succeed (L11)", 100_000, () -> outcomes.size() == BATCH);
        return outcomes.stream().flatMap(Optional::stream).toList();
    }

    private static Optional<String> failure(@Nullable ClientReply reply) {
        return reply == null
                ? Optional.of("the connection broke")
                : Optional.ofNullable(reply.failure()).map(Failed::detail);
    }
}
