package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.resp.CommandError;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members of a sorted set from one name to just before another, where null is above all names. Redis defines this
 * only if all scores are equal, but clients rely on what it does otherwise.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record LexRange(byte @Nullable [] from, byte @Nullable [] to) {

    /** Up to this size, Redis goes through a set member by member. */
    private static final int MAX_WALKED = 128;

    static LexRange of(byte[] min, byte[] max) {
        return new LexRange(name(min, '('), name(max, '['));
    }

    /** After {@code markOfNext}, the bound is the next possible name, which has a zero byte more. */
    private static byte @Nullable [] name(byte[] word, char markOfNext) {
        int mark = word.length == 0 ? 0 : word[0];
        if (word.length == 1 && (mark == '-' || mark == '+')) {
            return mark == '-' ? new byte[0] : null;
        }
        if (mark != '(' && mark != '[') {
            throw new CommandError("ERR min or max not valid string range item");
        }
        return Arrays.copyOfRange(word, 1, word.length + (mark == markOfNext ? 1 : 0));
    }

    Ranks in(Scores set, End end) {
        if (set.size() == 0 || (from != null && from.length == 0 && to == null)) {
            return set.ranks();
        }
        Scored first = set.at(0);
        Scored last = set.at(set.size() - 1);
        if (isBelow(last, from) || !isBelow(first, to)) {
            return new Ranks(0, 0);
        }
        if (first.score() == last.score()) {
            return new Ranks(rank(set, first.score(), from), rank(set, first.score(), to));
        }
        return set.size() <= MAX_WALKED ? walk(set.all(), end) : new Ranks(bisect(set, from), bisect(set, to));
    }

    private static long rank(Scores set, double score, byte @Nullable [] name) {
        return name == null ? set.size() : name.length == 0 ? 0 : set.rank(score, name);
    }

    /** From the first member that is within the nearer bound, until one is beyond the other. */
    private Ranks walk(List<Scored> all, End end) {
        List<Scored> members = end == End.FIRST ? all : all.reversed();
        long skipped = members.stream()
                .takeWhile(member -> end == End.FIRST ? isBelow(member, from) : !isBelow(member, to))
                .count();
        long taken = members.stream()
                .skip(skipped)
                .takeWhile(member -> end == End.FIRST ? isBelow(member, to) : !isBelow(member, from))
                .count();
        return new Ranks(0, all.size()).skip(end, skipped).take(end, taken);
    }

    /** Like Redis's search in a skip list, this finds the bound if the names rise with the scores. */
    private static long bisect(Scores set, byte @Nullable [] name) {
        long low = 0;
        for (long high = set.size(); low < high; ) {
            long middle = (low + high) >>> 1;
            if (isBelow(set.at(middle), name)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static boolean isBelow(Scored scored, byte @Nullable [] name) {
        return name == null || Arrays.compareUnsigned(scored.member(), name) < 0;
    }
}
