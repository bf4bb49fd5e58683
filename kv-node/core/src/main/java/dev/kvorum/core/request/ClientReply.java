package dev.kvorum.core.request;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Version;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The answer to a {@link ClientRequest}. */
public sealed interface ClientReply {

    /**
     * The answer to a read: the merged object of R replicas. If it has no live sibling, the client is told that the key
     * is absent.
     *
     * @param decidedHlc in a leader bucket, the time of the shard's last decided round; otherwise 0
     */
    record Value(KvObject object, long nowHlcMs, Achieved achieved, long decidedHlc) implements ClientReply {
        public Value(KvObject object, long nowHlcMs, Achieved achieved) {
            this(object, nowHlcMs, achieved, 0);
        }
    }

    /**
     * The answer to a write that W replicas hold.
     *
     * @param context what the client sends with its next write, to say which values that write replaces
     * @param contextHlc the timestamp to hand back with that context
     * @param digest the ETag of the state that the write left at the home
     * @param nowHlcMs the time, in milliseconds since 1970, at which the former values counted as live or expired
     * @param before only below feature level 9: the object before this write, which nodes then send for the result
     */
    record Written(
            Version context,
            long contextHlc,
            long digest,
            Result result,
            long nowHlcMs,
            Achieved achieved,
            @Nullable KvObject before)
            implements ClientReply {

        /** An answer as it arrives below feature level 9. Its result is still to be computed. */
        public Written(
                Version context, long contextHlc, long digest, KvObject before, long nowHlcMs, Achieved achieved) {
            this(context, contextHlc, digest, Result.NOTHING, nowHlcMs, achieved, before);
        }
    }

    /**
     * The answer to a {@link Operation.Program}.
     *
     * @param steps for each step the answer that it would get alone. If the program was aborted, only that of the step
     *     that failed; if a watched key had changed, none
     * @param failedStep the index of the step that aborted the program; otherwise -1
     */
    record Ran(End end, List<ClientReply> steps, int failedStep, Achieved achieved) implements ClientReply {

        /** How a program ended. Only after {@link #DONE} has any step taken effect. */
        public enum End {
            DONE,
            ABORTED,
            WATCH_BROKEN
        }

        public Ran(End end, List<ClientReply> steps, Achieved achieved) {
            this(end, steps, -1, achieved);
        }
    }

    /**
     * The answer to a {@link Operation.Call}, which may be an error of Redis.
     *
     * @param notices only at the home: they are neither forwarded nor kept in a receipt
     * @param revision the highest timestamp of the keys that the command has read or written
     * @param uses empty unless the call {@linkplain Operation.Call#reportsUses asks for them}, or they tell its
     *     {@link UndeclaredKeys}
     */
    record Answered(Answer answer, List<Notice> notices, long revision, Achieved achieved, List<KeyUse> uses)
            implements ClientReply {

        public Answered(Answer answer, List<Notice> notices, long revision, Achieved achieved) {
            this(answer, notices, revision, achieved, List.of());
        }

        /** This answer with each of its revisions replaced. */
        public Answered withRevisions(LongUnaryOperator replace) {
            List<KeyUse> moved = uses.isEmpty()
                    ? uses
                    : uses.stream()
                            .map(use -> use.at(replace.applyAsLong(use.revision())))
                            .toList();
            return new Answered(answer, notices, replace.applyAsLong(revision), achieved, moved);
        }

        private long usesBytes() {
            return uses.isEmpty()
                    ? 0
                    : uses.stream().mapToLong(KeyUse::heapBytes).sum();
        }
    }

    /** The answer to a {@link Operation.Participate}. */
    record Participated(TransactionAnswer answer, Achieved achieved) implements ClientReply {}

    /**
     * The condition did not hold, or the value cannot be changed in this way (see {@link Change}). Nothing was written.
     *
     * @param object the object that the home found
     * @param nowHlcMs the time, in milliseconds since 1970, at which its values count as live or expired
     */
    record ConditionFailed(KvObject object, long nowHlcMs, Achieved achieved) implements ClientReply {}

