package dev.kvorum.core.redis.strings;

import dev.kvorum.core.redis.KeyShape;
import dev.kvorum.core.redis.tree.ChunkedString;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import org.jspecify.annotations.Nullable;

/** A key's string as a client gets it, whether it is stored in one piece or in chunks. */
public final class StoredString {

    /** The key's string, or nil if it has no value. */
    public static final KeyShape VALUE =
            (newest, _, result) -> newest == null || newest.kind().isAnyString()
                    ? answer(newest, result == null && newest != null ? newest.hlc() : Long.MAX_VALUE)
                    : CommandError.wrongType().answer();

    private StoredString() {}

    /** Nil unless the value is a string. The caller must place a streamed answer in the key's slot. */
    public static Answer answer(@Nullable Sibling value) {
        return answer(value, value == null ? 0 : value.hlc());
    }

    /** A write's previous value comes from the leader, and may have a revision that was not the final one. */
    private static Answer answer(@Nullable Sibling value, long revision) {
        if (value != null && value.kind() == Kind.CHUNKED) {
            ChunkedString string = ChunkedString.open(value.value());
            // A change across slots has no revision yet.
            return string.streamed(0, string.length(), revision == 0 ? Long.MAX_VALUE : revision);
        }
        return Answer.bulk(value != null && value.kind().isString() ? value.value() : null);
    }

    /** An answer about this key, with the place of its chunks if it has any. */
    public static Answer at(Key key, Answer answer) {
        return answer instanceof Answer.Streamed streamed
                ? streamed.in(key.hidden(new byte[0]).bucket())
                : answer;
    }

    public static int length(Sibling string) {
        return string.kind() == Kind.CHUNKED
                ? ChunkedString.open(string.value()).length()
                : string.value().length;
    }
}
