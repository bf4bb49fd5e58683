package dev.kvorum.core.request;

import dev.kvorum.core.version.Kind;

/** What to do with one key. */
public sealed interface Operation {

    /** Reads all siblings of the key and their version. */
    record Read() implements Operation {}

    /** An operation that changes the key, if its condition holds. */
    sealed interface Write extends Operation {
        Condition condition();
    }

    /**
     * Writes this value in place of those that the client has seen, according to the context that it sent. Without a
     * context, it replaces all values that the home has seen of the key.
     */
    @SuppressWarnings("ArrayRecordComponent") // the array is shared for speed; its identity-based equals() is unused
    record Put(Kind kind, String contentType, byte[] value, Expiry expiry, Condition condition) implements Write {}

    /** Writes a tombstone, which replaces the same values as a {@link Put} would. */
    record Delete(Condition condition) implements Write {}

    /**
     * Writes the newest live value again with another expiry. If that time has passed already, the key is deleted. Does
     * nothing if there is no value, or if {@code rule}, the Redis option NX, XX, GT or LT, forbids replacing the old
     * expiry.
     */
    record Expire(Expiry expiry, Condition condition, ExpiryRule rule) implements Write {

        /** Sets the expiry whatever the old one was. */
        public Expire(Expiry expiry, Condition condition) {
            this(expiry, condition, ExpiryRule.NONE);
        }
    }

    /**
     * An increment or an append: computes a new value from the newest live one, and keeps its expiry. That can fail,
     * for example if the value is not a number or would grow too large ({@link Change}). Then nothing is written, and
     * the answer is {@link ClientReply.ConditionFailed}.
     */
    sealed interface Modify extends Write {

        @Override
        default Condition condition() {
            return Condition.NONE;
        }
    }

    /** Adds to the integer that the value holds in decimal digits; a missing value counts as 0. */
    record Add(long amount) implements Modify {}

    /**
     * Adds bytes to the end of the value.
     *
     * @param tail the caller must not modify it afterwards
     */
    @SuppressWarnings("ArrayRecordComponent") // the array is shared for speed; its identity-based equals() is unused
    record Append(byte[] tail) implements Modify {}
}