    /**
     * The request failed.
     *
     * @param outcome whether a write may have happened all the same
     * @param retryAfterMs how long to wait before another try, 0 where waiting does not help
     * @param neededBytes the size of a reply that has exceeded {@link ClientRequest#replyBytes}; otherwise 0
     */
    record Failed(
            ErrorCode code,
            Outcome outcome,
            String detail,
            int retryAfterMs,
            @Nullable Explanation explanation,
            long neededBytes)
            implements ClientReply {
        /** The answer to a {@linkplain ClientRequest#asTry try} that its connection may submit again. */
        public static final Failed HANDED_BACK =
                notApplied(ErrorCode.QUORUM_UNAVAILABLE, "this command was not run, because its shard was not ready");

        public Failed(ErrorCode code, Outcome outcome, String detail, int retryAfterMs) {
            this(code, outcome, detail, retryAfterMs, null, 0);
        }

        Failed needing(long bytes) {
            return new Failed(code, outcome, detail, retryAfterMs, explanation, bytes);
        }

        /** A failure after which the client can be sure that nothing was written. */
        public static Failed notApplied(ErrorCode code, String detail) {
            return new Failed(code, Outcome.NOT_APPLIED, detail, retryAfterMs(code));
        }

        /** A failure after which the write may or may not have been applied. */
        public static Failed unknown(ErrorCode code, String detail) {
            return new Failed(code, Outcome.UNKNOWN, detail, retryAfterMs(code));
        }

        /** The refusal of a request in a deleted bucket. */
        public static Failed deleted(BucketSettings bucket) {
            return notApplied(ErrorCode.BUCKET_UNKNOWN, "bucket " + bucket.declaredName() + " was deleted");
        }

        private static int retryAfterMs(ErrorCode code) {
            return switch (code) {
                case QUORUM_UNAVAILABLE, SESSION_BEHIND, OVERLOADED, STARTING -> 200;
                case STORAGE_FULL, BUCKET_FULL, FENCED, POSSIBLE_LOSS -> 1_000;
                case BAD_REQUEST, KEY_TOO_LARGE, VALUE_TOO_LARGE, BUCKET_UNKNOWN, SIBLING_LIMIT, WRONG_KIND, TIMEOUT ->
                    0;
                case IDEMPOTENCY_MISMATCH, CROSS_SLOT, NODES_TOO_OLD -> 0;
            };
        }
    }

    /** The failure, or null when the request succeeded. */
    default @Nullable Failed failure() {
        return this instanceof Failed failed ? failed : null;
    }

    /**
     * In a leader bucket: the revision of the write, or of the last change of what was read. It is 0 if there is none,
     * and for the changes of a transaction across slots.
     */
    default long revision() {
        return switch (this) {
            case Value value -> value.object.highestHlc();
            case Written written -> written.contextHlc;
            case ConditionFailed unmet -> unmet.object.highestHlc();
            case Ran ran ->
                ran.steps.stream().mapToLong(ClientReply::revision).max().orElse(0);
            case Answered answered -> answered.revision;
            case Failed _, Participated _ -> 0;
        };
    }

    /** About the heap that the values in this reply take. */
    default long heapBytes() {
        return switch (this) {
            case Value it -> 2L * it.object.valueBytes();
            case ConditionFailed it -> 2L * it.object.valueBytes();
            case Written it -> it.result.previous() == null ? 0 : it.result.loadedBytes();
            case Ran it -> it.steps.stream().mapToLong(ClientReply::heapBytes).sum();
            case Answered it -> Answer.heapBytes(it.answer) + it.usesBytes();
            case Participated it ->
                it.answer instanceof TransactionAnswer.Locked locked
                        ? locked.objects().stream()
                                .mapToLong(KvObject::heapBytes)
                                .sum()
                        : it.answer instanceof TransactionAnswer.Listed listed ? listed.heapBytes() : 0;
            case Failed _ -> 0;
        };
    }

    /** What the commands of this request have to tell other clients, in their order. */
    default List<Notice> notices() {
        return this instanceof Ran ran
                ? ran.steps.stream().flatMap(step -> step.notices().stream()).toList()
                : List.of();
    }

    /** This answer with the replicas that were counted for it. */
    default ClientReply with(Achieved reached) {
        return switch (this) {
            case Value it -> new Value(it.object, it.nowHlcMs, reached, it.decidedHlc);
            case Written it ->
                new Written(it.context, it.contextHlc, it.digest, it.result, it.nowHlcMs, reached, it.before);
            case ConditionFailed it -> new ConditionFailed(it.object, it.nowHlcMs, reached);
            case Ran it ->
                new Ran(
                        it.end,
                        it.steps.stream().map(step -> step.with(reached)).toList(),
                        it.failedStep,
                        reached);
            case Answered it -> new Answered(it.answer, it.notices, it.revision, reached, it.uses);
            case Participated it -> new Participated(it.answer, reached);
            case Failed it -> it;
        };
    }

    /** Null unless the request asked for an explanation, and reached a lane. */
    default @Nullable Explanation explanation() {
        return reached().explanation();
    }

    /** This reply with an explanation. The steps of a program get none of their own. */
    default ClientReply explainedBy(Explanation given) {
        Achieved explained = reached().explainedBy(given);
        return switch (this) {
            case Failed it -> new Failed(it.code, it.outcome, it.detail, it.retryAfterMs, given, it.neededBytes);
            case Ran it -> new Ran(it.end, it.steps, it.failedStep, explained);
            case Value _, Written _, Answered _, ConditionFailed _, Participated _ -> with(explained);
        };
    }

    private Achieved reached() {
        return switch (this) {
            case Value it -> it.achieved;
            case Written it -> it.achieved;
            case ConditionFailed it -> it.achieved;
            case Ran it -> it.achieved;
            case Answered it -> it.achieved;
            case Participated it -> it.achieved;
            case Failed _ -> Achieved.NOTHING;
        };
    }
}
