package dev.kvorum.core.request;

import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction does with a whole database, which it locks in every shard. It travels as a call under a name that
 * no client can send, and needs feature level 23. See {@code docs/internals/whole-database.md}.
 */
public enum WholeCommand {
    /** Hides the values of the database. Messages carry the ordinal. */
    CLEAR,
    /** The same for all databases of the bucket. */
    CLEAR_ALL,
    /** Adds up the counts that the leaders have, and answers nil if one has none. */
    COUNT,
    /** Has the leaders pin their stores, and answers with the binary form of a {@link View}. */
    PIN;

    public static final String NAME = "WHOLE DATABASE";

    /** Null for any other operation. */
    public static @Nullable WholeCommand of(Operation operation) {
        return operation instanceof Operation.Call call
                        && call.keys().isEmpty()
                        && call.words().is(0, NAME)
                ? valueOf(call.words().text(1))
                : null;
    }

    public Operation.Call call() {
        return new Operation.Call(Words.of(NAME, name()), List.of(), !clears(), Grant.ALL);
    }

    /** The key of its request. All nodes choose the same, so that simultaneous commands share a transaction. */
    public Key keyIn(int database) {
        return new Key(database, (name() + " " + database).getBytes(StandardCharsets.US_ASCII));
    }

    public boolean clears() {
        return this == CLEAR || this == CLEAR_ALL;
    }

    /** The number that covers the keys which a request with this key locks. */
    public int bucketOf(Key key) {
        return this == CLEAR_ALL ? Key.inAllDatabases(key.bucket()) : key.bucket();
    }
}
