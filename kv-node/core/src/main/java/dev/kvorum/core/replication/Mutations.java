package dev.kvorum.core.replication;

import dev.kvorum.core.command.Edit;
import dev.kvorum.core.command.Meaning;
import dev.kvorum.core.command.OlderNodes;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.shard.LaneState;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Limits;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.core.version.Version;
import java.util.Objects;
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
        return Meaning.isUnconditional(operation);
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
        if (!OlderNodes.understand(write.request)) {
            return new Result.Refused(OlderNodes.TOO_OLD);
        }
        Edit edit = Meaning.of(write.operation, write.key(), write.base, nowMs);
        if (edit == null) {
            return CONDITION_FAILED;
        }
        Stamps stamps = Stamps.of(here, write);
        boolean isDerived = edit.basis() != Edit.Basis.NONE && edit.kind() != Kind.TOMBSTONE;
        Sibling current = write.base.newest(nowMs);
        return written(
                write,
                edit,
                edit.sibling(nextDot(write), isDerived ? stamps.derived() : stamps.now()),
                switch (edit.basis()) {
                    case NONE -> write.request.context();
                    case VALUE -> withRead(write, current);
                    case COPY ->
                        Version.EMPTY.withDot(Objects.requireNonNull(current).dot());
                });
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

    /**
     * Builds the object and the reply for a write of the value {@code fresh}, or refuses it if the object exceeds a
     * limit.
     *
     * @param context the version whose values are replaced; null to replace all values that this node has seen of the
     *     key
     */
    private Result written(WriteOperation write, Edit edit, Sibling fresh, @Nullable Version context) {
        Version replaced = context != null && here.table().keepsLastWrite(write.key())
                ? context.merge(write.base.version())
                : context;
        KvObject object = replaced == null ? write.base.overwriteAll(fresh) : write.base.write(replaced, fresh);
        Failed overLimit = overLimit(write, object);
        return overLimit != null ? new Result.Refused(overLimit) : written(write, edit, object, fresh);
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

    private Result written(WriteOperation write, Edit edit, KvObject object, Sibling fresh) {
        Version sent = write.request.context() == null ? Version.EMPTY : write.request.context();
        Version context = object.contextAfterWrite(sent, fresh.dot());
        return new Result.Written(
                object,
                new ClientReply.Written(
                        context,
                        Math.max(fresh.hlc(), write.request.contextHlc()),
                        object.digest(),
                        Meaning.result(write.operation, edit, write.base, write.judgedByMs),
                        write.judgedByMs,
                        Achieved.NOTHING,
                        here.table().has(Feature.LEADERS) ? null : write.base));
    }

    private static Result refused(ErrorCode code, String detail) {
        return new Result.Refused(Failed.notApplied(code, detail));
    }
}
