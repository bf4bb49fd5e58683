package dev.kvorum.core.redis;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.version.Sibling;
import org.jspecify.annotations.Nullable;

/** Turns the result of a plain operation into a command's answer. If the key has siblings, the newest is used. */
@FunctionalInterface
public interface KeyShape {

    /** OK if the value was written, nil if the condition did not hold. */
    KeyShape OK_IF_MET = (_, _, result) -> result != null ? Answer.OK : Answer.NIL;

    /** 1 if the value was written, 0 if the condition did not hold. */
    KeyShape ONE_IF_MET = (_, _, result) -> result != null ? Answer.ONE : Answer.ZERO;

    /** Milliseconds until the value expires; -1 if it never does, -2 if there is none. */
    KeyShape TTL_MS = (newest, nowMs, _) -> expiry(newest, nowMs, 1);

    /**
     * The answer for one key.
     *
     * @param newest the key's live value. After a write it is the former value, and only given if the write has asked
     *     for it
     * @param nowMs the time that decides whether values have expired
     * @param result null unless the operation has written
     */
    Answer of(@Nullable Sibling newest, long nowMs, @Nullable Result result);

    default Answer of(ClientReply reply) {
        return switch (reply) {
            case ClientReply.Value value -> of(value.object().newest(value.nowHlcMs()), value.nowHlcMs(), null);
            case ClientReply.Written written -> of(written.result().previous(), written.nowHlcMs(), written.result());
            case ClientReply.ConditionFailed unmet ->
                of(unmet.object().newest(unmet.nowHlcMs()), unmet.nowHlcMs(), null);
            case ClientReply.Ran _, ClientReply.Answered _, ClientReply.Failed _, ClientReply.Participated _ ->
                throw new IllegalArgumentException("no answer for a key");
        };
    }

    /** The time from {@code sinceMs} to the value's expiry, rounded to the unit; or -1 or -2 like {@link #TTL_MS}. */
    static Answer expiry(@Nullable Sibling newest, long sinceMs, int unitMs) {
        long atMs = newest == null ? 0 : newest.expiresAtMs();
        return Answer.integer(atMs != 0 ? (atMs - sinceMs + unitMs / 2) / unitMs : newest != null ? -1 : -2);
    }
}
