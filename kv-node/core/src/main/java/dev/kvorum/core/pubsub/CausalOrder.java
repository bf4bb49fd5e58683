package dev.kvorum.core.pubsub;

import dev.kvorum.core.pubsub.BrokerMessage.Published;
import dev.kvorum.core.pubsub.BrokerMessage.Stamped;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Puts the messages for this node's subscribers into causal order (Birman, Schiper and Stephenson, 1991). Each broker
 * is a <b>source</b> that numbers its messages, and stamps them with its {@link VectorClock}. A message waits here
 * until none that its clock names can still be delivered. The rules are in {@code docs/internals/pubsub.md}.
 *
 * <p>The tickets of a lane and term count as a source too, to which no link belongs. So a clock that names a ticket
 * delays nothing, and only makes this node drop the later messages of that write.
 */
public final class CausalOrder {
    /** A node that stays silent for so long is not waited for again until it has sent something. */
    static final int PATIENCE_MS = 2_000;

    /** An entry leaves the clock after this time, by which its messages have arrived, or their link has closed. */
    static final int ENTRY_MS = 30_000;

    /** A source is remembered for longer, or nodes would teach each other its entry again and again. */
    private static final int SOURCE_MS = 600_000;

    private static final int PROBE_AGAIN_MS = 250;
    private static final int MAX_TICK_MS = 100;
    private static final long NEVER = Long.MAX_VALUE;

    private static final class Source {
        final ArrayDeque<Stamped> waiting = new ArrayDeque<>(0);

        /** The entry of the first waiting message's clock at which its last check has stopped. */
        int blockedAt;

        /** The messages up to this number have arrived, were not for this node, or were overtaken. */
        long passed;

        /** The highest number that this node's clock has had, and since when. */
        long known;

        long knownMs;
        long usedMs;
    }

    private static final class Link {
        /** Null until the node has named it. */
        @Nullable
        Long source;

        long silentSinceMs = NEVER;
        long probeAtMs;
    }

    private final long self;
    private final long maxBytes;
    private final Consumer<BrokerEffect> out;
    private final Map<Long, Source> sources = new HashMap<>();
    private final TreeMap<NodeId, Link> links = new TreeMap<>();
    private final List<Source> blocked = new ArrayList<>();
    private final ArrayDeque<Published> due = new ArrayDeque<>();
    private VectorClock clock = VectorClock.EMPTY;
    private long lastNumber;
    private long waitingBytes;
    private long dueBytes;
    private long overtaken;

    /** The time without this node's own pauses, after which the awaited messages are often in its sockets. */
    private long runningMs;

    private long tickedMs;
    private long forgetAtMs;

    CausalOrder(long self, long maxBytes, Consumer<BrokerEffect> out) {
        this.self = self;
        this.maxBytes = maxBytes;
        this.out = out;
    }

    public VectorClock clock() {
        return clock;
    }

    /** The size of the messages that wait or are due. */
    public long sizeBytes() {
        return waitingBytes + dueBytes;
    }

    /** How many messages were dropped because they came too late. */
    public long overtaken() {
        return overtaken;
    }

    /** Takes the next message whose turn has come. The shell passes it on as {@link BrokerInput.Deliver}. */
    public @Nullable Published poll() {
        Published next = due.poll();
        dueBytes -= next == null ? 0 : next.sizeBytes();
        return next;
    }

    // ---- as a source

    Stamped stamp(Published message, Notice.@Nullable Cause cause) {
        var stamped = new Stamped(self, ++lastNumber, clock, cause, message);
        learn(VectorClock.of(self, lastNumber));
        return stamped;
    }

    void learn(VectorClock other) {
        VectorClock news = other.filter(entry -> other.number(entry) > source(other.source(entry)).known);
        for (int entry = 0; entry < news.size(); entry++) {
            Source source = source(news.source(entry));
            source.known = news.number(entry);
            source.knownMs = runningMs;
        }
        clock = news.size() == 0 ? clock : clock.with(news);
    }

    BrokerMessage progress() {
        return new BrokerMessage.Progress(self, lastNumber);
    }

    // ---- as a receiver

    void onOpened(NodeId node) {
        links.put(node, new Link());
    }

    void onClosed(NodeId node) {
        links.remove(node);
        release();
    }

    void onProgress(NodeId from, long source, long number) {
        onHeard(from, source).probeAtMs = runningMs;
        pass(source, number);
        release();
    }

