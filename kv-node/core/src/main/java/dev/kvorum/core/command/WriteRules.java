package dev.kvorum.core.command;

import dev.kvorum.core.command.Edit.Basis;
import dev.kvorum.core.request.Change;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import org.jspecify.annotations.Nullable;

/** What each write does to the value of its key. Both modes of replication ask here, and so do scripts. */
public final class WriteRules {

    private WriteRules() {}

    /** What the write leaves of {@code object}; null if its condition fails, or the value cannot be changed so. */
    public static @Nullable Edit of(Operation.Write write, Key key, KvObject object, long nowMs, Host host) {
        Sibling current = object.newest(nowMs);
        if (!holds(write.condition(), object, current, nowMs)) {
            return null;
        }
        return switch (write) {
            case Operation.Put put -> put(put, expiresAtMs(put.expiry(), current, nowMs));
            // In a quorum bucket, an eviction by a replaced home must not hide the writes of its successor.
            case Operation.Delete(Condition.Evictable _) -> Edit.deletion(Basis.VALUE, 0);
            case Operation.Delete _ -> Edit.DELETION;
            case Operation.Expire expire -> current == null ? null : expire(expire, current, nowMs);
            case Operation.Modify modify -> modify(modify, key, current, host);
            case Operation.WithPrevious(Operation.Write plain) ->
                current == null || current.kind().isAnyString() ? of(plain, key, object, nowMs, host) : null;
            case Operation.Program _, Operation.Call _ -> throw new IllegalArgumentException("only a draft runs this");
        };
    }

    /** What the client is told of a write that made {@code edit} of the object {@code before}. */
    public static Result result(Operation.Write write, Edit edit, KvObject before, long nowMs) {
        Sibling current = before.newest(nowMs);
        Sibling shown = write instanceof Operation.WithPrevious && current != null ? current.withoutReceipts() : null;
        return new Result(current != null, edit.number(), shown, before.valueBytes());
    }

    /** Whether the write leaves the same value whatever the key holds now. */
    public static boolean isUnconditional(Operation.Write write) {
        return write.condition() instanceof Condition.None
                && switch (write) {
                    case Operation.Put put -> !(put.expiry() instanceof Expiry.Keep);
                    case Operation.Delete _ -> true;
                    case Operation.WithPrevious(Operation.Write plain) -> isUnconditional(plain);
                    case Operation.Expire _, Operation.Modify _, Operation.Call _, Operation.Program _ -> false;
                };
    }

    /** Whether a door shows the context and ETag of the write. If not, its receipt needs only the result. */
    static boolean showsVersion(Operation operation) {
        return !(operation.plain() instanceof Operation.Modify || operation.plain() instanceof Operation.Expire);
    }

    private static Edit put(Operation.Put put, long expiresAtMs) {
        return new Edit(put.kind(), put.contentType(), put.value(), expiresAtMs, Basis.NONE, 0);
    }

    private static @Nullable Edit expire(Operation.Expire expire, Sibling current, long nowMs) {
        long formerMs = current.expiresAtMs();
        long expiresAtMs = expiresAtMs(expire.expiry(), current, nowMs);
        if (!expire.rule().allows(formerMs, expiresAtMs)) {
            return null;
        }
        return expiresAtMs != 0 && expiresAtMs <= nowMs
                ? Edit.deletion(Basis.VALUE, formerMs)
                : new Edit(current.kind(), current.contentType(), current.value(), expiresAtMs, Basis.COPY, formerMs);
    }

    private static @Nullable Edit modify(Operation.Modify modify, Key key, @Nullable Sibling current, Host host) {
        long expiresAtMs = current == null ? 0 : current.expiresAtMs();
        int maxValueBytes = host.settings(key).maxPairBytes() - key.bytes().length;
        return Change.of(modify, current, maxValueBytes) instanceof Change.Made made
                ? new Edit(made.kind(), made.contentType(), made.value(), expiresAtMs, Basis.VALUE, made.shown())
                : null;
    }

    private static boolean holds(Condition condition, KvObject base, @Nullable Sibling current, long nowMs) {
        return switch (condition) {
            case Condition.None() -> true;
            case Condition.Absent() -> current == null;
            case Condition.Present() -> current != null;
            case Condition.Matches(long digest) ->
                base.digest() == digest && !base.live(nowMs).isEmpty();
            case Condition.Evictable(long digest) -> base.digest() == digest;
        };
    }

    private static long expiresAtMs(Expiry expiry, @Nullable Sibling current, long nowMs) {
        return Expiry.atMs(expiry, current == null ? 0 : current.expiresAtMs(), nowMs);
    }
}
