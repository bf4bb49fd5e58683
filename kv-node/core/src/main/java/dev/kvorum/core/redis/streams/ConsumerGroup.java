package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group in its stream's tree, while one command works on it. Section 0 lists the groups by name. Each group
 * has a section of its own number, with its consumers and its {@link PendingList}. The layout is stored on disks.
 */
final class ConsumerGroup {

    /** A call that finds nothing is stored only if the consumer was last seen so long ago. Most polls only read. */
    private static final int SEEN_PRECISION_MS = 1_000;

    private static final int CONSUMERS = 0;
    private static final int PENDING_BY_ID = 1;
    private static final int PENDING_BY_CONSUMER = 2;

    final StreamLog log;
    final byte[] name;
    final PendingList pending;

    private final long number;
    private final Section consumers;
    private StreamId lastDelivered = StreamId.LOWEST;
    private long entriesRead = Lag.UNKNOWN;
    private long consumersMade;

    private ConsumerGroup(StreamLog log, byte[] name, long number) {
        Section own = Section.numbered(log.tree(), number);
        this.log = log;
        this.name = name;
        this.number = number;
        this.consumers = own.part(CONSUMERS);
        this.pending = new PendingList(own.part(PENDING_BY_ID), own.part(PENDING_BY_CONSUMER), null);
    }

    static @Nullable ConsumerGroup find(StreamLog log, byte[] name) {
        byte[] stored = groups(log).get(name);
        return stored == null ? null : read(log, name, stored);
    }

    /** The group that word 2 names, of the stream that word 1 names. */
    static ConsumerGroup named(Keyspace keyspace, Words words) {
        ConsumerGroup group = find(StreamLog.of(keyspace, words.get(1)), words.get(2));
        if (group == null) {
            throw missing(words.text(1), words.text(2), "");
        }
        return group;
    }

    static CommandError missing(String key, String group, String where) {
        return new CommandError("NOGROUP No such key '" + key + "' or consumer group '" + group + "'" + where);
    }

    /** The group that word 3 of a subcommand names. */
    static ConsumerGroup ofSubcommand(StreamLog log, Words words) {
        ConsumerGroup group = find(log, words.get(3));
        if (group == null) {
            throw new CommandError(
                    "NOGROUP No such consumer group '" + words.text(3) + "' for key name '" + words.text(2) + "'");
        }
        return group;
    }

    /** Also creates the stream if it is absent. */
    static void create(StreamLog log, byte[] name, StreamId lastDelivered, long entriesRead) {
        new ConsumerGroup(log, checkedName(name), log.nextGroupNumber()).moveTo(lastDelivered, entriesRead);
    }

    static long count(StreamLog log) {
        return groups(log).ranks().size();
    }

    static List<ConsumerGroup> all(StreamLog log) {
        Section groups = groups(log);
        return groups.ranks().in(log.tree()).stream()
                .map(record -> read(log, groups.nameOf(record), record.value()))
                .toList();
    }

    /** A consumer's name is stored with each of its pending entries, and a group's is sent to all nodes. */
    static byte[] checkedName(byte[] name) {
        if (name.length > Key.MAX_BYTES) {
            throw new CommandError("ERR the name of a group or consumer may have at most " + Key.MAX_BYTES + " bytes");
        }
        return name;
    }

    private static Section groups(StreamLog log) {
        return Section.numbered(log.tree(), 0);
    }

    private static ConsumerGroup read(StreamLog log, byte[] name, byte[] stored) {
        WireReader in = new WireReader(stored);
        ConsumerGroup group = new ConsumerGroup(log, name, in.getVar());
        group.lastDelivered = new StreamId(in.getLong(), in.getLong());
        group.entriesRead = in.getLong();
        group.consumersMade = in.getVar();
        return group;
    }

    private void save() {
        WireWriter out = new WireWriter(48).putVar(number).putRaw(lastDelivered.bytes());
        groups(log).put(name, out.putLong(entriesRead).putVar(consumersMade));
    }

    StreamId lastDelivered() {
        return lastDelivered;
    }

    /** How many entries the stream had ever got up to the last delivered one, or {@link Lag#UNKNOWN}. */
    long entriesRead() {
        return entriesRead;
    }

    void moveTo(StreamId id, long entriesUpToIt) {
        lastDelivered = id;
        entriesRead = entriesUpToIt;
        save();
    }

    void destroy() {
        groups(log).remove(name);
        Section.numbered(log.tree(), number).ranks().removeFrom(log.tree());
    }

    long consumerCount() {
        return consumers.ranks().size();
    }

    /** All consumers by name. The pages that count their pending entries are loaded too. */
    List<GroupConsumer> consumers() {
        List<GroupConsumer> all = consumers.ranks().in(log.tree()).stream()
                .map(record -> GroupConsumer.read(consumers.nameOf(record), record.value()))
                .toList();
        log.tree().loadFor(all, consumer -> pending.of(consumer).ranks());
        return all;
    }

    @Nullable
    GroupConsumer consumer(byte[] consumerName) {
        byte[] stored = consumers.get(consumerName);
        return stored == null ? null : GroupConsumer.read(consumerName, stored);
    }

    /** The consumer with this name, which is created if it is new. The key is the stream's, for the event. */
    GroupConsumer join(Keyspace keyspace, byte[] key, byte[] consumerName) {
        GroupConsumer consumer = consumer(consumerName);
        if (consumer == null) {
            consumer = new GroupConsumer(
                    checkedName(consumerName), consumersMade++, keyspace.nowMs(), GroupConsumer.NEVER);
            put(consumer);
            save();
            keyspace.notify('t', "xgroup-createconsumer", key);
        }
        return consumer;
    }

    void put(GroupConsumer consumer) {
        consumers.put(consumer.name(), consumer.stored());
    }

    /** The consumer has asked for entries, and has got none. */
    void onEmptyPoll(GroupConsumer consumer, long nowMs) {
        if (Math.abs(nowMs - consumer.seenMs()) >= SEEN_PRECISION_MS) {
            put(consumer.seenAt(nowMs));
        }
    }

    /** Returns how many pending entries the consumer had. They are no longer pending. */
    long remove(GroupConsumer consumer) {
        consumers.remove(consumer.name());
        return pending.removeAllOf(consumer);
    }
}
