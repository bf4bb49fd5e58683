package dev.kvorum.server.resp.connection;

import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;

/**
 * Turns the result of a command on one key into its RESP reply, such as the value, its length, or OK. If the key has
 * siblings, the newest is used.
 */
@FunctionalInterface
public interface KeyShape {

    /** Whether the condition of a write, such as {@code NX}, held. */
    enum Met {
        YES,
        NO
    }

    /**
     * The reply to a command on one key. It does not refer to the object, whose siblings may be large, because it may
     * have to wait for earlier replies.
     *
     * @param object the key's stored state; for a command that changes the key, the state before the change
     * @param nowMs the time that decides whether values have expired
     * @param met whether the command's condition, such as {@code NX}, held
     */
    Reply of(KvObject object, long nowMs, Met met);

    /**
     * The reply of {@code GET} and similar commands: the key's value, or null if it has none. A value that is not a
     * string, such as a list, gives a {@code WRONGTYPE} error.
     */
    KeyShape VALUE = (object, nowMs, met) -> {
        Sibling newest = object.newest(nowMs);
        if (newest == null) {
            return Reply.NOTHING;
        }
        return isText(newest) ? Reply.bulk(newest.value()) : Reply.error(ErrorLines.WRONG_TYPE);
    };

    /** OK if the value was written, null if the condition did not hold. */
    KeyShape OK_OR_NULL = (object, nowMs, met) -> met == Met.YES ? Reply.OK : Reply.NOTHING;

    /** 1 if the value was written, 0 if the condition did not hold. */
    KeyShape ONE_IF_MET = (object, nowMs, met) -> Reply.number(met == Met.YES ? 1 : 0);

    /** 1 if the value had an expiry, which this write removed; otherwise 0. */
    KeyShape ONE_IF_PERSISTED = (object, nowMs, met) -> {
        Sibling newest = object.newest(nowMs);
        return Reply.number(newest != null && newest.expiresAtMs() != 0 ? 1 : 0);
    };

    /** 1 if the key has a value, or had one before this write; otherwise 0. */
    KeyShape ONE_IF_LIVE = (object, nowMs, met) -> Reply.number(object.newest(nowMs) == null ? 0 : 1);

    /** The length of the value in bytes; 0 if there is none. */
    KeyShape LENGTH = (object, nowMs, met) -> {
        Sibling newest = object.newest(nowMs);
        return Reply.number(newest == null ? 0 : newest.value().length);
    };

    /** The type of the value as Redis names it. */
    KeyShape TYPE = (object, nowMs, met) -> {
        Sibling newest = object.newest(nowMs);
        String type = newest == null ? "none" : typeOf(newest);
        return out -> out.simple(type);
    };

    /** Seconds until the value expires, rounded; -1 if it never does, -2 if there is none. */
    KeyShape TTL_SECONDS = (object, nowMs, met) -> {
        long ms = ttlMs(object, nowMs);
        return Reply.number(ms < 0 ? ms : (ms + 500) / 1_000);
    };

    /** Milliseconds until the value expires; -1 if it never does, -2 if there is none. */
    KeyShape TTL_MS = (object, nowMs, met) -> Reply.number(ttlMs(object, nowMs));

    /** Whether Redis string commands such as {@code GET} can read the value: true only for plain bytes and JSON. */
    static boolean isText(Sibling sibling) {
        return switch (sibling.kind()) {
            case BYTES, JSON -> true;
            case TOMBSTONE, LIST, MAP, COUNTER, SET -> false;
        };
    }

    /** The type of a value as Redis names it. */
    static String typeOf(Sibling sibling) {
        return switch (sibling.kind()) {
            case BYTES, JSON, COUNTER -> "string";
            case LIST -> "list";
            case MAP -> "hash";
            case SET -> "set";
            case TOMBSTONE -> "none";
        };
    }

    private static long ttlMs(KvObject object, long nowMs) {
        Sibling newest = object.newest(nowMs);
        if (newest == null) {
            return -2;
        }
        return newest.expiresAtMs() == 0 ? -1 : newest.expiresAtMs() - nowMs;
    }
}
