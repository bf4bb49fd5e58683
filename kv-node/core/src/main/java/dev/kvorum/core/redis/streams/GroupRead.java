package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.ordered.End;
import dev.kvorum.core.redis.ordered.Ranks;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code XREADGROUP} on one of its streams. */
final class GroupRead {

    /** An id stays in memory until its entry is pending. */
    private static final int STEPS_OF_ID = 16;

    private final Keyspace keyspace;
    private final ReadOptions options;
    private final ConsumerGroup group;
    private final GroupConsumer consumer;
    private final StreamLog log;

    private GroupRead(Keyspace keyspace, ReadOptions options, ConsumerGroup group, GroupConsumer consumer) {
        this.keyspace = keyspace;
        this.options = options;
        this.group = group;
        this.consumer = consumer;
        this.log = group.log;
    }

    static Answer xreadgroup(Keyspace keyspace, Words words) {
        ReadOptions options = ReadOptions.of(words);
        // An error after a change would cost a second run, to undo that.
        for (int i = 0; i < options.streams(); i++) {
            var _ = group(keyspace, words, options.keysAt() + i, options.groupAt());
            var _ = after(words.text(options.idAt(i)));
        }
        List<Answer> found = new ArrayList<>();
        for (int i = 0; i < options.streams(); i++) {
            byte[] key = words.get(options.keysAt() + i);
            ConsumerGroup group = group(keyspace, words, options.keysAt() + i, options.groupAt());
            var read = new GroupRead(
                    keyspace, options, group, group.join(keyspace, key, words.get(options.groupAt() + 1)));
            StreamId after = after(words.text(options.idAt(i)));
            Answer entries = after.equals(StreamId.HIGHEST) ? read.newEntries() : read.history(after);
            if (entries != null) {
                Collections.addAll(found, Answer.bulk(key), entries);
            }
        }
        return StreamRead.answer(words, found);
    }

    private static ConsumerGroup group(Keyspace keyspace, Words words, int keyAt, int groupAt) {
        ConsumerGroup group = ConsumerGroup.find(StreamLog.of(keyspace, words.get(keyAt)), words.get(groupAt));
        if (group == null) {
            throw ConsumerGroup.missing(words.text(keyAt), words.text(groupAt), " in XREADGROUP with GROUP option");
        }
        return group;
    }

    /** The id after which the consumer's history is read. As in Redis, the highest one asks for new entries. */
    static StreamId after(String id) {
        if (id.equals("$") || id.equals("+")) {
            throw new CommandError("ERR The " + id + " ID is meaningless in the context of XREADGROUP: you want to read"
                    + " the history of this consumer by specifying a proper ID, or use the > ID to get new messages."
                    + " The " + id + " ID would just return an empty result set.");
        }
        return id.equals(">") ? StreamId.HIGHEST : StreamId.parse(id);
    }

    /** Null if the group has had all entries. */
    private @Nullable Answer newEntries() {
        Ranks fresh = log.after(group.lastDelivered()).take(End.FIRST, options.count());
        if (fresh.size() == 0) {
            if (!options.isRetry()) {
                group.onEmptyPoll(consumer, keyspace.nowMs());
            }
            return null;
        }
        keyspace.spend(STEPS_OF_ID * fresh.size());
        AnswerList shown = keyspace.answers();
        List<StreamId> ids = new ArrayList<>();
        fresh.each(log.tree(), End.FIRST, entry -> {
            shown.add(StreamLog.shown(keyspace, entry));
            ids.add(StreamLog.idOf(entry));
        });
        deliver(ids, keyspace.nowMs());
        return shown.array();
    }

    private void deliver(List<StreamId> ids, long nowMs) {
        Lag lag = new Lag(log);
        long entriesRead = group.entriesRead();
        for (StreamId id : ids) {
            entriesRead = lag.afterReading(id, entriesRead);
        }
        if (options.needsAck()) {
            group.pending.putAll(ids, consumer, nowMs);
        }
        group.moveTo(ids.getLast(), entriesRead);
        group.put(options.needsAck() ? consumer.activeAt(nowMs) : consumer.seenAt(nowMs));
    }

    /** Delivers the consumer's pending entries again. One that has left the stream is shown without its fields. */
    private Answer history(StreamId after) {
        PendingList own = group.pending.of(consumer);
        List<Pending> wanted =
                own.in(own.between(after.next(), StreamId.HIGHEST).take(End.FIRST, options.count()));
        List<StreamId> ids = wanted.stream().map(Pending::id).toList();
        log.load(ids);
        group.pending.load(ids);
        AnswerList shown = keyspace.answers();
        for (Pending pending : wanted) {
            Answer entry = log.shown(keyspace, pending.id());
            shown.add(entry != null ? entry : Answer.array(pending.id().answer(), Answer.NIL_ARRAY));
            if (entry != null) {
                group.pending.put(new Pending(pending.id(), consumer, keyspace.nowMs(), pending.nextDeliveries()));
            }
        }
        if (wanted.isEmpty()) {
            group.onEmptyPoll(consumer, keyspace.nowMs());
        } else {
            group.put(consumer.seenAt(keyspace.nowMs()));
        }
        return shown.array();
    }
}
