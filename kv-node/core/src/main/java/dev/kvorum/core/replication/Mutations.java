package dev.kvorum.core.replication;

import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.Change;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.Condition;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Expiry;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.shard.LaneState;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Limits;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * Applies a client write to the present object of its key: returns the new object and the answer, or why nothing is
 * written.
 */
final class Mutations {

    /** The result of applying a client write to an object. */
    sealed interface Result {
        record Written(KvObject object, ClientReply.Written reply) implements Result {}

        record ConditionFailed() implements Result {}

        record Refused(Failed failed) implements Result {}
    }

    private static final byte[] NOTHING = new byte[0];
    private static final Result CONDITION_FAILED = new Result.ConditionFailed();

    /**
     * How far the timestamp in a client's context may be ahead of the cluster's clock, if the key has none that high. A
     * write takes on that timestamp, and its tombstone would not be removed before that time.
     */
    private static final long MAX_AHEAD_MS = 3_600_000L * 3;

    private final LaneState here;

    Mutations(LaneState here) {
        this.here = here;
    }

    /** Whether the result of the write is the same whatever object the key has now. */
    static boolean isUnconditional(Operation.Write operation) {
        return operation.condition() instanceof Condition.None
                && switch (operation) {
                    case Operation.Put put -> !(put.expiry() instanceof Expiry.Keep);
                    case Operation.Delete ignored -> true;
                    case Operation.Expire ignored -> false;
                    case Operation.Modify ignored -> false;
                };
    }

    /** Whether the time of the write's context is hours ahead, and neither the key nor the horizon has reached it. */
    static boolean hasUnknownTime(LaneState here, WriteOperation write) {
        long shownHlc = write.request.contextHlc();
        return Hlc.millis(shownHlc) > here.wallMs() + MAX_AHEAD_MS
                && Long.compareUnsigned(shownHlc, write.base.highestHlc()) > 0
                && Long.compareUnsigned(shownHlc, here.horizons.leastHlc(write.shard)) > 0;
    }

    Result apply(WriteOperation write) {
        if (here.remainingMs(write.deadlineMs) == 0) {
            // The deadline timer may fire late, and an expired write could replace a newer one from the same client.
            return refused(ErrorCode.TIMEOUT, "the deadline passed before the write's turn");
        }
        if (hasUnknownTime(here, write)) {
            return refused(
                    ErrorCode.BAD_REQUEST, "context: its time is hours ahead of this cluster's: read the key again");
        }
        long nowMs = here.wallMs();
        write.judgedByMs = nowMs;
        Sibling current = write.base.newest(nowMs);
        if (!holds(write.operation.condition(), write.base, current, nowMs)) {
            return CONDITION_FAILED;
        }
        Stamps stamps = Stamps.of(here, write);
        long hlc = stamps.now();
        return switch (write.operation) {
            case Operation.Put put -> put(write, put, current, hlc);
            case Operation.Delete ignored ->
                written(write, Sibling.tombstone(nextDot(write), hlc, NOTHING), write.request.context());
            case Operation.Expire expire -> expire(write, expire, current, stamps);
            case Operation.Modify modify -> modify(write, modify, current, stamps.derived());
        };
    }

    private Result put(WriteOperation write, Operation.Put put, @Nullable Sibling current, long hlc) {
        long expiresAtMs = expiresAtMs(put.expiry(), current, write.judgedByMs);
        Dot dot = nextDot(write);
        var fresh = new Sibling(dot, put.kind(), put.contentType(), expiresAtMs, hlc, NOTHING, put.value());
        return written(write, fresh, write.request.context());
    }

    /**
     * Changes the expiry of the newest value, and replaces only that value. If the new expiry has passed already, the
     * key is deleted.
     */
    private Result expire(WriteOperation write, Operation.Expire expire, @Nullable Sibling current, Stamps stamps) {
        long hlc = stamps.now();
        if (current == null) {
            return CONDITION_FAILED;
        }
        long expiresAtMs = expiresAtMs(expire.expiry(), current, write.judgedByMs);
        if (!expire.rule().allows(current.expiresAtMs(), expiresAtMs)) {
            return CONDITION_FAILED;
        }
        Dot dot = nextDot(write);
        if (expiresAtMs != 0 && expiresAtMs <= write.judgedByMs) {
            return written(write, Sibling.tombstone(dot, hlc, NOTHING), withRead(write, current));
        }
        var fresh = new Sibling(
                dot, current.kind(), current.contentType(), expiresAtMs, stamps.derived(), NOTHING, current.value());
        return written(write, fresh, Version.EMPTY.withDot(current.dot()));
    }

