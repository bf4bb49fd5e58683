package dev.kvorum.sim.linear;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a request found in a key, or did to it. A compare-and-set is {@link #is} and {@link #put} if it
 * succeeded or has no answer, and {@link #isNot} if it failed. A null value stands for an absent key.
 */
public record Access(Kind kind, String key, @Nullable String value) {
    /** See the factory of the same name. */
    public enum Kind {
        IS,
        IS_NOT,
        PUT,
        ADD,
        MAY_EXPIRE
    }

    public static Access is(String key, @Nullable String value) {
        return new Access(Kind.IS, key, value);
    }

    public static Access isNot(String key, @Nullable String value) {
        return new Access(Kind.IS_NOT, key, value);
    }

    /** Sets a value without an expiry, or deletes the key. */
    public static Access put(String key, @Nullable String value) {
        return new Access(Kind.PUT, key, value);
    }

    /** Adds to a decimal number that has no expiry. An absent key counts as 0. */
    public static Access add(String key, long delta) {
        return new Access(Kind.ADD, key, Long.toString(delta));
    }

    /** Gives the present value an expiry. It may then vanish at any time, but never comes back. */
    public static Access mayExpire(String key) {
        return new Access(Kind.MAY_EXPIRE, key, null);
    }

    boolean isTest() {
        return kind == Kind.IS || kind == Kind.IS_NOT;
    }

    boolean holdsFor(@Nullable String present) {
        return Objects.equals(value, present) == (kind == Kind.IS);
    }

    @Override
    public String toString() {
        return key + " " + kind + (kind == Kind.MAY_EXPIRE ? "" : " " + Objects.requireNonNullElse(value, "absent"));
    }
}
