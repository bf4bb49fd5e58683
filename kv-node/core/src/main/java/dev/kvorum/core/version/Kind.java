package dev.kvorum.core.version;

import dev.kvorum.core.wire.MalformedException;

/** The data type of a stored value. The codes are stored on disks and sent over the network, so they never change. */
public enum Kind {
    /** The key was deleted; the value is empty. */
    TOMBSTONE(0),
    BYTES(1),
    /** A JSON document, kept as the bytes that the client sent. */
    JSON(2),
    LIST(3),
    MAP(4),
    COUNTER(5),
    SET(6),
    SORTED_SET(7),
    STREAM(8),
    /** A string that is too large for one object. The value links its chunks. */
    CHUNKED(9),
    /** Stands for a large string that the key's leader has kept back ({@link Renewal}). No store holds it. */
    WITHHELD(10);

    private static final Kind[] BY_CODE = values();

    private final int code;

    Kind(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** Whether the value is a string in one piece. */
    public boolean isString() {
        return this == BYTES || this == JSON || this == WITHHELD;
    }

    /** Whether the string commands of Redis, such as {@code GET}, can read a value of this kind. */
    public boolean isAnyString() {
        return isString() || this == CHUNKED;
    }

    /**
     * The kind with this code.
     *
     * @throws MalformedException if no kind has it
     */
    public static Kind of(int code) {
        if (code < 0 || code >= BY_CODE.length) {
            throw new MalformedException("unknown kind of value " + code);
        }
        return BY_CODE[code];
    }
}
