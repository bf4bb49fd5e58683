package dev.kvorum.core.pubsub;

import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Who listens to each topic: this node's clients in the order of their coming, and a count for each other node. */
public final class Directory {
    /** A topic that somebody listens to. */
    static final class Listeners {
        final Topic topic;
        final SequencedSet<Long> own = new LinkedHashSet<>(2);
        final TreeMap<NodeId, Integer> elsewhere = new TreeMap<>();
        private final @Nullable Glob pattern;

        Listeners(Topic topic) {
            this.topic = topic;
            this.pattern = topic.kind() == Topic.Kind.PATTERN ? new Glob(topic.bytes()) : null;
        }

        long count() {
            return own.size()
                    + elsewhere.values().stream().mapToLong(count -> count).sum();
        }

        /** What the other nodes are told. Of a key they need only know whether anybody waits. */
        int toldCount() {
            return topic.kind().isKey() ? Math.min(1, own.size()) : own.size();
        }
    }

    private final TreeMap<Topic, Listeners> topics = new TreeMap<>();
    private final TreeMap<Integer, Long> patternSteps = new TreeMap<>();

    /** For each bucket, how many patterns each other node has. */
    private final TreeMap<Integer, TreeMap<NodeId, Integer>> patternsElsewhere = new TreeMap<>();

    private long elsewhereBytes;

    Directory() {}

    public int size() {
        return topics.size();
    }

    /** The weight of the other nodes' topics. */
    public long elsewhereBytes() {
        return elsewhereBytes;
    }

    /** How many clients of the cluster listen to exactly this topic. */
    public long subscribers(Topic topic) {
        Listeners listeners = topics.get(topic);
        return listeners == null ? 0 : listeners.count();
    }

    /** Whether a client of this node listens to exactly this topic. */
    public boolean hasOwn(Topic topic) {
        Listeners listeners = topics.get(topic);
        return listeners != null && !listeners.own.isEmpty();
    }

    /** On how many keys clients of this node are blocked, with topics of the chosen kinds. */
    public long blockingKeys(Predicate<Topic.Kind> isChosen) {
        return topics.values().stream()
                .filter(line -> line.topic.kind().isKey() && isChosen.test(line.topic.kind()) && !line.own.isEmpty())
                .map(line -> line.topic.onlyKey())
                .distinct()
                .count();
    }

    /** The most work that the bucket's patterns take for each byte of a channel. */
    public long patternSteps(int bucket) {
        return patternSteps.getOrDefault(bucket, 0L);
    }

    /** How many subscriptions in the cluster get a message on this channel. */
    public long receivers(Topic channel) {
        return matching(channel).stream().mapToLong(Listeners::count).sum();
    }

    public List<Topic> topics(int bucket, Topic.Kind kind) {
        return List.copyOf(range(bucket, kind).keySet());
    }

    /** Whether a topic of the bucket may match keyspace notifications. A pattern is judged by its first character. */
    boolean mayHearEvents(int bucket) {
        return hasPrefix(bucket, Topic.Kind.CHANNEL, Topic.OF_EVENTS)
                || Stream.of("_", "*", "?", "[", "\\").anyMatch(first -> hasPrefix(bucket, Topic.Kind.PATTERN, first));
    }

    private boolean hasPrefix(int bucket, Topic.Kind kind, String prefix) {
        return !beginningWith(new Topic(bucket, kind, prefix)).isEmpty();
    }

    private SortedMap<Topic, Listeners> beginningWith(Topic prefix) {
        return topics.subMap(prefix, new Topic(prefix.bucket(), prefix.kind(), prefix.name() + Character.MAX_VALUE));
    }

    Collection<Listeners> all() {
        return topics.values();
    }

    /** The listeners of the topic, then those of each pattern that matches a channel, or of each group of a stream. */
    List<Listeners> matching(Topic topic) {
        List<Listeners> found = new ArrayList<>(2);
        Listeners exact = topics.get(topic);
        if (exact != null) {
            found.add(exact);
        }
        if (topic.kind() == Topic.Kind.STREAM) {
            found.addAll(beginningWith(topic.ofGroup(new byte[0])).values());
        } else if (topic.kind() == Topic.Kind.CHANNEL && topic.name().length() <= Topic.MAX_BYTES) {
            byte[] name = topic.bytes();
            for (Listeners each : range(topic.bucket(), Topic.Kind.PATTERN).values()) {
                if (Objects.requireNonNull(each.pattern).matches(name)) {
                    found.add(each);
                }
            }
        }
        return found;
    }

    /** The other nodes that listen to the channel or to any pattern of its bucket. This matches no pattern. */
    Set<NodeId> possibleReceivers(Topic channel) {
        TreeSet<NodeId> nodes =
                new TreeSet<>(patternsElsewhere(channel.bucket()).keySet());
        Listeners exact = topics.get(channel);
        if (exact != null) {
            nodes.addAll(exact.elsewhere.keySet());
        }
        return nodes;
    }

    private SortedMap<NodeId, Integer> patternsElsewhere(int bucket) {
        return patternsElsewhere.computeIfAbsent(bucket, _ -> new TreeMap<>());
    }

    void change(Topic topic, Consumer<Listeners> change) {
        int before = topics.size();
        Listeners listeners = topics.computeIfAbsent(topic, Listeners::new);
        int nodes = listeners.elsewhere.size();
        change.accept(listeners);
        elsewhereBytes += topic.weightBytes() * (listeners.elsewhere.size() - nodes);
        if (listeners.own.isEmpty() && listeners.elsewhere.isEmpty()) {
            topics.remove(topic);
        }
        if (topic.kind() == Topic.Kind.PATTERN) {
            long steps = Glob.stepsPerByte(topic.name().length());
            patternSteps.merge(topic.bucket(), steps * (topics.size() - before), Long::sum);
        }
    }

    void count(NodeId node, Topic topic, int clients) {
        change(topic, listeners -> {
            int before = listeners.elsewhere.size();
            listeners.elsewhere.compute(node, (_, _) -> clients > 0 ? clients : null);
            int more = listeners.elsewhere.size() - before;
            if (topic.kind() == Topic.Kind.PATTERN && more != 0) {
                patternsElsewhere(topic.bucket()).merge(node, more, (had, _) -> had + more == 0 ? null : had + more);
            }
        });
    }

    void forget(NodeId node) {
        List.copyOf(topics.keySet()).forEach(topic -> count(node, topic, 0));
    }

    private SortedMap<Topic, Listeners> range(int bucket, Topic.Kind kind) {
        return beginningWith(new Topic(bucket, kind, ""));
    }
}
