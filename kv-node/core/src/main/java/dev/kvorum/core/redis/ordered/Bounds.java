package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The three ways to name a part of a sorted set. */
enum Bounds {
    RANK,
    SCORE,
    LEX;

    /**
     * Reads two bounds, of which the first is nearer to {@code end}. They are applied only later, because Redis
     * reports a wrong bound before a wrong type.
     */
    Function<Scores, Ranks> read(Words words, int at, End end) {
        if (this == RANK) {
            long start = words.integer(at);
            long stop = words.integer(at + 1);
            return set -> {
                Ranks counted = Ranks.between(start, stop, set.size());
                return set.ranks().skip(end, counted.from()).take(end, counted.size());
            };
        }
        ToLongFunction<Scores> from = cut(words.get(end == End.FIRST ? at : at + 1), End.FIRST);
        ToLongFunction<Scores> to = cut(words.get(end == End.FIRST ? at + 1 : at), End.LAST);
        return set -> set.size() == 0 ? set.ranks() : new Ranks(from.applyAsLong(set), to.applyAsLong(set));
    }

    /** Counts the members that lie before the place which a lower or upper bound marks. */
    private ToLongFunction<Scores> cut(byte[] word, End side) {
        int mark = word.length == 0 ? 0 : word[0];
        boolean isAfterEquals = (mark == '(') == (side == End.FIRST);
        if (this == SCORE) {
            byte[] number = Arrays.copyOfRange(word, mark == '(' ? 1 : 0, word.length);
            double score = number.length == 0 ? 0 : Numbers.real(number, "ERR min or max is not a float");
            return set -> isAfterEquals ? set.countUpTo(score) : set.countBelow(score);
        }
        if (word.length == 1 && (mark == '-' || mark == '+')) {
            return set -> mark == '-' ? 0 : set.size();
        }
        if (mark != '(' && mark != '[') {
            throw new CommandError("ERR min or max not valid string range item");
        }
        // A zero byte more makes the next possible member. Redis defines these ranges only if all scores are equal.
        byte[] member = Arrays.copyOfRange(word, 1, word.length + (isAfterEquals ? 1 : 0));
        return set -> set.rank(set.range(new Ranks(0, 1)).getFirst().score(), member);
    }
}
