package dev.kvorum.core.pubsub;

import dev.kvorum.core.pubsub.BrokerMessage.Published;
import dev.kvorum.core.pubsub.BrokerMessage.Setting;
import dev.kvorum.core.pubsub.BrokerMessage.SparseLimit;
import dev.kvorum.core.pubsub.Directory.Listeners;
import dev.kvorum.core.redis.hyperloglog.HyperLogLogCommands;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.step.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A node's part of pub/sub. It tells all other nodes what its clients listen to, and so can send each message straight
 * to the nodes that want it.
 *
 * <p>The clients that are blocked on a key stand in a line. New elements wake only the first, and its leaving wakes the
 * next. Readers of a stream take nothing away, so all of them are woken. Each consumer group has a line of its own.
 */
public final class Broker implements Machine<BrokerInput, BrokerEffect> {
    /** A wake-up is lost if the home dies right after a write, so each line is also woken this often. */
    static final int RETRY_MS = 1_000;

    /** For how long a report of a subscriber that is behind holds. It is repeated after half of that. */
    static final int BEHIND_MS = 1_000;

    private final List<BrokerEffect> effects = new ArrayList<>();
    private final Directory directory = new Directory();
    private final Announcements others = new Announcements(effects::add);
    private final TreeMap<Integer, Setting> settings = new TreeMap<>();
    private final TreeMap<Integer, SparseLimit> sparseLimits = new TreeMap<>();
    private final TreeMap<Integer, Long> behindUntilMs = new TreeMap<>();
    private boolean isEnabled;
    private boolean hasEvents;
    private long retryAtMs = Long.MIN_VALUE;

    public Directory directory() {
        return directory;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    /** Whether any bucket has keyspace notifications. */
    public boolean hasEvents() {
        return hasEvents;
    }

    public EventFlags flags(int bucket) {
        return setting(bucket).flags();
    }

    public int maxSparseBytes(int bucket) {
        return sparseLimit(bucket).bytes();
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
            case BrokerInput.LinkOpened(NodeId node) -> onLinkOpened(node);
            case BrokerInput.LinkClosed(NodeId node) -> onLinkClosed(node);
            case BrokerInput.Dropped(NodeId to, var message) -> onDropped(to, message);
            case BrokerInput.Received(NodeId from, var message) -> onMessage(nowMs, from, message);
            case BrokerInput.Join(long client, var topics) -> onJoin(nowMs, client, topics);
            case BrokerInput.Leave(long client, var topics) -> topics.forEach(topic -> leave(client, topic));
            case BrokerInput.StepBack(long client, var topics) ->
                topics.forEach(topic -> change(topic, line -> line.own.addLast(client)));
            case BrokerInput.Configure(int bucket, var flags, long wallMs) ->
                adopt(new Setting(bucket, Math.max(wallMs, setting(bucket).version() + 1), flags));
            case BrokerInput.LimitSparse(int bucket, int bytes, long wallMs) ->
                adopt(new SparseLimit(
                        bucket, Math.max(wallMs, sparseLimit(bucket).version() + 1), bytes));
            case BrokerInput.Sync(long client) ->
                others.whenKnown(nowMs, () -> effects.add(new BrokerEffect.Synced(client)));
            case BrokerInput.Publish(Published message) -> publish(message);
            case BrokerInput.Behind(int bucket) -> onBehind(nowMs, bucket);
            case BrokerInput.Noticed(int bucket, int database, var notices) ->
                notices.forEach(notice -> onNotice(bucket, database, notice));
        }
        others.runDue(nowMs);
        effects.forEach(out);
        effects.clear();
    }

    private void onTick(long nowMs) {
        if (nowMs >= retryAtMs) {
            retryAtMs = nowMs + RETRY_MS;
            inform();
            directory.all().forEach(this::wake);
        }
    }

    private void onEnabled() {
        isEnabled = true;
        inform();
    }

    private void onLinkOpened(NodeId node) {
        others.onOpened(node);
        inform();
    }

    private void onLinkClosed(NodeId node) {
        others.onClosed(node);
        directory.forget(node);
        directory.all().forEach(this::wake);
    }

