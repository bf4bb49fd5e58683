package dev.kvorum.sim.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Grant;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.EvictionPolicy;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.world.World;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes far more than the caches of a run hold. Each key has one client, which therefore knows what a read may show
 * (E1). It leaves the key to eviction after a write with an unknown outcome.
 */
public final class CacheClients {
    private static final int KEYS_PER_CACHE = 16;
    private static final int TIMEOUT_MS = 1_000;

    private final World world;
    private final ToLongFunction<Key> excusedUntilUs;
    private final Dice dice;
    private int names;
    private int answered;
    private boolean isStopped;

    /** @param excusedUntilUs the virtual time up to which an accepted loss may have taken writes of a key */
    public CacheClients(World world, ToLongFunction<Key> excusedUntilUs, Dice dice) {
        this.world = world;
        this.excusedUntilUs = excusedUntilUs;
        this.dice = dice;
    }

    public void begin() {
        List<BucketSettings> buckets = world.document().buckets();
        for (int number = 0; number < buckets.size(); number++) {
            for (int key = 0; key < KEYS_PER_CACHE && buckets.get(number).cacheLimit() != null; key++) {
                new Client(buckets.get(number), buckets.get(number).keyNumber(number)).goOn();
            }
        }
    }

    public void stop() {
        isStopped = true;
    }

    public int succeeded() {
        return answered;
    }

    private final class Client {
        private final BucketSettings bucket;
        private final int keyNumber;
        private final boolean keepsPermanentKeys;
        private Key key;
        private byte @Nullable [] value;
        private boolean mustStay;

        Client(BucketSettings bucket, int keyNumber) {
            this.bucket = bucket;
            this.keyNumber = keyNumber;
            this.keepsPermanentKeys =
                    Objects.requireNonNull(bucket.cacheLimit()).policy() == EvictionPolicy.VOLATILE_LRU;
            this.key = newKey();
        }

        private Key newKey() {
            var fresh = new Key(keyNumber, ("cached-" + names++).getBytes(UTF_8));
            return bucket.isRedis() ? fresh.inDatabase(names % BucketSettings.DATABASES) : fresh;
        }

        void goOn() {
            world.schedule().after(dice.between(0L, 600_000L), () -> {
                if (isStopped) {
                    return;
                }
                if (bucket.oneSlot() && dice.chance(30)) {
                    addPagedList();
                } else if (mustStay ? dice.chance(600) : dice.chance(200)) {
                    send(key, new Operation.Read(), this::onRead);
                } else {
                    write();
                }
            });
        }

        private void addPagedList() {
            Key list = newKey();
            String element = " ".repeat(3_000);
            var words = Words.of("RPUSH", new String(list.bytes(), UTF_8), element, element, element, element);
            send(list, new Operation.Call(words, List.of(list), false, Grant.ALL), _ -> {});
        }

        private void write() {
            boolean isPermanent = dice.chance(300);
            Expiry expiry = isPermanent ? Expiry.NEVER : new Expiry.After(dice.of(300, 3_600_000, 3_600_000));
            byte[] next = (names++ + " ".repeat(dice.below(isPermanent ? 300 : 1_500))).getBytes(UTF_8);
            send(key, new Operation.Put(Kind.BYTES, "", next, expiry, Condition.NONE), reply -> {
                if (reply instanceof ClientReply.Written) {
                    value = next;
                    mustStay = isPermanent && keepsPermanentKeys;
                } else if (!(reply instanceof ClientReply.Failed failed && failed.outcome() == Outcome.NOT_APPLIED)) {
                    key = newKey();
                    value = null;
                    mustStay = false;
                }
            });
        }

        /** In a quorum bucket, a change of the home may leave older siblings beside the last value. */
        private void onRead(@Nullable ClientReply reply) {
            if (reply instanceof ClientReply.Value read && excusedUntilUs.applyAsLong(key) == 0) {
                List<Sibling> live = read.object().live(read.nowHlcMs());
                boolean hasLast = live.stream().anyMatch(one -> Arrays.equals(one.value(), value));
                Violation.unless(hasLast || !mustStay, "E1: %s has no expiry, but was evicted", key);
                Violation.unless(hasLast || live.isEmpty() || !bucket.isLed(), "E1: %s shows an old value", key);
            }
        }

        private void send(Key to, Operation operation, Consumer<@Nullable ClientReply> then) {
            int majority = world.settings().factor() / 2 + 1;
            var levels = new Levels(majority, majority, Durability.FSYNC, 1);
            dice.pick(world.nodes()).submit(new ClientRequest(to, operation, levels, null, 0, TIMEOUT_MS), reply -> {
                world.tellClient(() -> to + " " + operation + ": " + reply);
                answered += reply != null && reply.failure() == null ? 1 : 0;
                then.accept(reply);
                goOn();
            });
        }
    }
}
