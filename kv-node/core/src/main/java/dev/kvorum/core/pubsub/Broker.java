package dev.kvorum.core.pubsub;

import dev.kvorum.core.pubsub.BrokerMessage.Published;
import dev.kvorum.core.pubsub.BrokerMessage.Setting;
import dev.kvorum.core.pubsub.BrokerMessage.SparseLimit;
import dev.kvorum.core.pubsub.Directory.Listeners;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RedisSetting;
import dev.kvorum.core.step.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's part of pub/sub. It tells all other nodes what its clients listen to, and so can send each message straight
 * to the nodes that want it. There it passes the {@link CausalOrder}, from which the shell takes it.
 *
 * <p>The clients that are blocked on a key stand in a line. New elements wake only the first, and its leaving wakes the
 * next. Readers of a stream take nothing away, so all of them are woken. Each consumer group has a line of its own.
 */
public final class Broker implements Machine<BrokerInput, BrokerEffect> {
    /** A wake-up is lost if the home dies right after a write, so each line is also woken this often. */
    static final int RETRY_MS = 1_000;

    /** For how long a report of a subscriber that is behind holds. It is repeated after half of that. */
    static final int BEHIND_MS = 1_000;

    /**
     * The most work between two ticks to match notices against patterns. A notice must be stamped before its reply
     * leaves, and cannot wait. So further ones go to all nodes with patterns, which match them when they have time.
     */
    static final int MATCH_STEPS = 1 << 18;

    private final List<BrokerEffect> effects = new ArrayList<>();
    private final Directory directory = new Directory();
    private final Announcements others = new Announcements(effects::add);
    private final BrokerSettings settings = new BrokerSettings();
    private final TreeMap<Integer, Long> behindUntilMs = new TreeMap<>();
    private final CausalOrder order;
    private long matchStepsLeft = MATCH_STEPS;
    private long lastReceivers;
    private boolean isEnabled;
    private boolean isOrdered;
    private long retryAtMs = Long.MIN_VALUE;

    /**
     * @param source a random number that names this process in vector clocks
     * @param maxWaitingBytes beyond this, messages stop waiting for earlier ones
     */
    public Broker(long source, long maxWaitingBytes) {
        order = new CausalOrder(source, maxWaitingBytes, effects::add);
    }

    public CausalOrder order() {
        return order;
    }

    /** How many subscriptions get the message of the {@link BrokerInput.Publish} that was the last input. */
    public long lastReceivers() {
        return lastReceivers;
    }

    public boolean isOrdered() {
        return isOrdered;
    }