    private void onDropped(NodeId to, BrokerMessage message) {
        if (!(message instanceof Published
                || message instanceof BrokerMessage.Filled
                || message instanceof BrokerMessage.Behind)) {
            others.onDropped(to);
        }
    }

    private void onMessage(long nowMs, NodeId from, BrokerMessage message) {
        if (!others.isLinked(from)) {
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
            case Published published -> directory.matching(published.channel()).forEach(to -> deliver(to, published));
            case BrokerMessage.Filled(Topic key) -> directory.matching(key).forEach(this::wake);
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

    private void leave(long client, Topic topic) {
        change(topic, line -> {
            boolean wasFirst = isFirst(line, client);
            line.own.remove(client);
            if (wasFirst && topic.kind() != Topic.Kind.STREAM) {
                wake(line);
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

    private void onNotice(int bucket, int database, Notice notice) {
        switch (notice) {
            case Notice.Message it ->
                publish(Published.on(Topic.of(bucket, Topic.Kind.CHANNEL, it.channel()), it.message()));
            case Notice.Event event -> flags(bucket).messages(event, database).forEach(this::publish);
            case Notice.Filled filled -> {
                for (Topic.Kind kind : Topic.Kind.OF_KEYS) {
                    Topic key = Topic.of(
                            Topic.bucketOf(filled.key().bucket()),
                            kind,
                            filled.key().bytes());
                    spread(key, new BrokerMessage.Filled(key), this::wake);
                }
            }
        }
    }

    private void publish(Published message) {
        spread(message.channel(), message, listeners -> deliver(listeners, message));
    }

    private void spread(Topic topic, BrokerMessage message, Consumer<Listeners> here) {
        TreeSet<NodeId> nodes = new TreeSet<>();
        for (Listeners listeners : directory.matching(topic)) {
            here.accept(listeners);
            nodes.addAll(listeners.elsewhere.keySet());
        }
        nodes.forEach(node -> effects.add(new BrokerEffect.Send(node, message)));
    }

    private void deliver(Listeners to, Published message) {
        if (!to.own.isEmpty()) {
            effects.add(new BrokerEffect.Deliver(List.copyOf(to.own), to.topic, message));
        }
    }

    private void wake(Listeners line) {
        if (line.topic.kind().isKey() && !line.own.isEmpty()) {
            boolean all = line.topic.kind() == Topic.Kind.STREAM;
            effects.add(new BrokerEffect.Wake(all ? List.copyOf(line.own) : List.of(line.own.getFirst()), line.topic));
        }
    }

    private void wakeIfItsTurn(Listeners line, long client) {
        if (line.topic.kind() == Topic.Kind.STREAM || isFirst(line, client)) {
            effects.add(new BrokerEffect.Wake(List.of(client), line.topic));
        }
    }

    private static boolean isFirst(Listeners line, long client) {
        return !line.own.isEmpty() && line.own.getFirst() == client;
    }

    private Setting setting(int bucket) {
        return settings.getOrDefault(bucket, new Setting(bucket, 0, EventFlags.NONE));
    }

    /** Each node passes a new setting on, because the one that made it may die before it has told all. */
    private void adopt(Setting setting) {
        if (setting.replaces(setting(setting.bucket()))) {
            settings.put(setting.bucket(), setting);
            hasEvents = settings.values().stream().anyMatch(each -> each.flags().bits() != 0);
            others.tell(setting);
        }
    }

    private void adopt(SparseLimit limit) {
        if (limit.replaces(sparseLimit(limit.bucket()))) {
            sparseLimits.put(limit.bucket(), limit);
            others.tell(limit);
        }
    }

    private SparseLimit sparseLimit(int bucket) {
        return sparseLimits.getOrDefault(bucket, new SparseLimit(bucket, 0, HyperLogLogCommands.MAX_SPARSE_BYTES));
    }

    private void inform() {
        if (isEnabled) {
            others.inform(this::state);
        }
    }

    private List<BrokerMessage> state() {
        List<BrokerMessage> state = new ArrayList<>(settings.values());
        state.addAll(sparseLimits.values());
        for (Listeners listeners : directory.all()) {
            if (!listeners.own.isEmpty()) {
                state.add(new BrokerMessage.Count(listeners.topic, listeners.toldCount()));
            }
        }
        return state;
    }
}
