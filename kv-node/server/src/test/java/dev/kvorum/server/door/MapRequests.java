package dev.kvorum.server.door;

import dev.kvorum.core.command.Edit;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.Host;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Span;
import dev.kvorum.core.command.WriteRules;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.BucketSettings;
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
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fake store in a map. It answers requests at once, unless told to hold them. Held requests are answered newest
 * first, so that replies come out of order.
 */
public final class MapRequests implements Requests {

    private final Map<Key, KvObject> objects = new HashMap<>();
    private final Deque<Runnable> heldBack = new ArrayDeque<>();
    private Function<ClientRequest, ClientReply.@Nullable Failed> failing = request -> null;
    private @Nullable ClientRequest last;
    private boolean holding;
    private boolean crossesSlots;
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

    public void releaseOldest() {
        heldBack.removeLast().run();
    }

    /** Lets programs use any slots. Their changes then have no revisions. */
    public void crossSlots() {
        crossesSlots = true;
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
        Edit edit = Objects.requireNonNull(WriteRules.of(put, key, KvObject.ABSENT, nowMs(), Host.PLAIN));
        Sibling ours = sibling(edit, nowMs());
        Sibling theirs = edit.sibling(new Dot(ours.dot().sequence() << 32, 1), ours.hlc());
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
            case Operation.Program _, Operation.Call _ -> ran(request, nowMs);
            case Operation.Participate _ -> throw new IllegalArgumentException("only leaders send that");
            case Operation.Read read -> new ClientReply.Value(before, nowMs, achieved);
            case Operation.Write write
            when WriteRules.of(write, request.key(), before, nowMs, Host.PLAIN) == null ->
                new ClientReply.ConditionFailed(before, nowMs, achieved);
            case Operation.Write write -> written(request, write, before, nowMs, achieved);
        };
    }

    /** Runs a program as a leader would. */
    private ClientReply ran(ClientRequest request, long nowMs) {
        lastHlc = Hlc.next(nowMs, lastHlc);
        Span span = crossesSlots ? Spans.at(lastHlc) : null;
        var done = (Programs.Done) Programs.run(
                request,
                key -> objects.getOrDefault(key, KvObject.ABSENT),
                new Programs.Times(lastHlc, Hlc.millis(lastHlc), 0, 0, Long.MAX_VALUE, span),
                Host.of(BucketSettings.led("default")),
                new Effort((_, _) -> true));
        objects.putAll(done.changed());
        return done.reply();
    }

    private ClientReply written(
            ClientRequest request, Operation.Write write, KvObject before, long nowMs, Achieved achieved) {
        Edit edit = Objects.requireNonNull(WriteRules.of(write, request.key(), before, nowMs, Host.PLAIN));
        Sibling fresh = sibling(edit, nowMs);
        Version context = request.context();
        KvObject after = context == null ? before.overwriteAll(fresh) : before.write(context, fresh);
        objects.put(request.key(), after);
        Version shown = after.contextAfterWrite(context == null ? Version.EMPTY : context, fresh.dot());
        return new ClientReply.Written(
                shown,
                fresh.hlc(),
                after.digest(),
                WriteRules.result(write, edit, before, nowMs),
                nowMs,
                achieved,
                null);
    }

    private Sibling sibling(Edit edit, long nowMs) {
        lastHlc = Hlc.next(nowMs, lastHlc);
        return edit.sibling(new Dot(7, ++sequence), lastHlc);
    }

    private long nowMs() {
        return System.currentTimeMillis() + offsetMs;
    }
}
