package dev.kvorum.server.door;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.Change;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fake store in a map. It answers requests at once, unless told to hold them. Held requests are answered newest
 * first, so that replies come out of order.
 */
public final class MapRequests implements Requests {

    private static final byte[] NO_ID = {};

    private final Map<Key, KvObject> objects = new HashMap<>();
    private final Deque<Runnable> heldBack = new ArrayDeque<>();
    private Function<ClientRequest, ClientReply.@Nullable Failed> failing = request -> null;
    private @Nullable ClientRequest last;
    private boolean holding;
    private long sequence;
    private long lastHlc;
    private long offsetMs;

    @Override
    public void submit(ClientRequest request, ReplySink sink) {
        last = request;
        if (holding) {
            heldBack.push(() -> sink.reply(answer(request)));
        } else {
            sink.reply(answer(request));
        }
    }

    /** Holds back the answers to all further requests, until {@link #release}. */
    public void hold() {
        holding = true;
    }

    /**
     * Answers the requests that have arrived since {@link #hold}, the newest first, so that a test sees replies out of
     * order. Further requests are answered at once again.
     */
    public void release() {
        holding = false;
        while (!heldBack.isEmpty()) {
            heldBack.pop().run();
        }
    }

    public int held() {
        return heldBack.size();
    }

    /**
     * Applies {@code rule} to each further request. If the rule returns a failure, the request gets that as its reply.
     */
    public void failWhen(Function<ClientRequest, ClientReply.@Nullable Failed> rule) {
        failing = rule;
    }

    /** Moves the clock by which values expire. */
    public void passMs(long ms) {
        offsetMs += ms;
    }

    /**
     * Writes the value as a new writer that has not seen the key. Any value that the key already has stays beside it as
     * a sibling.
     */
    public void putConcurrently(Key key, Operation.Put put) {
        Sibling ours = sibling(put, nowMs(), KvObject.ABSENT);
        Dot another = new Dot(ours.dot().sequence() << 32, 1);
        Sibling theirs = new Sibling(
                another,
                ours.kind(),
                ours.contentType(),
                ours.expiresAtMs(),
                ours.hlc(),
                ours.requestId(),
                ours.value());
        objects.merge(key, KvObject.ABSENT.write(Version.EMPTY, theirs), KvObject::merge);
    }

    public @Nullable ClientRequest last() {
        return last;
    }

    private ClientReply answer(ClientRequest request) {
        ClientReply.Failed failure = failing.apply(request);
        if (failure != null) {
            return failure;
        }
        KvObject before = objects.getOrDefault(request.key(), KvObject.ABSENT);
        long nowMs = nowMs();
        Achieved achieved = new Achieved(
                request.levels().write(), 1, request.levels().durability(), 1, Achieved.Repair.NONE_NEEDED);
        return switch (request.operation()) {
            case Operation.Read read -> new ClientReply.Value(before, nowMs, achieved);
            case Operation.Write write
            when !holds(write, request.key(), before, nowMs) ->
                new ClientReply.ConditionFailed(before, nowMs, achieved);
            case Operation.Write write -> written(request, write, before, nowMs, achieved);
        };
    }

    private ClientReply written(
            ClientRequest request, Operation.Write write, KvObject before, long nowMs, Achieved achieved) {
        Sibling fresh = sibling(write, nowMs, before);
        Version context = request.context();
        KvObject after = context == null ? before.overwriteAll(fresh) : before.write(context, fresh);
        objects.put(request.key(), after);
        Version shown = after.contextAfterWrite(context == null ? Version.EMPTY : context, fresh.dot());
        return new ClientReply.Written(shown, fresh.hlc(), after.digest(), before, nowMs, achieved);
    }

    private static boolean holds(Operation.Write write, Key key, KvObject object, long nowMs) {
        Sibling newest = object.newest(nowMs);
        boolean possible = switch (write) {
            case Operation.Modify modify -> Change.of(modify, key.bytes().length, newest) instanceof Change.Made;
            case Operation.Expire expire ->
                newest != null
                        && expire.rule().allows(newest.expiresAtMs(), expiresAtMs(expire.expiry(), nowMs, newest));
            case Operation.Put put -> true;
            case Operation.Delete delete -> true;
        };
        return possible && holds(write.condition(), object, nowMs);
    }

    private static boolean holds(Condition condition, KvObject object, long nowMs) {
        return switch (condition) {
            case Condition.None none -> true;
            case Condition.Absent absent -> object.newest(nowMs) == null;
            case Condition.Present present -> object.newest(nowMs) != null;
            case Condition.Matches matches -> !object.live(nowMs).isEmpty() && object.digest() == matches.digest();
        };
    }

    private Sibling sibling(Operation.Write write, long nowMs, KvObject before) {
        Dot dot = new Dot(7, ++sequence);
        lastHlc = Hlc.next(nowMs, lastHlc);
        Sibling newest = before.newest(nowMs);
        return switch (write) {
            case Operation.Delete delete -> Sibling.tombstone(dot, lastHlc, NO_ID);
            case Operation.Put put -> {
                long expiresAtMs = expiresAtMs(put.expiry(), nowMs, newest);
                yield new Sibling(dot, put.kind(), put.contentType(), expiresAtMs, lastHlc, NO_ID, put.value());
            }
            case Operation.Expire expire
            when newest == null || hasPassed(expire.expiry(), nowMs) -> Sibling.tombstone(dot, lastHlc, NO_ID);
            case Operation.Expire expire -> {
                long expiresAtMs = expiresAtMs(expire.expiry(), nowMs, newest);
                yield new Sibling(
                        dot, newest.kind(), newest.contentType(), expiresAtMs, lastHlc, NO_ID, newest.value());
            }
            case Operation.Modify modify -> {
                // The key length 0 only affects the value's size limit, which holds() checked with the real length.
                var made = (Change.Made) Change.of(modify, 0, newest);
                long expiresAtMs = newest == null ? 0 : newest.expiresAtMs();
                yield new Sibling(dot, made.kind(), made.contentType(), expiresAtMs, lastHlc, NO_ID, made.value());
            }
        };
    }

    private static boolean hasPassed(Expiry expiry, long nowMs) {
        return !(expiry instanceof Expiry.Never) && expiresAtMs(expiry, nowMs, null) <= nowMs;
    }

    private static long expiresAtMs(Expiry expiry, long nowMs, @Nullable Sibling before) {
        return switch (expiry) {
            case Expiry.Never never -> 0;
            case Expiry.After after -> nowMs + after.ttlMs();
            case Expiry.At at -> at.epochMs();
            case Expiry.Keep keep -> before == null ? 0 : before.expiresAtMs();
        };
    }

    private long nowMs() {
        return System.currentTimeMillis() + offsetMs;
    }
}
