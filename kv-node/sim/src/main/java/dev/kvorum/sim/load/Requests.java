package dev.kvorum.sim.load;

import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.ExpiryRule;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Version;
import dev.kvorum.sim.check.Values;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import dev.kvorum.sim.world.WorldSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates requests of clients: reads and all kinds of writes, mostly for a few hot keys, with the bucket's R and W or
 * unusual ones. One additional key is a counter, which clients only read and increment.
 */
final class Requests {

    private static final int HOT_KEYS = 3;

    private final WorldSettings world;
    private final LoadSettings settings;
    private final Dice dice;
    private final List<Key> keys = new ArrayList<>();
    private final Key counter;

    Requests(World world, LoadSettings settings, Dice dice) {
        this.world = world.settings();
        this.settings = settings;
        this.dice = dice;
        for (int i = 0; i < settings.keys(); i++) {
            // Agreement by slot hash goes wrong in other ways when a slot has several keys.
            boolean sharesSlot = i % 4 == 3 && world.healing().has(Feature.SLOT_AGREEMENT);
            String name = sharesSlot ? "{key-" + (i - 1) + "}-" + i : "key-" + i;
            if (world.healing().has(Feature.LARGE_VALUES) && (i == 1 || i == 4)) {
                name = i == 1 ? "" : name + "-".repeat(1_100);
            }
            keys.add(new Key(world.quorumBucket(i % settings.buckets()), name.getBytes(StandardCharsets.UTF_8)));
        }
        counter = new Key(0, "counter".getBytes(StandardCharsets.UTF_8));
        keys.add(counter);
    }

    List<Key> keys() {
        return keys;
    }

    Key anyKey() {
        if (dice.chance(150)) {
            return counter;
        }
        int others = settings.keys();
        return keys.get(dice.chance(700) ? dice.below(Math.min(HOT_KEYS, others)) : dice.below(others));
    }

    /**
     * Draws the next request of a client for this key.
     *
     * @param number the unique number of the request, from which the value of a put is made
     * @param session what the client saw last of the key; null if it has seen none or does not send it
     */
    ClientRequest next(Key key, long number, @Nullable Session session) {
        if (key.equals(counter)) {
            return blind(key, dice.chance(250) ? new Operation.Read() : new Operation.Add(1));
        }
        if (settings.deletesPerMille() > 0 && dice.chance(settings.deletesPerMille())) {
            return blind(key, new Operation.Delete(Condition.NONE));
        }
        if (dice.chance(100)) {
            return blind(key, new Operation.Append(Values.of(number, Values.LEAST_BYTES)));
        }
        Version context = session == null ? emptyOrNone() : session.context();
        long stamp = session == null ? 0 : session.stamp();
        return new ClientRequest(key, operation(number, session), levels(key), context, stamp, settings.timeoutMs());
    }

    private ClientRequest blind(Key key, Operation operation) {
        return new ClientRequest(key, operation, levels(key), null, 0, settings.timeoutMs());
    }

    /** The same request again for a retry, but with a new value, so that checkers can tell the two writes apart. */
    ClientRequest again(ClientRequest former, long number) {
        Operation operation = switch (former.operation()) {
            case Operation.Put put ->
                new Operation.Put(put.kind(), put.contentType(), value(number), put.expiry(), put.condition());
            case Operation.Append ignored -> new Operation.Append(Values.of(number, Values.LEAST_BYTES));
            case Operation other -> other;
        };
        return new ClientRequest(
                former.key(), operation, former.levels(), former.context(), former.contextHlc(), former.timeoutMs());
    }

    /**
     * Returns the request with the quorums R and W that this node has for the key's bucket. The request stays as it is
     * in runs with one bucket, and if the node does not know the bucket.
     */
    ClientRequest at(Node node, ClientRequest request) {
        int bucket = request.key().bucket();
        if (settings.buckets() == 1 || !node.decided().knowsBucket(bucket)) {
            return request;
        }
        Levels levels = new Levels(
                node.decided().read(bucket),
                node.decided().write(bucket),
                request.levels().durability(),
                1);
        return new ClientRequest(
                request.key(),
                request.operation(),
                levels,
                request.context(),
                request.contextHlc(),
                request.timeoutMs());
    }

    /** A read of the key from this many replicas, for the checks at the end of a run. */
    ClientRequest read(Key key, int replicas) {
        return new ClientRequest(
                key, new Operation.Read(), new Levels(replicas, 1, Durability.FSYNC, 1), null, 0, settings.timeoutMs());
    }

    /**
     * Draws the context that a client sends if it remembers nothing of the key: an empty one, or null for none. A write
     * with an empty context replaces no value. A write without a context replaces the present value.
     */
    private @Nullable Version emptyOrNone() {
        return dice.chance(100) ? Version.EMPTY : null;
    }

    private Operation operation(long number, @Nullable Session session) {
        int roll = dice.below(100);
        if (roll < 40) {
            return new Operation.Read();
        }
        if (roll < 85) {
            return new Operation.Put(Kind.BYTES, "", value(number), expiry(), condition(session));
        }
        return roll < 93
                ? new Operation.Delete(condition(session))
                : new Operation.Expire(nextExpiry(), condition(session), rule());
    }

    /** An expiry for a write. Sometimes it has already passed. */
    private Expiry nextExpiry() {
        return dice.chance(300) ? Expiry.NEVER : new Expiry.After(dice.of(60_000, 60_000, 30_000, -1));
    }

    private ExpiryRule rule() {
        return dice.chance(700)
                ? ExpiryRule.NONE
                : new ExpiryRule(
                        dice.pick(List.of(ExpiryRule.Present.values())), dice.pick(List.of(ExpiryRule.Order.values())));
    }

    private byte[] value(long number) {
        int sizeBytes =
                dice.chance(settings.largePerMille()) ? dice.between(513, 1_500) : dice.between(Values.LEAST_BYTES, 40);
        return Values.of(number, sizeBytes);
    }

    private Expiry expiry() {
        int roll = dice.below(100);
        if (roll < 85) {
            return Expiry.NEVER;
        }
        return roll < 95 ? new Expiry.After(dice.between(1L, 20_000L)) : new Expiry.Keep();
    }

    private Condition condition(@Nullable Session session) {
        int roll = dice.below(100);
        if (roll < 85) {
            return Condition.NONE;
        }
        if (roll < 90) {
            return new Condition.Absent();
        }
        return roll < 95 || session == null ? new Condition.Present() : new Condition.Matches(session.digest());
    }

    private Levels levels(Key key) {
        boolean odd = dice.chance(settings.oddLevelsPerMille());
        int read = odd ? dice.between(1, world.factor()) : world.read();
        int write = odd ? dice.between(1, world.factor()) : world.write();
        boolean unsynced = !key.equals(counter) && keys.indexOf(key) >= settings.keys() - settings.unsyncedKeys();
        int zones = dice.chance(50) ? Math.min(world.zones(), write) : 1;
        return new Levels(read, write, unsynced ? Durability.OS : Durability.FSYNC, zones);
    }
}
