package dev.kvorum.server.door;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.pubsub.Broker;
import dev.kvorum.core.pubsub.BrokerEffect;
import dev.kvorum.core.pubsub.BrokerInput;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.pubsub.BrokerMessage.Published;
import dev.kvorum.core.pubsub.CausalOrder;
import dev.kvorum.core.pubsub.Topic;
import dev.kvorum.core.pubsub.VectorClock;
import dev.kvorum.core.pubsub.WakeCause;
import dev.kvorum.core.redis.Subscriptions;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.server.memory.Allowance;
import dev.kvorum.server.memory.Budget;
import dev.kvorum.server.memory.Holding;
import dev.kvorum.server.memory.TopicMemory;
import dev.kvorum.server.thread.Clock;
import dev.kvorum.server.thread.TurnBudget;
import io.vertx.core.Context;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the node's {@link Broker} for all event loops, under one lock: a script needs the number of its message's
 * receivers at once, on the loop of its lane. Effects are handed to the loops in their order, and run without the lock.
 */
public final class BrokerShell implements Audience {
    /** Publishers are slowed down while more than this waits for other loops or nodes. */
    private static final int BUSY_BYTES = 1 << 20;

    /** A connection that listens to topics. Called on its event loop. */
    public interface Client {
        Context context();

        void onMessage(Topic subscribed, Published message);

        void onWake(Topic key, WakeCause cause);

        void onSynced();

        /** A message for this client was dropped, because its event loop is too far behind. */
        void onMissed();

        /** Ends the blocking command with this answer. */
        void unblock(Answer answer);
    }

    /** The event loop that sends to other nodes. */
    public interface Sender {
        Context context();

        /** Returns false if the link has no room. */
        boolean send(NodeId to, BrokerMessage message);
    }

    private final Broker broker;
    private final Supplier<@Nullable CurrentRing> ring;
    private final Budget budget;
    private final Sender sender;
    private final TopicMemory topics;
    private final Allowance queued;
    private final Holding elsewhere;
    private final Allowance unmatched;
    private final Map<Integer, MatchQueue> matchQueues = new HashMap<>();

    /** How many tasks hold each large message, by its content. They share the array, so it is charged only once. */
    private final IdentityHashMap<byte[], Integer> largeHolders = new IdentityHashMap<>();

    private final Holding large;
    private final Holding undelivered;
    private final Map<Long, Client> clients = new HashMap<>();
    private final Map<Long, String> blockedUsers = new HashMap<>();
    private @Nullable CurrentRing adopted;
    private volatile boolean isIdle = true;
    private volatile boolean hasEvents;
    private volatile VectorClock clock = VectorClock.EMPTY;
    private long delivered;
    private long dropped;
    private long disconnected;

    public BrokerShell(Supplier<@Nullable CurrentRing> ring, Budget budget, Sender sender) {
        this.ring = ring;
        this.budget = budget;
        this.sender = sender;
        this.topics = new TopicMemory(budget.clients().mostBytes());
        this.queued = new Allowance(budget.clients().mostBytes() / 8);
        this.unmatched = new Allowance(budget.clients().mostBytes() / 8);
        this.broker = new Broker(new SecureRandom().nextLong(), queued.mostBytes());
        this.undelivered = new Holding(budget.clients());
        this.elsewhere = topics.forOtherNodes();
        this.large = new Holding(budget.clients());
    }

    /** The memory for this node's subscriptions and blocked clients, and for what it knows of the others'. */
    public TopicMemory topics() {
        return topics;
    }

    public synchronized boolean isBusy() {
        return undelivered.bytes()
                        + large.bytes()
                        + queued.usedBytes()
                        + budget.peers().usedBytes()
                > BUSY_BYTES;
    }

    public VectorClock clock() {
        return clock;
    }

    public synchronized void step(BrokerInput input) {
        take(input);
        deliverDue();
    }

    private void take(BrokerInput input) {
        CurrentRing current = ring.get();
        if (current != null && !current.equals(adopted)) {
            adopted = current;
            broker.step(Clock.nowMs(), new BrokerInput.BucketsChanged(current.buckets()), this::perform);
        }
        if (!broker.isEnabled() && current != null && current.has(Feature.REDIS)) {
            broker.step(Clock.nowMs(), new BrokerInput.Enabled(), this::perform);
        }
        if (!broker.isOrdered() && current != null && current.has(Feature.ORDERED_MESSAGES)) {
            broker.step(Clock.nowMs(), new BrokerInput.OrderEnabled(), this::perform);
        }
        broker.step(Clock.nowMs(), input, this::perform);
        clock = broker.order().clock();
        elsewhere.resize(broker.directory().elsewhereBytes());
        isIdle = broker.directory().size() == 0;
        hasEvents = broker.hasEvents();
    }