    void onStamped(NodeId from, Stamped message) {
        onHeard(from, message.source());
        add(message);
    }

    private Link onHeard(NodeId from, long source) {
        Link link = Objects.requireNonNull(links.get(from));
        link.source = source;
        link.silentSinceMs = NEVER;
        return link;
    }

    void add(Stamped message) {
        Source source = source(message.source());
        if (message.number() <= source.passed) {
            overtaken++;
            return;
        }
        source.passed = message.number();
        if (source.waiting.isEmpty()) {
            blocked.add(source);
        }
        source.waiting.add(message);
        waitingBytes += message.sizeBytes();
        release();
    }

    void addDue(Published message) {
        due.add(message);
        dueBytes += message.sizeBytes();
    }

    void onTick(long nowMs) {
        runningMs += Math.clamp(nowMs - tickedMs, 0, MAX_TICK_MS);
        tickedMs = nowMs;
        release();
        if (runningMs >= forgetAtMs) {
            forgetAtMs = runningMs + ENTRY_MS / 10;
            clock = clock.filter(entry -> runningMs - source(clock.source(entry)).knownMs < ENTRY_MS);
            sources.values().removeIf(source -> source.waiting.isEmpty() && runningMs - source.usedMs > SOURCE_MS);
            // A full link drops probes and their answers. Its node must not count as silent for ever.
            links.forEach(this::probeIfSilent);
        }
    }

    private void release() {
        for (boolean hasMoved = true; hasMoved && !blocked.isEmpty(); ) {
            hasMoved = false;
            for (Source source : blocked) {
                while (!source.waiting.isEmpty() && isReady(source)) {
                    release(source.waiting.remove());
                    hasMoved = true;
                }
            }
            blocked.removeIf(source -> source.waiting.isEmpty());
        }
    }

    private void release(Stamped next) {
        waitingBytes -= next.sizeBytes();
        Notice.Cause cause = next.cause();
        Source tickets = cause == null ? null : sources.get(cause.series());
        if (cause != null && tickets != null && cause.number() <= tickets.passed) {
            overtaken++;
            return;
        }
        for (int entry = 0; entry < next.after().size(); entry++) {
            pass(next.after().source(entry), next.after().number(entry));
        }
        addDue(next.published());
    }

    private boolean isReady(Source source) {
        Stamped first = source.waiting.element();
        if (source.blockedAt < first.after().size() && waitsFor(first, source.blockedAt)) {
            return false;
        }
        boolean isReady = true;
        // It goes on after an entry that is missing, so that all nodes are probed at once.
        for (int entry = 0; entry < first.after().size(); entry++) {
            if (waitsFor(first, entry)) {
                source.blockedAt = entry;
                isReady = false;
            }
        }
        return isReady;
    }

    private boolean waitsFor(Stamped message, int entry) {
        long id = message.after().source(entry);
        long number = message.after().number(entry);
        Source source = source(id);
        if (!source.waiting.isEmpty()) {
            return source.waiting.element().number() <= number;
        }
        return id != self && source.passed < number && waitingBytes - message.sizeBytes() <= maxBytes && probe(id);
    }

    /** Asks the source's node how far it has got, or all that may be it. Returns whether an answer is expected. */
    private boolean probe(long source) {
        boolean isNamed = links.values().stream().anyMatch(link -> link.source != null && link.source == source);
        boolean expects = false;
        for (var each : links.entrySet()) {
            Link link = each.getValue();
            if (link.source == null ? !isNamed : link.source == source) {
                link.silentSinceMs = Math.min(link.silentSinceMs, runningMs);
                expects |= runningMs - link.silentSinceMs < PATIENCE_MS;
                probeIfSilent(each.getKey(), link);
            }
        }
        return expects;
    }

    private void probeIfSilent(NodeId node, Link link) {
        if (link.silentSinceMs != NEVER && runningMs >= link.probeAtMs) {
            link.probeAtMs = runningMs + PROBE_AGAIN_MS;
            out.accept(new BrokerEffect.Send(node, new BrokerMessage.Probe()));
        }
    }

    private void pass(long id, long number) {
        Source source = source(id);
        source.passed = Math.max(source.passed, number);
    }

    private Source source(long id) {
        Source source = sources.computeIfAbsent(id, _ -> new Source());
        source.usedMs = runningMs;
        return source;
    }
}
