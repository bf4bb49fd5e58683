package dev.kvorum.core.command;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Notice;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.List;

/** Derives the keyspace events of plain writes from their replies, so that they cost nothing while nobody listens. */
final class WriteEvents {
    private final List<Notice> notices = new ArrayList<>();

    private WriteEvents() {}

    /** Those events, and the notices that the reply carries, in the order of the steps. */
    static List<Notice> of(Key key, Operation operation, ClientReply reply) {
        if (operation instanceof Operation.Program program
                && reply instanceof ClientReply.Ran ran
                && ran.end() == ClientReply.Ran.End.DONE) {
            List<Notice> all = new ArrayList<>();
            for (int at = 0; at < ran.steps().size(); at++) {
                Step step = program.steps().get(at);
                all.addAll(of(step.key(), step.operation(), ran.steps().get(at)));
            }
            return all;
        }
        return reply instanceof ClientReply.Written written && !key.isHidden()
                ? ofWrite(key, operation, written.result(), written.nowHlcMs())
                : reply.notices();
    }

    static List<Notice> ofWrite(Key key, Operation write, Result result, long nowMs) {
        WriteEvents events = new WriteEvents();
        events.onWritten(key, write.plain(), result, nowMs);
        return events.notices;
    }

    private void onWritten(Key key, Operation write, Result result, long nowMs) {
        boolean existed = result.existed();
        if (!existed && (write instanceof Operation.Put || write instanceof Operation.Modify)) {
            add('n', "new", key);
        }
        if (write instanceof Operation.Put put) {
            add('$', "set", key);
            onExpiry(key, put.expiry(), result, nowMs);
        } else if (write instanceof Operation.Modify) {
            add('$', write instanceof Operation.Add ? "incrby" : "append", key);
        } else if (write instanceof Operation.Expire expire) {
            onExpiry(key, expire.expiry(), result, nowMs);
        } else if (write instanceof Operation.Delete delete && existed) {
            boolean isEvicted = delete.condition() instanceof Condition.Evictable;
            add(isEvicted ? 'e' : 'g', isEvicted ? "evicted" : "del", key);
        }
    }

    private void onExpiry(Key key, Expiry expiry, Result result, long nowMs) {
        switch (expiry) {
            case Expiry.After(long ttlMs) -> add('g', ttlMs > 0 ? "expire" : "del", key);
            case Expiry.At(long epochMs) -> add('g', epochMs > nowMs ? "expire" : "del", key);
            case Expiry.Never() when result.number() != 0 -> add('g', "persist", key);
            case Expiry.Never _, Expiry.Keep _ -> {}
        }
    }

    private void add(char group, String name, Key key) {
        notices.add(new Notice.Event(group, name, key));
    }
}
