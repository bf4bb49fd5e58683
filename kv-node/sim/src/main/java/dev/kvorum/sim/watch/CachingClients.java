package dev.kvorum.sim.watch;

import dev.kvorum.core.lane.WatchMessage;
import dev.kvorum.core.node.tracking.ClientCache;
import dev.kvorum.core.node.tracking.Tracker;
import dev.kvorum.core.node.tracking.TrackingShell;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.KeyUse;
import dev.kvorum.core.request.Levels;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.course.Patience;
import dev.kvorum.sim.engine.Dice;
import dev.kvorum.sim.world.Loop;
import dev.kvorum.sim.world.Node;
import dev.kvorum.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Clients that cache keys of the leader bucket, by their reads or by prefix. They share one event loop of a random
 * node, whose shell this class plays, and begin again with empty caches if that node's process ends.
 */
public final class CachingClients {

    private static final long TICK_US = Tracker.TICK_MS * 1_000L;
    private static final long KEPT_US = 1_000_000;
    private static final int TIMEOUT_MS = 1_000;

    private final World world;
    private final Histories histories;
    private final Dice dice;
    private final int maxKeys;
    private final int pingsPerMille;
    private final int lossPerMille;
    private final int maxOwnLogs;
    private @Nullable Door door;
    private boolean readsOn = true;
    private boolean isCalm;
    private boolean isStopped;

    public CachingClients(World world, Histories histories, Dice dice) {
        this.world = world;
        this.histories = histories;
        this.dice = dice;
        this.maxKeys = dice.of(2, 1_000, 1_000);
        // Their proofs would hide a reader that asks for none by itself.
        this.pingsPerMille = dice.of(0, 20, 200);
        this.lossPerMille = dice.of(0, 0, 20);
        this.maxOwnLogs = dice.of(0, 1);
    }

    public void begin() {
        if (isStopped) {
            return;
        }
        if (door == null || !door.isUsable()) {
            Node node = dice.pick(world.nodes());
            door = node.answers() && node.decided().knowsBucket(world.leaderBucket()) ? new Door(node) : null;
        }
        world.schedule().after(dice.between(0L, 400_000L), this::begin);
    }

    /** Requires that expired values leave the caches without a read, and that other values can stay. */
    public void finish(Patience patience) {
        isCalm = true;
        readsOn = false;
        patience.until(
                "no expiring value is cached (L16)",
                TICK_US,
                () -> clients().stream().noneMatch(client -> client.values.hasExpiringValue() && histories.areWhole()));
        readsOn = true;
        patience.until("each client can keep a value (L16)", TICK_US, () -> {
            long us = world.schedule().nowUs() - KEPT_US;
            return histories.keys().isEmpty()
                    || (!clients().isEmpty() && clients().stream().allMatch(it -> it.values.hasAnyFromBefore(us)));
        });
    }

    public void stop() {
        isStopped = true;
        door = null;
    }

    private List<Door.Client> clients() {
        return door == null ? List.of() : door.clients;
    }

    private final class Door implements TrackingShell {
        private final Node node;
        private final int life;
        private final int bucket;
        private final Tracker tracker = new Tracker(this);
        private final List<Client> clients = new ArrayList<>();

        /** Few of the run's own partitions outlast a proof, so the loop also loses all answers for a while. */
        private long cutOffUntilUs;

        Door(Node node) {
            this.node = node;
            this.life = node.life();
            this.bucket = node.decided().buckets().get(world.leaderBucket()).keyNumberOfAll(world.leaderBucket());
            for (int count = dice.of(1, 2, 3); count > 0; count--) {
                clients.add(new Client(dice.chance(400)));
            }
            after(1, () -> clients.forEach(Client::begin));
            after(TICK_US, this::tick);
        }

        /** Clients stay on a node that is cut off or paused, as long as the faults last. */
        boolean isUsable() {
            return node.life() == life && node.isServing() && (!isCalm || node.answers());
        }

        private void after(long us, Runnable task) {
            world.schedule().after(us, () -> node.run(life, () -> step(task)));
        }

        private void step(Runnable task) {
            if (door == this && node.isServing()) {
                task.run();
                tracker.settle();
                clients.forEach(Client::takeInvalidations);
            }
        }