    /** After a wait, megabytes may be due. Handed to the loops at once, they would disconnect their subscribers. */
    private void deliverDue() {
        CausalOrder order = broker.order();
        while (queued.usedBytes() < queued.mostBytes() / 2 || order.sizeBytes() > queued.mostBytes()) {
            Published next = order.poll();
            if (next == null) {
                break;
            }
            // The message is charged again on its way to the subscribers.
            undelivered.resize(order.sizeBytes());
            match(
                    next.channel().bucket(),
                    next.sizeBytes(),
                    () -> take(new BrokerInput.Deliver(next)),
                    () -> dropped++);
        }
        undelivered.resize(order.sizeBytes());
    }

    public synchronized <T> T read(Function<Broker, T> question) {
        return question.apply(broker);
    }

    /** Tells the number of receivers in the cluster, or nothing if the message was dropped, on the caller's loop. */
    public void publish(Published message, Context caller, Consumer<OptionalLong> then) {
        var receivers = new CompletableFuture<OptionalLong>();
        Runnable publish = () -> {
            take(new BrokerInput.Publish(message));
            long count = broker.lastReceivers();
            deliverDue();
            receivers.complete(OptionalLong.of(count));
        };
        match(message.channel().bucket(), message.sizeBytes(), publish, () -> receivers.complete(OptionalLong.empty()));
        if (receivers.isDone()) {
            then.accept(receivers.join());
        } else {
            var _ = receivers.thenAccept(count -> hand(caller, 0, () -> then.accept(count)));
        }
    }

    private synchronized void match(int bucket, int bytes, Runnable match, Runnable drop) {
        MatchQueue queue = matchQueues.computeIfAbsent(bucket, _ -> new MatchQueue(this, unmatched));
        if (queue.isEmpty() && patternSteps(bucket) == 0) {
            match.run();
        } else {
            queue.add(bytes, match, drop);
        }
    }

    public synchronized void enter(long id, Client client) {
        clients.put(id, client);
    }

    public synchronized void forget(long id) {
        clients.remove(id);
    }

    /** Whether clients of this node are blocked on the key. */
    public boolean hasLine(Topic key) {
        return !isIdle && read(locked -> locked.directory().hasOwn(key));
    }

    public synchronized void onBlocked(long id, String user, List<Topic> keys) {
        blockedUsers.put(id, user);
        step(new BrokerInput.Join(id, keys));
    }

    public synchronized void onUnblocked(long id, List<Topic> keys, @Nullable Topic served) {
        blockedUsers.remove(id);
        step(new BrokerInput.Leave(id, keys, served));
    }

    /** Returns false unless the client is blocked, and logged in as this user. */
    public synchronized boolean unblock(long id, String user, Answer answer) {
        boolean isBlocked = blockedUsers.remove(id, user);
        if (isBlocked) {
            tell(List.of(id), null, client -> client.unblock(answer));
        }
        return isBlocked;
    }

    public synchronized int blockedClients() {
        return blockedUsers.size();
    }

    public synchronized long blockingKeys(Predicate<Topic.Kind> isChosen) {
        return blockedUsers.isEmpty() ? 0 : broker.directory().blockingKeys(isChosen);
    }

    /** A subscriber has left many of the bucket's keyspace notifications unread. */
    public void onBehind(int bucket) {
        CurrentRing current = ring.get();
        if (current != null && current.has(Feature.PACED_EXPIRIES)) {
            step(new BrokerInput.Behind(bucket));
        }
    }

    public synchronized void onTooSlow() {
        disconnected++;
    }

    public synchronized List<Reading> readings() {
        return List.of(
                Reading.of("blocked_clients", "Connections that wait in a blocking command.", blockedUsers.size()),
                Reading.of("pubsub_topic_bytes", "Memory for subscriptions and blocked clients.", topics.usedBytes()),
                Reading.of("pubsub_delivered_total", "Messages handed to this node's subscribers.", delivered),
                Reading.of(
                        "pubsub_dropped_total",
                        "Messages dropped for lack of memory or time.",
                        dropped + broker.order().overtaken()),
                Reading.of(
                        "pubsub_disconnects_total",
                        "Subscribers disconnected because they fell behind.",
                        disconnected));
    }

    // ---- for the lanes

    @Override
    public synchronized long receivers(int bucket, byte[] channel) {
        return broker.directory().receivers(Topic.of(bucket, Topic.Kind.CHANNEL, channel));
    }

    @Override
    public Subscriptions subscriptions(int bucket) {
        return new Subscriptions() {
            @Override
            public long count(Subscriptions.Kind kind, byte[] name) {
                Topic topic = Topic.of(bucket, topicKind(kind), name);
                return read(locked -> locked.directory().subscribers(topic));
            }

            @Override
            public Stream<byte[]> names(Subscriptions.Kind kind) {
                List<Topic> all = read(locked -> locked.directory().topics(bucket, topicKind(kind)));
                return all.stream().map(Topic::bytes);
            }
        };
    }

