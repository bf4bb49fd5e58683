package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.util.List;
import java.util.function.Function;

/** The arguments of {@code LMPOP} and {@code ZMPOP}. */
record MultiPop(List<byte[]> keys, End end, long count) {

    /** Reads the words from the number of keys on. */
    static MultiPop of(Words words, int at) {
        long keys = words.integer(at, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        int endAt = at + 1 + (int) Math.min(keys, words.size());
        End end = words.name().endsWith("LMPOP")
                ? End.of(words, endAt, "LEFT", "RIGHT")
                : End.of(words, endAt, "MIN", "MAX");
        boolean isCounted = words.is(endAt + 1, "COUNT");
        long count = isCounted ? words.integer(endAt + 2, 1, Long.MAX_VALUE, "ERR count should be greater than 0") : 1;
        if (words.size() > endAt + (isCounted ? 3 : 1)) {
            throw CommandError.syntax();
        }
        return new MultiPop(words.all().subList(at + 1, endAt), end, count);
    }

    /** Pops from the first key that has elements. */
    static Answer first(Keyspace keyspace, List<byte[]> keys, Kind kind, Function<byte[], Answer> pop) {
        for (byte[] key : keys) {
            if (keyspace.tree(key, kind).size() > 0) {
                return pop.apply(key);
            }
        }
        return Answer.NIL_ARRAY;
    }
}
