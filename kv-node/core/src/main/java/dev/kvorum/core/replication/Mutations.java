package dev.kvorum.core.replication;

import dev.kvorum.core.command.Draft;
import dev.kvorum.core.command.Edit;
import dev.kvorum.core.command.Effort;
import dev.kvorum.core.command.OlderNodes;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.command.Receipts;
import dev.kvorum.core.command.Shrinking;
import dev.kvorum.core.command.WriteRules;
import dev.kvorum.core.lane.Evicting;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.request.Achieved;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.ReplyLimit;
import dev.kvorum.core.request.RequestId;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Dot;
import dev.kvorum.core.version.Hlc;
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
        record Written(KvObject object, ClientReply reply) implements Result {}

        /** A condition has failed, or a program has only read. This leaves no receipt, which would change the ETag. */
        record Unchanged(ClientReply reply) implements Result {}

        record Refused(Failed failed) implements Result {}
    }

    /**
     * How far the timestamp in a client's context may be ahead of the cluster's clock, if the key has none that high. A
     * write takes on that timestamp, and its tombstone would not be removed before that time.
     */
    private static final long MAX_AHEAD_MS = 3_600_000L * 3;

    private final LaneState here;

    Mutations(LaneState here) {
        this.here = here;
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
            return refused(ErrorCode.TIMEOUT, "the write timed out while it was queued");
        }
        if (hasUnknownTime(here, write)) {
            return refused(
                    ErrorCode.BAD_REQUEST, "context: its time is hours ahead of this cluster's: read the key again");
        }
        if (!OlderNodes.understand(write.request) && !here.table().has(Feature.LEADERS)) {
            return new Result.Refused(OlderNodes.TOO_OLD);
        }
        if (!write.hold(here, heapBytes(write))) {
            return new Result.Refused(Effort.CROWDED);
        }
        write.judgedByMs = here.wallMs();
        Result result = write.request.id() == null && !Receipts.areIn(write.base) ? run(write) : runWithReceipts(write);
        result = withinReplyLimit(write, result);
        if (result instanceof Result.Unchanged(ClientReply reply)
                && write.base.siblingCount() > 0
                && vouches(write.operation, reply)) {
            result = storeAgain(write, reply);
        }
        if (result instanceof Result.Written written && !write.hold(here, written.object.heapBytes())) {
            // A few bytes, as in SETRANGE, can make a large value.
            return new Result.Refused(Effort.CROWDED);
        }
        Failed overLimit = result instanceof Result.Written written ? overLimit(write, written.object) : null;
        return overLimit == null ? result : new Result.Refused(overLimit);
    }

    private static Result withinReplyLimit(WriteOperation write, Result result) {
        Failed refusal = switch (result) {
            case Result.Written it -> ReplyLimit.refusal(write.request, it.reply);
            case Result.Unchanged it -> ReplyLimit.refusal(write.request, it.reply);
            case Result.Refused _ -> null;
        };
        return refusal == null ? result : new Result.Refused(refusal);
    }

    /** The former object, and the new one unless that comes from the request, which is charged where it arrives. */
    private static long heapBytes(WriteOperation write) {
        return (write.operation instanceof Operation.Put ? 1L : 2L) * write.base.heapBytes();
    }

    /** Whether a command that may write has succeeded with a result, which a pop that finds nothing has not. */
    private static boolean vouches(Operation operation, ClientReply reply) {
        if (reply instanceof ClientReply.Ran ran) {
            return ran.steps().stream().anyMatch(step -> vouches(operation, step));
        }
        return reply instanceof ClientReply.Answered it
                && !operation.onlyReads()
                && !(it.answer() instanceof Answer.Failure
                        || it.answer() instanceof Answer.Nil
                        || it.answer() instanceof Answer.NilArray);
    }

    /**
     * An {@code SADD} that finds its member may be the retry of one that only this node has stored. Its client relies
     * on the member all the same, so W replicas must hold the object, as for {@link #repeat}.
     */
    private Result storeAgain(WriteOperation write, ClientReply reply) {
        Sibling newest = Objects.requireNonNull(write.base.latest());
        if (Stamps.isCurrent(here, write, newest)) {
            return new Result.Written(write.base, reply);
        }
        Sibling fresh =
                Edit.copy(newest).sibling(nextDot(write), Stamps.of(here, write).derived());
        return new Result.Written(
                holding(write, fresh.withReceipts(newest.receipts()), Version.EMPTY.withDot(newest.dot())), reply);
    }

    private Result runWithReceipts(WriteOperation write) {
        Receipts receipts = new Receipts(write.base, write.judgedByMs);
        RequestId id = write.request.id();
        ClientReply former = id == null ? null : receipts.find(id, write.request);
        if (id != null && former != null) {
            return former instanceof Failed failed ? new Result.Refused(failed) : repeat(write, id, former, receipts);
        }
        Result result = run(write);
        if (!(result instanceof Result.Written(KvObject object, ClientReply reply))) {
            return result;
        }
        Failed refusal = id == null ? null : receipts.add(id, write.request, reply);
        return refusal == null
                ? new Result.Written(object.withReceipts(receipts.encode()), reply)
                : new Result.Refused(refusal);
    }

    /**
     * Answers a retry from its receipt, once W replicas hold the object: the first attempt may have reached only one.
     * A value from before this home's take-over also needs a new timestamp, and so a new dot. A home in between may
     * have stored a later value that lacks the write, which would win when that node returns.
     */
    private Result repeat(WriteOperation write, RequestId id, ClientReply former, Receipts receipts) {
        write.isRepeated = true;
        Sibling newest = Objects.requireNonNull(write.base.latest());
        if (Stamps.isCurrent(here, write, newest)) {
            return new Result.Written(write.base, former);
        }
        long hlc = Stamps.of(here, write).derived();
        Sibling fresh = Edit.copy(newest).sibling(nextDot(write), hlc);
        KvObject object = holding(write, fresh, Version.EMPTY.withDot(newest.dot()));
        ClientReply reply = former;
        if (former instanceof ClientReply.Written first && first.context().covers(newest.dot())) {
            // The value is still this client's own, so its context and ETag must name the new dot.
            Version context = object.contextAfterWrite(first.context(), fresh.dot());
            reply = new ClientReply.Written(
                    context, hlc, object.digest(), first.result(), first.nowHlcMs(), Achieved.NOTHING, null);
            receipts.replace(id, write.request, reply);
        }
        return new Result.Written(object.withReceipts(receipts.encode()), reply);
    }

    private Result run(WriteOperation write) {
        if (Programs.isProgram(write.operation)) {
            return runProgram(write);
        }
        Edit edit = WriteRules.of(write.operation, write.key(), write.base, write.judgedByMs, here);
        if (edit == null) {
            return new Result.Unchanged(
                    new ClientReply.ConditionFailed(write.base, write.judgedByMs, Achieved.NOTHING));
        }
        Stamps stamps = Stamps.of(here, write);
        Sibling fresh = edit.sibling(nextDot(write), edit.isDerived() ? stamps.derived() : stamps.now());
        return written(write, edit, holding(write, fresh, replaced(write, edit.basis())), fresh);
    }

    private Result runProgram(WriteOperation write) {
        var effort = new Effort((bytes, _) -> write.hold(here, heapBytes(write) + bytes));
        Draft draft = new Draft(new OneKey(write), write.judgedByMs, here, effort);
        // A horizon that a wrong clock has left far ahead would fail every watch of an absent key.
        long horizonMs = here.horizons.ms(write.shard);
        ClientReply reply = draft.run(write.request, horizonMs > write.judgedByMs ? 0 : horizonMs);
        if (reply instanceof Failed failed) {
            return new Result.Refused(failed);
        }
        KvObject object = draft.changed().get(write.key());
        if (!write.key().isHidden()
                && here.evicting.isFull(write.key())
                && !here.evicting.admits(
                        write.key(), Shrinking.judge(write.request, effort, draft.changed(), _ -> write.base, null))) {
            return new Result.Refused(Evicting.NOTHING_TO_EVICT);
        }
        return object == null ? new Result.Unchanged(reply) : new Result.Written(object, reply);
    }

    /** Makes one write of all steps of a program. */
    private final class OneKey implements Draft.Keys {
        private final WriteOperation write;
        private final Stamps stamps;
        private final Dot dot;
        private boolean isDerived = true;
        private boolean isCopy = true;

        OneKey(WriteOperation write) {
            this.write = write;
            this.stamps = Stamps.of(here, write);
            this.dot = nextDot(write);
        }

        @Override
        public long unique() {
            return stamps.now();
        }

        @Override
        public KvObject object(Key key) {
            return write.base;
        }

        @Override
        public Sibling stamped(Edit edit) {
            isDerived &= edit.isDerived();
            isCopy &= edit.basis() == Edit.Basis.COPY;
            return edit.sibling(dot, isDerived ? stamps.derived() : stamps.now());
        }

        @Override
        public KvObject holding(Sibling fresh) {
            return Mutations.this.holding(write, fresh, replaced(write, isCopy ? Edit.Basis.COPY : Edit.Basis.VALUE));
        }
    }

    /**
     * The version whose values a write replaces; null for all, as without a context. An increment also replaces the
     * value from which it was computed, and a new expiry replaces only that.
     */
    private static @Nullable Version replaced(WriteOperation write, Edit.Basis basis) {
        Version context = basis == Edit.Basis.COPY ? Version.EMPTY : write.request.context();
        Sibling read = basis == Edit.Basis.NONE ? null : write.base.newest(write.judgedByMs);
        return context == null || read == null ? context : context.withDot(read.dot());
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

    /** The object in which {@code fresh} has replaced the values of {@code context}, or all if that is null. */
    private KvObject holding(WriteOperation write, Sibling fresh, @Nullable Version context) {
        Version replaced = context != null && here.table().keepsLastWrite(write.key())
                ? context.merge(write.base.version())
                : context;
        return replaced == null ? write.base.overwriteAll(fresh) : write.base.write(replaced, fresh);
    }

    /**
     * Why the new object is too large for a client write; null if it is not. Merges between replicas are never refused
     * for their number of siblings.
     */
    private static @Nullable Failed overLimit(WriteOperation write, KvObject object) {
        if (object.siblingCount() > Limits.MAX_SIBLINGS && object.siblingCount() > write.base.siblingCount()) {
            return Failed.notApplied(
                    ErrorCode.SIBLING_LIMIT,
                    "key has " + write.base.siblingCount() + " concurrent values: GET it and write with its context");
        }
        if (object.sizeBytes() > Limits.MAX_OBJECT_BYTES && object.sizeBytes() > write.base.sizeBytes()) {
            return Failed.notApplied(
                    ErrorCode.VALUE_TOO_LARGE,
                    "the concurrent values of this key exceed " + Limits.MAX_OBJECT_BYTES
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
                        WriteRules.result(write.operation, edit, write.base, write.judgedByMs),
                        write.judgedByMs,
                        Achieved.NOTHING,
                        here.table().has(Feature.LEADERS) ? null : write.base));
    }

    private static Result refused(ErrorCode code, String detail) {
        return new Result.Refused(Failed.notApplied(code, detail));
    }
}
