package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.redis.ordered.Ranks;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** The subcommands of {@code XINFO}. */
final class StreamFacts {

    static final Spec.Body XINFO = Subcommand.choosing(
            new Subcommand("STREAM", -3, "<key> [FULL [COUNT <count>]]", "Describes the stream.", StreamFacts::stream),
            new Subcommand("GROUPS", 3, "<key>", "Describes the stream's groups.", StreamFacts::groups),
            new Subcommand(
                    "CONSUMERS", 4, "<key> <group>", "Describes the group's consumers.", StreamFacts::consumers));

    private static final int FULL_COUNT = 10;

    /** Pays for the memory of one name with its value, or of one pending entry. */
    private static final int STEPS_OF_FACT = 64;

    private final Keyspace keyspace;
    private final List<Answer> facts = new ArrayList<>();

    private StreamFacts(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    private static Answer stream(Keyspace keyspace, Words words) {
        StreamLog log = StreamLog.existing(keyspace, words.get(2));
        StreamLog.Header header = log.header();
        StreamFacts facts = new StreamFacts(keyspace)
                .add("length", header.length())
                // There is no radix tree, but clients expect these two fields.
                .add("radix-tree-keys", 0)
                .add("radix-tree-nodes", 0)
                .add("last-generated-id", header.last().answer())
                .add("max-deleted-entry-id", header.highestDeleted().answer())
                .add("entries-added", header.added())
                .add("recorded-first-entry-id", log.idAt(End.FIRST).answer());
        if (words.size() == 3) {
            return facts.add("groups", ConsumerGroup.count(log))
                    .add("first-entry", log.shownAt(keyspace, End.FIRST))
                    .add("last-entry", log.shownAt(keyspace, End.LAST))
                    .answer();
        }
        long count = fullCount(words);
        Lag lag = new Lag(log);
        facts.add("entries", log.shown(keyspace, log.ranks().take(End.FIRST, count), End.FIRST));
        List<Answer> groups = loadedGroups(log).stream()
                .map(group -> inFull(keyspace, group, lag, count))
                .toList();
        return facts.add("groups", Answer.array(groups)).answer();
    }

    private static long fullCount(Words words) {
        if (!words.is(3, "FULL") || (words.size() != 4 && (words.size() != 6 || !words.is(4, "COUNT")))) {
            throw Subcommand.syntax(words);
        }
        long count = words.size() == 4 ? FULL_COUNT : words.integer(5);
        return count == 0 ? Long.MAX_VALUE : count < 0 ? FULL_COUNT : count;
    }

    private static Answer inFull(Keyspace keyspace, ConsumerGroup group, Lag lag, long count) {
        List<Answer> consumers = new ArrayList<>();
        for (GroupConsumer consumer : group.consumers()) {
            consumers.add(new StreamFacts(keyspace)
                    .add("name", Answer.bulk(consumer.name()))
                    .add("seen-time", consumer.seenMs())
                    .add("active-time", consumer.activeMs())
                    .addPending(group.pending.of(consumer), count, _ -> List.of())
                    .answer());
        }
        return new StreamFacts(keyspace)
                .add("name", Answer.bulk(group.name))
                .addProgress(group, lag)
                .addPending(group.pending, count, pending -> List.of(Answer.bulk(pending.consumerName())))
                .add("consumers", Answer.array(consumers))
                .answer();
    }

    private static Answer groups(Keyspace keyspace, Words words) {
        StreamLog log = StreamLog.existing(keyspace, words.get(2));
        Lag lag = new Lag(log);
        return Answer.array(loadedGroups(log).stream()
                .map(group -> new StreamFacts(keyspace)
                        .add("name", Answer.bulk(group.name))
                        .add("consumers", group.consumerCount())
                        .add("pending", group.pending.ranks().size())
                        .addProgress(group, lag)
                        .answer())
                .toList());
    }

    private static List<ConsumerGroup> loadedGroups(StreamLog log) {
        List<ConsumerGroup> groups = ConsumerGroup.all(log);
        log.tree().loadFor(groups, ConsumerGroup::consumerCount);
        log.tree().loadFor(groups, group -> group.pending.ranks());
        return groups;
    }

    private static Answer consumers(Keyspace keyspace, Words words) {
        ConsumerGroup group = ConsumerGroup.ofSubcommand(StreamLog.existing(keyspace, words.get(2)), words);
        long nowMs = keyspace.nowMs();
        return Answer.array(group.consumers().stream()
                .map(consumer -> new StreamFacts(keyspace)
                        .add("name", Answer.bulk(consumer.name()))
                        .add("pending", group.pending.of(consumer).ranks().size())
                        .add("idle", Math.max(0, nowMs - consumer.seenMs()))
                        .add(
                                "inactive",
                                consumer.activeMs() == GroupConsumer.NEVER
                                        ? -1
                                        : Math.max(0, nowMs - consumer.activeMs()))
                        .answer())
                .toList());
    }

    private StreamFacts addProgress(ConsumerGroup group, Lag lag) {
        long read = group.entriesRead();
        return add("last-delivered-id", group.lastDelivered().answer())
                .add("entries-read", read == Lag.UNKNOWN ? Answer.NIL : Answer.integer(read))
                .add("lag", lag.of(group));
    }

    /** The function gives what is shown between an entry's id and its time. */
    private StreamFacts addPending(PendingList list, long count, Function<Pending, List<Answer>> owner) {
        Ranks all = list.ranks();
        Ranks first = all.take(End.FIRST, count);
        keyspace.spend(STEPS_OF_FACT * first.size());
        List<Answer> shown = new ArrayList<>();
        for (Pending pending : list.in(first)) {
            List<Answer> row = new ArrayList<>(owner.apply(pending));
            row.addFirst(pending.id().answer());
            Collections.addAll(row, Answer.integer(pending.deliveredMs()), Answer.integer(pending.deliveries()));
            shown.add(Answer.array(row));
        }
        return add("pel-count", all.size()).add("pending", Answer.array(shown));
    }

    private StreamFacts add(String name, long value) {
        return add(name, Answer.integer(value));
    }

    private StreamFacts add(String name, Answer value) {
        keyspace.spend(STEPS_OF_FACT);
        Collections.addAll(facts, Answer.bulk(name), value);
        return this;
    }

    private Answer answer() {
        return new Answer.Pairs(facts);
    }
}
