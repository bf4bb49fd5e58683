package dev.kvorum.sim.leader;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.load.LeaderRequests;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Clients that each replace a large value again and again, without ids, and must get the former one (L7). Their replies
 * compete for the memory of their nodes, and for the room in the journals.
 */
final class SwapClients {

    private static final int CLIENTS = 4;
    private static final long PERIOD_US = 250_000;

    private final World world;
    private final Failovers failovers;
    private final Dice dice;
    private final LeaderRequests requests;
    private int numbers;
    private boolean isStopped;

    SwapClients(World world, Failovers failovers, Dice dice) {
        this.world = world;
        this.failovers = failovers;
        this.dice = dice;
        this.requests = new LeaderRequests(
                new Key(world.leaderBucket(), new byte[1]), world.settings().factor(), 2_000);
    }

    void begin() {
        for (int client = 0; client < CLIENTS; client++) {
            world.schedule().after(LeaderClients.WARM_UP_US, this::beginKey);
        }
    }

    void stop() {
        isStopped = true;
    }

    private void beginKey() {
        swapSoon(requests.key("swap-" + ++numbers), "");
    }

    /** All wake at the same moment. */
    private void swapSoon(Key key, String present) {
        world.schedule().after(PERIOD_US - world.schedule().nowUs() % PERIOD_US, () -> {
            if (!isStopped) {
                swap(key, present);
            }
        });
    }

    private void swap(Key key, String present) {
        String next = "v" + ++numbers;
        byte[] value = (next + " ".repeat(dice.of(100, 3_000, 9_000))).getBytes(UTF_8);
        var steps = new ArrayList<>(Collections.nCopies(dice.of(1, 3, 9), new Step(key, new Operation.Read())));
        steps.add(new Step(key, new Operation.Put(Kind.BYTES, "", value, Expiry.NEVER, Condition.NONE)));
        var program = new Operation.Program(steps, List.of(), Operation.Program.OnUnmet.GO_ON);
        Node node = dice.pick(world.nodes());
        long begunUs = world.schedule().nowUs();
        node.submit(requests.of(key, program), reply -> {
            if (reply instanceof ClientReply.Ran ran) {
                Sibling former =
                        ((ClientReply.Value) ran.steps().getFirst()).object().latest();
                String shown = former == null ? "" : new String(former.value(), UTF_8).strip();
                Violation.unless(
                        shown.equals(present), "L7: %s replaces '%s' in %s, not '%s'", next, shown, key, present);
                swapSoon(key, next);
            } else if (reply instanceof ClientReply.Failed it
                    && it.code() == ErrorCode.OVERLOADED
                    && it.outcome() == Outcome.NOT_APPLIED) {
                swapSoon(key, present);
            } else {
                Violation.unless(
                        isStopped || failovers.hasFailedSince(node, begunUs),
                        "L7: %s in %s ends with %s",
                        next,
                        key,
                        String.valueOf(reply));
                beginKey();
            }
        });
    }
}
