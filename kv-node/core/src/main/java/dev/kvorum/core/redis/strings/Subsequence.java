package dev.kvorum.core.redis.strings;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;

/** The command {@code LCS}, by the usual table of the lengths for all pairs of prefixes. */
final class Subsequence {

    private static final int STEPS_OF_CELL = 4;

    private final byte[] one;
    private final byte[] other;
    private final List<Answer> matches = new ArrayList<>();
    private boolean onlyLength;
    private boolean showsMatches;
    private boolean showsLengths;
    private long leastMatch = 1;

    private Subsequence(byte[] one, byte[] other) {
        this.one = one;
        this.other = other;
    }

    static Answer lcs(Keyspace keyspace, Words words) {
        Subsequence search = new Subsequence(string(keyspace, words.get(1)), string(keyspace, words.get(2)));
        search.readOptions(words);
        keyspace.spend(STEPS_OF_CELL * (search.one.length + 1L) * (search.other.length + 1L));
        byte[] common = search.walkBack(search.lengths());
        Answer length = Answer.integer(common.length);
        if (search.showsMatches) {
            return new Answer.Pairs(
                    List.of(Answer.bulk("matches"), Answer.array(search.matches), Answer.bulk("len"), length));
        }
        return search.onlyLength ? length : Answer.bulk(common);
    }

    private static byte[] string(Keyspace keyspace, byte[] key) {
        if (keyspace.exists(key) && !keyspace.kind(key).isAnyString()) {
            throw new CommandError("ERR The specified keys must contain string values");
        }
        return StringCommands.orEmpty(keyspace, key);
    }

    private void readOptions(Words words) {
        for (int at = 3; at < words.size(); at++) {
            switch (words.option(at)) {
                case "LEN" -> onlyLength = true;
                case "IDX" -> showsMatches = true;
                case "WITHMATCHLEN" -> showsLengths = true;
                case "MINMATCHLEN" -> leastMatch = Math.max(1, words.integer(++at));
                default -> throw CommandError.syntax();
            }
        }
        if (onlyLength && showsMatches) {
            throw new CommandError("ERR If you want both the length and indexes, please just use IDX.");
        }
    }

    /** The work budget keeps the shorter string, and so every length, within a {@code short}. */
    private short[][] lengths() {
        short[][] lengths = new short[one.length + 1][other.length + 1];
        for (int i = 0; i < one.length; i++) {
            short[] above = lengths[i];
            short[] row = lengths[i + 1];
            for (int j = 0; j < other.length; j++) {
                row[j + 1] = (short) (one[i] == other[j] ? above[j] + 1 : Math.max(above[j + 1], row[j]));
            }
        }
        return lengths;
    }

    private byte[] walkBack(short[][] lengths) {
        int i = one.length;
        int j = other.length;
        byte[] common = new byte[lengths[i][j]];
        while (i > 0 && j > 0) {
            int run = 0;
            for (; i > 0 && j > 0 && one[i - 1] == other[j - 1]; i--, j--, run++) {
                common[lengths[i][j] - 1] = one[i - 1];
            }
            if (run > 0) {
                noteMatch(i, j, run);
            } else if (lengths[i - 1][j] > lengths[i][j - 1]) {
                i--;
            } else {
                j--;
            }
        }
        return common;
    }

    private void noteMatch(int inOne, int inOther, int length) {
        if (length >= leastMatch) {
            List<Answer> match = List.of(ends(inOne, length), ends(inOther, length), Answer.integer(length));
            matches.add(Answer.array(showsLengths ? match : match.subList(0, 2)));
        }
    }

    private static Answer ends(long first, int length) {
        return Answer.array(Answer.integer(first), Answer.integer(first + length - 1));
    }
}