        private void tick() {
            if (lossPerMille > 0 && dice.chance(3)) {
                cutOffUntilUs = world.schedule().nowUs() + dice.between(0L, 10_000_000L);
            }
            tracker.onTick();
            for (Client client : clients) {
                client.takeInvalidations();
                client.values.checkAge(world.schedule().nowUs());
                client.act();
            }
            after(TICK_US, this::tick);
        }

        @Override
        public long nowMs() {
            return node.nowMs();
        }

        @Override
        public int shards() {
            return node.ring().shards();
        }

        @Override
        public int maxOwnLogs() {
            return maxOwnLogs;
        }

        @Override
        public boolean isDeleted(int baseBucket) {
            return node.decided().buckets().get(baseBucket).isDeleted();
        }

        @Override
        public void ask(WatchMessage.Question question, Consumer<WatchMessage.Answer> sink) {
            Loop.askLeader(node, question, answer -> {
                if (isCalm || (world.schedule().nowUs() >= cutOffUntilUs && !dice.chance(lossPerMille))) {
                    after(1, () -> sink.accept(answer));
                }
            });
        }

        @Override
        public boolean tryHold(long bytes) {
            return true;
        }

        @Override
        public long maxKeys(int baseBucket) {
            return isCalm ? Long.MAX_VALUE : maxKeys;
        }

        private final class Client implements ClientCache.Client {
            final CachedValues values = new CachedValues(histories);

            private final ClientCache cache = tracker.open(this);
            private final boolean tracksPrefix;
            private boolean isWaiting = true;

            Client(boolean tracksPrefix) {
                this.tracksPrefix = tracksPrefix;
            }

            void begin() {
                tracker.catchUp(cache, bucket, () -> {
                    isWaiting = false;
                    if (tracksPrefix) {
                        tracker.addPrefixes(cache, bucket, List.of(new byte[0]));
                    }
                });
            }

            void act() {
                List<Key> keys = isWaiting || !readsOn || !dice.chance(300) ? List.of() : histories.keys();
                Key key = keys.isEmpty() ? null : dice.pick(keys);
                if (key != null && !values.has(key)) {
                    read(key);
                } else if (key != null && dice.chance(pingsPerMille)) {
                    ping();
                }
            }

            /** Some replies are slow, so that the news of the next change overtakes them. */
            private void read(Key key) {
                long mark = tracker.mark();
                int majority = world.settings().factor() / 2 + 1;
                Levels levels = new Levels(majority, majority, Durability.FSYNC, 1);
                ClientRequest request = new ClientRequest(key, new Operation.Read(), levels, null, 0, TIMEOUT_MS);
                long delayUs = dice.between(1L, isCalm ? 1 : dice.of(1, 1, 500_000));
                node.submit(request, reply -> {
                    if (reply instanceof ClientReply.Value value) {
                        after(delayUs, () -> onRead(request, value, mark));
                    }
                });
            }

            private void onRead(ClientRequest request, ClientReply.Value value, long mark) {
                world.tellClient(() -> this + " caches " + request.key() + " = " + value.object());
                values.put(request.key(), value.object(), world.schedule().nowUs());
                KeyUse.of(request.key(), request.operation(), value).forEach(use -> tracker.onUse(cache, use, mark));
            }

            private void ping() {
                long sentUs = world.schedule().nowUs();
                isWaiting = true;
                tracker.catchUp(cache, bucket, () -> {
                    isWaiting = false;
                    takeInvalidations();
                    values.requireNoneReplacedBefore(sentUs, "behind its PING");
                });
            }

            void takeInvalidations() {
                while (cache.isDue()) {
                    ClientCache.Invalidations due = cache.take(tracker.mark());
                    world.tellClient(() -> this + " gets " + due);
                    // As Redisson and Lettuce do, a client without prefixes ignores the message to forget everything.
                    values.invalidate(tracksPrefix ? due : new ClientCache.Invalidations(false, due.messages()));
                }
            }

            @Override
            public boolean mayRead(Key key) {
                return true;
            }

            @Override
            public boolean ignoresOwnWrites() {
                return false;
            }

            @Override
            public void onDue() {
                // Each step ends by taking what is due.
            }

            @Override
            public String toString() {
                return "caching client " + clients.indexOf(this) + (tracksPrefix ? " by prefix at " : " at ") + node;
            }
        }
    }
}