    private Result modify(WriteOperation write, Operation.Modify modify, @Nullable Sibling current, long hlc) {
        if (!(Change.of(modify, write.key().bytes().length, current) instanceof Change.Made made)) {
            return CONDITION_FAILED;
        }
        long expiresAtMs = current == null ? 0 : current.expiresAtMs();
        Dot dot = nextDot(write);
        var fresh = new Sibling(dot, made.kind(), made.contentType(), expiresAtMs, hlc, NOTHING, made.value());
        return written(write, fresh, withRead(write, current));
    }

    /**
     * The version that a write such as an increment replaces: the client's context, plus the value from which the
     * result was computed. Null if the client sent no context; the write then replaces all values.
     */
    private static @Nullable Version withRead(WriteOperation write, @Nullable Sibling current) {
        Version context = write.request.context();
        return context == null || current == null ? context : context.withDot(current.dot());
    }

    /**
     * Issues the write's dot: this lane's actor and the next counter. If a forged context from a client already
     * includes that counter, the lane switches to a new actor.
     */
    private Dot nextDot(WriteOperation write) {
        Version context = write.request.context() == null ? Version.EMPTY : write.request.context();
        Dot dot = here.nextDot();
        while (!write.base.canIssue(dot, context)) {
            here.renewActor();
            dot = here.nextDot();
        }
        return dot;
    }

    private static boolean holds(Condition condition, KvObject base, @Nullable Sibling current, long nowMs) {
        return switch (condition) {
            case Condition.None() -> true;
            case Condition.Absent() -> current == null;
            case Condition.Present() -> current != null;
            case Condition.Matches(long digest) ->
                base.digest() == digest && !base.live(nowMs).isEmpty();
        };
    }

    /**
     * When the new value expires, in milliseconds since 1970; 0 for never. A time that has passed already is kept, so
     * that the value counts as deleted from the start.
     */
    private static long expiresAtMs(Expiry expiry, @Nullable Sibling current, long nowMs) {
        return switch (expiry) {
            case Expiry.Never() -> 0;
            case Expiry.After(long ttlMs) -> Math.max(1, nowMs + Math.min(ttlMs, Expiry.MOST_MS));
            case Expiry.At(long epochMs) -> Math.max(1, epochMs);
            case Expiry.Keep() -> current == null ? 0 : current.expiresAtMs();
        };
    }

    /**
     * Builds the object and the reply for a write of the value {@code fresh}, or refuses it if the object exceeds a
     * limit.
     *
     * @param context the version whose values are replaced; null to replace all values that this node has seen of the
     *     key
     */
    private Result written(WriteOperation write, Sibling fresh, @Nullable Version context) {
        Version replaced = context != null && here.table().keepsLastWrite(write.key())
                ? context.merge(write.base.version())
                : context;
        KvObject object = replaced == null ? write.base.overwriteAll(fresh) : write.base.write(replaced, fresh);
        Failed overLimit = overLimit(write, object);
        return overLimit != null ? new Result.Refused(overLimit) : written(write, object, fresh);
    }

    /**
     * Why the new object is too large for a client write; null if it is not. Merges between replicas are never refused
     * for their number of siblings.
     */
    private static @Nullable Failed overLimit(WriteOperation write, KvObject object) {
        if (object.siblingCount() > Limits.SIBLINGS_MOST && object.siblingCount() > write.base.siblingCount()) {
            return Failed.notApplied(
                    ErrorCode.SIBLING_LIMIT,
                    "key has " + write.base.siblingCount() + " concurrent values: GET it and write with its context");
        }
        if (object.sizeBytes() > Limits.OBJECT_MOST_BYTES && object.sizeBytes() > write.base.sizeBytes()) {
            return Failed.notApplied(
                    ErrorCode.VALUE_TOO_LARGE,
                    "the concurrent values of this key exceed " + Limits.OBJECT_MOST_BYTES
                            + " bytes together: GET it and write with its context");
        }
        return null;
    }

    private Result written(WriteOperation write, KvObject object, Sibling fresh) {
        Version sent = write.request.context() == null ? Version.EMPTY : write.request.context();
        Version context = object.contextAfterWrite(sent, fresh.dot());
        return new Result.Written(
                object,
                new ClientReply.Written(
                        context,
                        Math.max(fresh.hlc(), write.request.contextHlc()),
                        object.digest(),
                        write.base,
                        write.judgedByMs,
                        new Achieved(
                                0,
                                0,
                                write.request.levels().durability(),
                                here.entry(write.shard).epoch(),
                                Achieved.Repair.NONE_NEEDED)));
    }

    private static Result refused(ErrorCode code, String detail) {
        return new Result.Refused(Failed.notApplied(code, detail));
    }
}