    private static Topic.Kind topicKind(Subscriptions.Kind kind) {
        return switch (kind) {
            case CHANNEL -> Topic.Kind.CHANNEL;
            case PATTERN -> Topic.Kind.PATTERN;
            case SHARD_CHANNEL -> Topic.Kind.SHARD_CHANNEL;
        };
    }

    @Override
    public synchronized long patternSteps(int bucket) {
        return broker.directory().patternSteps(bucket);
    }

    /** By bucket, the values that clients have set below feature level 23, and that the authority lacks. */
    public synchronized SortedMap<Integer, SortedMap<RedisSetting, String>> unstoredSettings() {
        return broker.unstoredSettings();
    }

    @Override
    public synchronized int maxSparseBytes(int bucket) {
        return broker.maxSparseBytes(bucket);
    }

    @Override
    public boolean wantsEvents() {
        return hasEvents;
    }

    @Override
    public synchronized boolean wantsExpiries(int bucket) {
        return broker.wantsExpiries(bucket);
    }

    @Override
    public synchronized boolean isBehind(int bucket) {
        return broker.isBehind(bucket, Clock.nowMs())
                || undelivered.bytes() + queued.usedBytes() + unmatched.usedBytes() > BUSY_BYTES;
    }

    @Override
    public void hear(int bucket, List<Notice> notices, Notice.@Nullable Cause cause) {
        CurrentRing current = ring.get();
        if (!isIdle && current != null && bucket < current.buckets().size()) {
            BucketSettings settings = current.buckets().get(bucket);
            int database = settings.hasDatabase() ? settings.database() : 0;
            // One request can have thousands, so other loops get the lock in between.
            notices.forEach(notice -> step(new BrokerInput.Noticed(bucket, database, List.of(notice), cause)));
        }
    }

    @Override
    public void onFailedOver(Notice.Cause write) {
        step(new BrokerInput.FailedOver(write));
    }

    // ---- effects

    private void perform(BrokerEffect effect) {
        switch (effect) {
            case BrokerEffect.Send(NodeId to, BrokerMessage message) -> send(to, message);
            case BrokerEffect.Deliver(var ids, Topic topic, Published message) -> {
                delivered += ids.size();
                tell(ids, message, client -> client.onMessage(topic, message));
            }
            case BrokerEffect.Wake(var ids, Topic key, WakeCause cause) ->
                tell(ids, null, client -> client.onWake(key, cause));
            case BrokerEffect.Synced(long id) -> tell(List.of(id), null, Client::onSynced);
        }
    }

    private void send(NodeId to, BrokerMessage message) {
        Runnable sending = () -> {
            if (!sender.send(to, message)) {
                onDropped(to, message);
            }
        };
        if (!hand(sender.context(), message.published(), message.sizeBytes(), sending)) {
            dropped++;
        }
    }

    private synchronized void onDropped(NodeId to, BrokerMessage message) {
        dropped++;
        step(new BrokerInput.Dropped(to, message));
    }

    private void tell(List<Long> ids, @Nullable Published message, Consumer<Client> news) {
        Map<Context, Map<Long, Client>> byLoop = new HashMap<>();
        for (Long id : ids) {
            Client client = clients.get(id);
            if (client != null) {
                byLoop.computeIfAbsent(client.context(), _ -> new HashMap<>()).put(id, client);
            }
        }
        byLoop.forEach((loop, told) -> {
            List<Client> all = List.copyOf(told.values());
            if (!hand(
                    loop,
                    message,
                    message == null ? 0 : message.sizeBytes() + 8 * ids.size(),
                    () -> all.forEach(news))) {
                told.keySet().forEach(clients::remove);
                hand(loop, 0, () -> all.forEach(Client::onMissed));
            }
        });
    }

    private boolean hand(Context loop, @Nullable Published message, int bytes, Runnable task) {
        if (message == null || message.content().length <= Budget.LARGE_VALUE_BYTES) {
            return hand(loop, bytes, task);
        }
        byte[] content = message.content();
        if (!largeHolders.containsKey(content) && !large.tryResizeFully(large.bytes() + content.length)) {
            return false;
        }
        largeHolders.merge(content, 1, Integer::sum);
        return hand(loop, 0, () -> {
            try {
                task.run();
            } finally {
                letGo(content);
            }
        });
    }

    private synchronized void letGo(byte[] content) {
        if (largeHolders.merge(content, -1, Integer::sum) == 0) {
            largeHolders.remove(content);
            large.resize(large.bytes() - content.length);
        }
    }

    /** Returns false if the task holds more bytes than may wait, or the loop has stopped. */
    private boolean hand(Context loop, int bytes, Runnable task) {
        if (!queued.take(bytes)) {
            return false;
        }
        try {
            loop.runOnContext(here -> TurnBudget.of(loop).inOrder(() -> {
                queued.add(-bytes);
                task.run();
            }));
            return true;
        } catch (RejectedExecutionException stopping) {
            return false;
        }
    }
}
