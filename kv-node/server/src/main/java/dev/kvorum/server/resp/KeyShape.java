package dev.kvorum.server.resp;

import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;

/**
 * Turns the result of a command on one key into its RESP reply, such as the value, its length, or OK. If the key has
 * several concurrent values, the newest is used.
 */
@FunctionalInterface
interface KeyShape {

    /** Whether the condition of a write, such as {@code NX}, held. */
    enum Met {
        YES,
        NO
    }

    /**
     * Writes one reply.
     *
     * @param object the object that was read, or the one before the write
     * @param nowMs the time that decides whether values have expired
     */
    void write(KvObject object, long nowMs, Met met, RespWriter out);

    /** The value, or null. */
    KeyShape VALUE = (object, nowMs, met, out) -> {
        Sibling newest = object.newest(nowMs);
        if (newest == null) {
            out.nothing();
        } else if (isText(newest)) {
            out.bulk(newest.value());
        } else {
            out.error(ErrorLines.WRONG_TYPE);
        }
    };

    /** OK if the value was written, null if the condition did not hold. */
    KeyShape OK_OR_NULL = (object, nowMs, met, out) -> {
        if (met == Met.YES) {
            out.ok();
        } else {
            out.nothing();
        }
    };

    /** 1 if the value was written, 0 if the condition did not hold. */
    KeyShape ONE_IF_MET = (object, nowMs, met, out) -> out.number(met == Met.YES ? 1 : 0);

    /** 1 if the value had an expiry, which this write removed; otherwise 0. */
    KeyShape ONE_IF_PERSISTED = (object, nowMs, met, out) -> {
        Sibling newest = object.newest(nowMs);
        out.number(newest != null && newest.expiresAtMs() != 0 ? 1 : 0);
    };

    /** 1 if the key has a value, or had one before this write; otherwise 0. */
    KeyShape ONE_IF_LIVE = (object, nowMs, met, out) -> out.number(object.newest(nowMs) == null ? 0 : 1);

    /** The length of the value in bytes; 0 if there is none. */
    KeyShape LENGTH = (object, nowMs, met, out) -> {
        Sibling newest = object.newest(nowMs);
        out.number(newest == null ? 0 : newest.value().length);
    };

    /** The type of the value as Redis names it. */
    KeyShape TYPE = (object, nowMs, met, out) -> {
        Sibling newest = object.newest(nowMs);
        out.simple(newest == null ? "none" : typeOf(newest));
    };

    /** Seconds until the value expires, rounded; -1 if it never does, -2 if there is none. */
    KeyShape TTL_SECONDS = (object, nowMs, met, out) -> {
        long ms = ttlMs(object, nowMs);
        out.number(ms < 0 ? ms : (ms + 500) / 1_000);
    };

    /** Milliseconds until the value expires; -1 if it never does, -2 if there is none. */
    KeyShape TTL_MS = (object, nowMs, met, out) -> out.number(ttlMs(object, nowMs));

    /** Whether string commands can read the value. */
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
