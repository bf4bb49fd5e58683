package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Result;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Turns the result of a command on one key into its RESP reply, such as the value, its length, or OK. If the key has
 * siblings, the newest is used.
 */
public interface KeyShape extends Shape {

    /**
     * The reply to a command on one key. It does not refer to the object, whose siblings may be large, because it may
     * have to wait for earlier replies.
     *
     * @param newest the key's live value. After a write it is the former value, and only given to {@link #VALUE}
     * @param nowMs the time that decides whether values have expired
     * @param result null unless the command has written
     */
    Reply of(@Nullable Sibling newest, long nowMs, @Nullable Result result);

    @Override
    default Reply of(ClientReply answer) {
        return switch (answer) {
            case ClientReply.Value value -> of(value.object().newest(value.nowHlcMs()), value.nowHlcMs(), null);
            case ClientReply.Written written -> of(written.result().previous(), written.nowHlcMs(), written.result());
            case ClientReply.ConditionFailed unmet ->
                of(unmet.object().newest(unmet.nowHlcMs()), unmet.nowHlcMs(), null);
            case ClientReply.Ran _, ClientReply.Answered _, ClientReply.Failed _ ->
                throw new IllegalArgumentException("no answer for a key");
        };
    }

    @Override
    default boolean showsValue() {
        return this.equals(VALUE);
    }

    @Override
    default boolean showsVersion() {
        return false;
    }

    /**
     * The reply of {@code GET} and similar commands: the key's value, or null if it has none. A value that is not a
     * string, such as a list, gives a {@code WRONGTYPE} error.
     */
    KeyShape VALUE = (newest, nowMs, result) -> {
        if (newest == null) {
            return Reply.NOTHING;
        }
        return isText(newest) ? Reply.bulk(newest.value()) : Reply.error(ErrorLines.WRONG_TYPE);
    };

    /** OK if the value was written, null if the condition did not hold. */
    KeyShape OK_OR_NULL = (newest, nowMs, result) -> result != null ? Reply.OK : Reply.NOTHING;

    /** 1 if the value was written, 0 if the condition did not hold. */
    KeyShape ONE_IF_MET = (newest, nowMs, result) -> Reply.number(result != null ? 1 : 0);

    /** 1 if the value had an expiry, which this write removed; otherwise 0. */
    KeyShape ONE_IF_PERSISTED = (newest, nowMs, result) -> Reply.number(result != null && result.number() != 0 ? 1 : 0);

    /** The length of the value in bytes; 0 if there is none. */
    KeyShape LENGTH = (newest, nowMs, result) -> newest == null || isText(newest)
            ? Reply.number(newest == null ? 0 : newest.value().length)
            : Reply.error(ErrorLines.WRONG_TYPE);

    /** The type of the value as Redis names it. */
    KeyShape TYPE = (newest, nowMs, result) -> {
        String type = newest == null ? "none" : typeOf(newest);
        return out -> out.simple(type);
    };

    /** Seconds until the value expires, rounded; -1 if it never does, -2 if there is none. */
    KeyShape TTL_SECONDS = (newest, nowMs, result) -> {
        long ms = ttlMs(newest, nowMs);
        return Reply.number(ms < 0 ? ms : (ms + 500) / 1_000);
    };

    /** Milliseconds until the value expires; -1 if it never does, -2 if there is none. */
    KeyShape TTL_MS = (newest, nowMs, result) -> Reply.number(ttlMs(newest, nowMs));

    /** Whether Redis string commands such as {@code GET} can read the value: true only for plain bytes and JSON. */
    static boolean isText(Sibling sibling) {
        return switch (sibling.kind()) {
            case BYTES, JSON -> true;
            case TOMBSTONE, LIST, MAP, COUNTER, SET, SORTED_SET, STREAM -> false;
        };
    }

    /** The type of a value as Redis names it. */
    static String typeOf(Sibling sibling) {
        return switch (sibling.kind()) {
            case BYTES, JSON, COUNTER -> "string";
            case LIST -> "list";
            case MAP -> "hash";
            case SET -> "set";
            case SORTED_SET -> "zset";
            case STREAM -> "stream";
            case TOMBSTONE -> "none";
        };
    }

    private static long ttlMs(@Nullable Sibling newest, long nowMs) {
        if (newest == null) {
            return -2;
        }
        return newest.expiresAtMs() == 0 ? -1 : newest.expiresAtMs() - nowMs;
    }
}
