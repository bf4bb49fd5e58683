package dev.kvorum.sim.load;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.sim.check.DotChecker;
import dev.kvorum.sim.check.OnceChecker;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings.Area;
import java.nio.charset.StandardCharsets;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Clients of a quorum bucket that send ids, and retry on any node until they have an answer. Some retry so early that
 * their attempts overtake each other. They share one numbered series, as the threads of a Java client do, but now and
 * then send an id of their own.
 */
public final class OnceClients {

    private static final int CLIENTS = 4;
    private static final int TIMEOUT_MS = 1_500;

    /** Well below the life of a receipt. */
    private static final long PATIENCE_US = 15_000_000;

    private final World world;
    private final Dice dice;
    private final OnceChecker checker;
    private final TreeSet<Integer> open = new TreeSet<>();
    private int requests;
    private boolean stopped;

    public OnceClients(World world, DotChecker.Terms terms, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.checker = new OnceChecker(terms, this::clockErrorMs);
    }

    /** Runs with a planted bug of another area have no such clients. */
    public void begin() {
        Area area = world.settings().flaws().area();
        if (world.healing().has(Feature.LEADERS) && (area == Area.NONE || area == Area.RECEIPTS)) {
            for (int i = 0; i < CLIENTS; i++) {
                askLater();
            }
        }
    }

    public void stop() {
        stopped = true;
    }

    /** Checks a stored object if it is of these clients' key, and returns whether it is. */
    public boolean takes(Key key, KvObject object) {
        boolean isOwn = key.equals(OnceChecker.KEY);
        if (isOwn) {
            checker.onStored(object);
        }
        return isOwn;
    }

    private void askLater() {
        world.schedule().after(dice.between(0L, 400_000L), () -> new Call().attempt());
    }

    private long clockErrorMs() {
        return world.nodes().stream()
                .mapToLong(node -> node.clock().mostErrorMs(world.schedule().nowMs()))
                .max()
                .orElse(0);
    }

    /** One request with all its attempts. */
    private final class Call {
        private final int number = ++requests;
        private final Operation operation = new Operation.Append(checker.onAsked(number));
        private final boolean isNumbered = dice.chance(800);
        private final long untilUs = world.schedule().nowUs() + PATIENCE_US;

        Call() {
            open.add(number);
        }

        void attempt() {
            if (stopped || !open.contains(number) || world.schedule().nowUs() > untilUs) {
                end();
                return;
            }
            String id = isNumbered ? "kv1:0123456789abcdef:" + number + ":" + open.first() : "id-" + number;
            int write = Math.max(world.settings().write(), world.settings().factor() / 2 + 1);
            var request = new ClientRequest(
                    OnceChecker.KEY, operation, new Levels(1, write, Durability.FSYNC, 1), null, 0, TIMEOUT_MS);
            Node node = dice.pick(world.nodes());
            world.tellClient(() -> "once " + id + " to " + node);
            node.submit(request.withId(RequestId.parse("", id.getBytes(StandardCharsets.UTF_8))), this::onReply);
            world.schedule().after(dice.of(1_000, 200_000, 600_000, 2_000_000), this::attempt);
        }

        private void onReply(@Nullable ClientReply reply) {
            world.tellClient(() -> "once " + number + " answered " + reply);
            if (reply instanceof ClientReply.Written written) {
                checker.onTold(number, written.result().number());
                end();
            }
        }

        private void end() {
            if (open.remove(number) && !stopped) {
                askLater();
            }
        }
    }
}
