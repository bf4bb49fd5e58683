package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.redis.ordered.Ranks;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.util.List;

/** {@code XACK} and {@code XPENDING}. */
final class PendingCommands {

    private PendingCommands() {}

    static Answer xack(Keyspace keyspace, Words words) {
        ConsumerGroup group = ConsumerGroup.find(StreamLog.of(keyspace, words.get(1)), words.get(2));
        if (group == null) {
            return Answer.ZERO;
        }
        List<StreamId> ids = StreamId.parseAll(words, 3);
        group.pending.load(ids);
        long removed = 0;
        for (StreamId id : ids) {
            removed += group.pending.remove(id) ? 1 : 0;
        }
        return Answer.integer(removed);
    }

    static Answer xpending(Keyspace keyspace, Words words) {
        if (words.size() == 3) {
            return summary(keyspace, ConsumerGroup.named(keyspace, words));
        } else if (words.size() < 6 || words.size() > 9) {
            throw CommandError.syntax();
        }
        long minIdleMs = words.is(3, "IDLE") ? words.integer(4) : 0;
        int at = words.is(3, "IDLE") ? 5 : 3;
        long count = words.integer(at + 2);
        StreamId first = StreamId.bound(words.text(at), End.FIRST);
        StreamId last = StreamId.bound(words.text(at + 1), End.LAST);
        ConsumerGroup group = ConsumerGroup.named(keyspace, words);
        boolean isOfConsumer = at + 3 < words.size();
        GroupConsumer consumer = isOfConsumer ? group.consumer(words.get(at + 3)) : null;
        if (count <= 0 || (isOfConsumer && consumer == null)) {
            return Answer.EMPTY;
        }
        PendingList list = consumer == null ? group.pending : group.pending.of(consumer);
        return listed(keyspace, list, list.between(first, last), count, minIdleMs);
    }

    private static Answer listed(Keyspace keyspace, PendingList list, Ranks ranks, long count, long minIdleMs) {
        AnswerList shown = keyspace.answers();
        long[] left = {count};
        list.visit(ranks, count, pending -> {
            long idleMs = pending.idleMs(keyspace.nowMs());
            if (idleMs >= minIdleMs) {
                left[0]--;
                shown.add(Answer.array(
                        pending.id().answer(),
                        Answer.bulk(pending.consumerName()),
                        Answer.integer(idleMs),
                        Answer.integer(pending.deliveries())));
            }
            return left[0] > 0;
        });
        return shown.array();
    }

    private static Answer summary(Keyspace keyspace, ConsumerGroup group) {
        Ranks all = group.pending.ranks();
        if (all.size() == 0) {
            return Answer.array(Answer.ZERO, Answer.NIL, Answer.NIL, Answer.NIL_ARRAY);
        }
        AnswerList counts = keyspace.answers();
        for (GroupConsumer consumer : group.consumers()) {
            long count = group.pending.of(consumer).ranks().size();
            if (count > 0) {
                counts.add(Answer.array(Answer.bulk(consumer.name()), Answer.bulk(Numbers.bytes(count))));
            }
        }
        return Answer.array(
                Answer.integer(all.size()),
                group.pending.in(all.take(End.FIRST, 1)).getFirst().id().answer(),
                group.pending.in(all.take(End.LAST, 1)).getFirst().id().answer(),
                counts.array());
    }
}
