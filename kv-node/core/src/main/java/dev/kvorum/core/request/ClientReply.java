package dev.kvorum.core.request;

import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Version;
import org.jspecify.annotations.Nullable;

/** The answer to a {@link ClientRequest}. */
public sealed interface ClientReply {

    /**
     * The answer to a read: the merged object of R replicas. If it has no live sibling, the client is told that the key
     * is absent.
     */
    record Value(KvObject object, long nowHlcMs, Achieved achieved) implements ClientReply {}

    /**
     * The answer to a write that W replicas hold.
     *
     * @param context what the client sends with its next write, to say which values that write replaces
     * @param contextHlc the timestamp to hand back with that context
     * @param digest the ETag of the state that the write left at the home
     * @param previous the object before this write, as the home had it
     * @param nowHlcMs the time, in milliseconds since 1970, at which values in {@code previous} count as live or
     *     expired
     */
    record Written(Version context, long contextHlc, long digest, KvObject previous, long nowHlcMs, Achieved achieved)
            implements ClientReply {
        public Written with(Achieved reached) {
            return new Written(context, contextHlc, digest, previous, nowHlcMs, reached);
        }
    }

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
     */
    record Failed(ErrorCode code, Outcome outcome, String detail, int retryAfterMs) implements ClientReply {

        /** A failure after which the client can be sure that nothing was written. */
        public static Failed notApplied(ErrorCode code, String detail) {
            return new Failed(code, Outcome.NOT_APPLIED, detail, retryAfterMs(code));
        }

        /** A failure after which the write may or may not have been applied. */
        public static Failed unknown(ErrorCode code, String detail) {
            return new Failed(code, Outcome.UNKNOWN, detail, retryAfterMs(code));
        }

        private static int retryAfterMs(ErrorCode code) {
            return switch (code) {
                case QUORUM_UNAVAILABLE, SESSION_BEHIND, OVERLOADED, STARTING -> 200;
                case STORAGE_FULL, FENCED, POSSIBLE_LOSS -> 1_000;
                case BAD_REQUEST, KEY_TOO_LARGE, VALUE_TOO_LARGE, BUCKET_UNKNOWN, SIBLING_LIMIT, WRONG_KIND, TIMEOUT ->
                    0;
            };
        }
    }

    /** The failure, or null when the request succeeded. */
    default @Nullable Failed failure() {
        return this instanceof Failed failed ? failed : null;
    }
}