    public Directory directory() {
        return directory;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    /** Whether any bucket has keyspace notifications. */
    public boolean hasEvents() {
        return settings.hasEvents();
    }

    public EventFlags flags(int bucket) {
        return settings.flags(bucket);
    }

    public int maxSparseBytes(int bucket) {
        return settings.maxSparseBytes(bucket);
    }

    /** By bucket, the values that only brokers have. The caller may change the map. */
    public SortedMap<Integer, SortedMap<RedisSetting, String>> unstoredSettings() {
        return settings.unstored();
    }

    /** Whether the bucket publishes the event {@code expired}, and a client of any node may listen to it. */
    public boolean wantsExpiries(int bucket) {
        EventFlags flags = flags(bucket);
        return (flags.has('x') || flags.has('h'))
                && (flags.has('K') || flags.has('E'))
                && directory.mayHearEvents(bucket);
    }

    /** Whether a subscriber on any node is behind with the bucket's keyspace notifications. */
    public boolean isBehind(int bucket, long nowMs) {
        return nowMs < behindUntilMs.getOrDefault(bucket, Long.MIN_VALUE);
    }

    @Override
    public void step(long nowMs, BrokerInput input, Consumer<? super BrokerEffect> out) {
        switch (input) {
            case BrokerInput.Tick() -> onTick(nowMs);
            case BrokerInput.Enabled() -> onEnabled();
            case BrokerInput.OrderEnabled() -> onOrderEnabled();
            case BrokerInput.LinkOpened(NodeId node) -> onLinkOpened(node);
            case BrokerInput.LinkClosed(NodeId node) -> onLinkClosed(node);
            case BrokerInput.Dropped(NodeId to, var message) -> onDropped(to, message);
            case BrokerInput.Received(NodeId from, var message) -> onMessage(nowMs, from, message);
            case BrokerInput.Join(long client, var topics) -> onJoin(nowMs, client, topics);
            case BrokerInput.Leave(long client, var topics, var served) ->
                topics.forEach(topic -> leave(client, topic, served));
            case BrokerInput.StepBack(long client, var topics) ->
                topics.forEach(topic -> change(topic, line -> line.own.addLast(client)));
            case BrokerInput.BucketsChanged(var buckets) -> settings.onBuckets(buckets);
            case BrokerInput.Configure(int bucket, var flags, long wallMs) ->
                adopt(new Setting(
                        bucket, Math.max(wallMs, settings.setting(bucket).version() + 1), flags));
            case BrokerInput.LimitSparse(int bucket, int bytes, long wallMs) ->
                adopt(new SparseLimit(
                        bucket, Math.max(wallMs, settings.sparseLimit(bucket).version() + 1), bytes));
            case BrokerInput.Sync(long client) ->
                others.whenKnown(nowMs, () -> effects.add(new BrokerEffect.Synced(client)));
            case BrokerInput.Publish(Published message) -> publish(message, null);
            case BrokerInput.Deliver(Published message) ->
                directory.matching(message.channel()).forEach(to -> deliver(to, message));
            case BrokerInput.FailedOver(var write) -> onFailedOver(write);
            case BrokerInput.Behind(int bucket) -> onBehind(nowMs, bucket);
            case BrokerInput.Noticed noticed -> onNoticed(noticed);
        }
        others.runDue(nowMs);
        effects.forEach(out);
        effects.clear();
    }

    private void onTick(long nowMs) {
        matchStepsLeft = MATCH_STEPS;
        order.onTick(nowMs);
        if (nowMs >= retryAtMs) {
            retryAtMs = nowMs + RETRY_MS;
            inform();
            directory.all().forEach(line -> wake(line, WakeCause.RECHECK));
        }
    }

    private void onEnabled() {
        isEnabled = true;
        inform();
    }

    /** A node that has not named its source is waited for in place of every unknown one, such as a stopped node's. */
    private void onOrderEnabled() {
        isOrdered = true;
        others.tell(order.progress());
    }

    private void onLinkOpened(NodeId node) {
        others.onOpened(node);
        order.onOpened(node);
        inform();
    }

    private void onLinkClosed(NodeId node) {
        others.onClosed(node);
        order.onClosed(node);
        directory.forget(node);
        directory.all().forEach(line -> wake(line, WakeCause.RECHECK));
    }

    private void onDropped(NodeId to, BrokerMessage message) {
        if (!(message.published() != null
                || message instanceof BrokerMessage.Probe
                || message instanceof BrokerMessage.Progress
                || message instanceof BrokerMessage.Filled
                || message instanceof BrokerMessage.Behind)) {
            others.onDropped(to);
        }
    }

    private void onMessage(long nowMs, NodeId from, BrokerMessage message) {
        if (!others.isLinked(from) && !(message instanceof BrokerMessage.Clock)) {
            return;
        }
        switch (message) {
            case BrokerMessage.Reset() -> directory.forget(from);
            case BrokerMessage.Count(Topic topic, int clients) -> directory.count(from, topic, clients);
            case Setting setting -> adopt(setting);
            case SparseLimit limit -> adopt(limit);
            case BrokerMessage.Mark(long number) ->
                effects.add(new BrokerEffect.Send(from, new BrokerMessage.Seen(number)));
            case BrokerMessage.Seen(long number) -> others.onSeen(from, number);
            case Published published -> order.addDue(published);
            case BrokerMessage.Stamped stamped -> order.onStamped(from, stamped);
            case BrokerMessage.Clock(VectorClock clock) -> order.learn(clock);
            case BrokerMessage.Probe() -> effects.add(new BrokerEffect.Send(from, order.progress()));
            case BrokerMessage.Progress(long source, long number) -> order.onProgress(from, source, number);
            case BrokerMessage.Filled(Topic key) ->
                directory.matching(key).forEach(line -> wake(line, WakeCause.ELEMENT));
            case BrokerMessage.Behind(int bucket) -> behindUntilMs.put(bucket, nowMs + BEHIND_MS);
        }
    }

    private void onBehind(long nowMs, int bucket) {
        if (!isBehind(bucket, nowMs + BEHIND_MS / 2)) {
            behindUntilMs.put(bucket, nowMs + BEHIND_MS);
            others.tell(new BrokerMessage.Behind(bucket));
        }
    }

    /** An element may have come after the client found its key empty, and before the key's home knew of the line. */
    private void onJoin(long nowMs, long client, List<Topic> topics) {
        topics.forEach(topic -> change(topic, listeners -> listeners.own.add(client)));
        for (Topic topic : topics) {
            if (topic.kind().isKey()) {
                others.whenKnown(nowMs, () -> directory.matching(topic).forEach(line -> wakeIfItsTurn(line, client)));
            }
        }
    }

    private void leave(long client, Topic topic, @Nullable Topic served) {
        change(topic, line -> {
            boolean wasFirst = isFirst(line, client);
            line.own.remove(client);
            if (wasFirst && topic.kind() != Topic.Kind.STREAM) {
                wake(line, topic.equals(served) ? WakeCause.ELEMENT : WakeCause.RECHECK);
            }
        });
    }

    private void change(Topic topic, Consumer<Listeners> change) {
        directory.change(topic, listeners -> {
            int told = listeners.toldCount();
            change.accept(listeners);
            if (listeners.toldCount() != told) {
                others.tell(new BrokerMessage.Count(topic, listeners.toldCount()));
            }
        });
    }

    private void onFailedOver(Notice.Cause write) {
        if (isOrdered) {
            order.learn(VectorClock.of(write.series(), write.number()));
        }
    }

    private void onNoticed(BrokerInput.Noticed noticed) {
        List<Published> messages = new ArrayList<>();
        for (Notice notice : noticed.notices()) {
            switch (notice) {
                case Notice.Message it ->
                    messages.add(
                            Published.on(Topic.of(noticed.bucket(), Topic.Kind.CHANNEL, it.channel()), it.message()));
                case Notice.ShardMessage it ->
                    messages.add(Published.on(
                            Topic.of(noticed.bucket(), Topic.Kind.SHARD_CHANNEL, it.channel()), it.message()));
                case Notice.Event event ->
                    messages.addAll(flags(noticed.bucket()).messages(event, noticed.database()));
                case Notice.Filled filled -> onFilled(filled.key());
            }
        }
        for (Published message : messages) {
            long steps = directory.patternSteps(noticed.bucket())
                    * (16 + message.channel().name().length());
            if (steps <= matchStepsLeft) {
                matchStepsLeft -= steps;
                publish(message, noticed.cause());
            } else {
                send(message, noticed.cause(), directory.possibleReceivers(message.channel()), true);
            }
        }
    }

    private void onFilled(Key filled) {
        for (Topic.Kind kind : Topic.Kind.OF_KEYS) {
            Topic key = Topic.of(Topic.bucketOf(filled.bucket()), kind, filled.bytes());
            TreeSet<NodeId> nodes = new TreeSet<>();
            for (Listeners line : directory.matching(key)) {
                wake(line, WakeCause.ELEMENT);
                nodes.addAll(line.elsewhere.keySet());
            }
            nodes.forEach(node -> effects.add(new BrokerEffect.Send(node, new BrokerMessage.Filled(key))));
        }
    }

    private void publish(Published message, Notice.@Nullable Cause cause) {
        TreeSet<NodeId> nodes = new TreeSet<>();
        boolean isForSelf = false;
        lastReceivers = 0;
        for (Listeners listeners : directory.matching(message.channel())) {
            nodes.addAll(listeners.elsewhere.keySet());
            isForSelf |= !listeners.own.isEmpty();
            lastReceivers += listeners.count();
        }
        if (lastReceivers > 0) {
            send(message, cause, nodes, isForSelf);
        }
    }

    private void send(Published message, Notice.@Nullable Cause cause, Set<NodeId> nodes, boolean isForSelf) {
        BrokerMessage sent = isOrdered ? order.stamp(message, cause) : message;
        nodes.forEach(node -> effects.add(new BrokerEffect.Send(node, sent)));
        if (isForSelf && sent instanceof BrokerMessage.Stamped stamped) {
            order.add(stamped);
        } else if (isForSelf) {
            order.addDue(message);
        }
    }

    private void deliver(Listeners to, Published message) {
        if (!to.own.isEmpty()) {
            effects.add(new BrokerEffect.Deliver(List.copyOf(to.own), to.topic, message));
        }
    }

    private void wake(Listeners line, WakeCause cause) {
        if (line.topic.kind().isKey() && !line.own.isEmpty()) {
            boolean all = line.topic.kind() == Topic.Kind.STREAM;
            effects.add(new BrokerEffect.Wake(
                    all ? List.copyOf(line.own) : List.of(line.own.getFirst()), line.topic, cause));
        }
    }

    private void wakeIfItsTurn(Listeners line, long client) {
        if (line.topic.kind() == Topic.Kind.STREAM || isFirst(line, client)) {
            effects.add(new BrokerEffect.Wake(List.of(client), line.topic, WakeCause.RECHECK));
        }
    }

    private static boolean isFirst(Listeners line, long client) {
        return !line.own.isEmpty() && line.own.getFirst() == client;
    }

    /** Each node passes a new setting on, because the one that made it may die before it has told all. */
    private void adopt(Setting setting) {
        if (settings.adopt(setting)) {
            others.tell(setting);
        }
    }

    private void adopt(SparseLimit limit) {
        if (settings.adopt(limit)) {
            others.tell(limit);
        }
    }

    private void inform() {
        if (isEnabled) {
            others.inform(this::state);
        }
    }

    private List<BrokerMessage> state() {
        List<BrokerMessage> state = settings.toSpread();
        if (isOrdered) {
            state.add(order.progress());
        }
        for (Listeners listeners : directory.all()) {
            if (!listeners.own.isEmpty()) {
                state.add(new BrokerMessage.Count(listeners.topic, listeners.toldCount()));
            }
        }
        return state;
    }
}
