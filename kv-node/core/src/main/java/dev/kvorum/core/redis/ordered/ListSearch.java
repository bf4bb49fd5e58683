package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.function.LongConsumer;

/** The commands that look for an element in a list. Each stops reading when it has found enough. */
final class ListSearch {

    /** Passes over some matches and then wants some, among the {@code length} elements at one end. */
    private record Search(long skipped, long wanted, long length) {}

    private ListSearch() {}

    static Answer linsert(Keyspace keyspace, Words words) {
        End side = End.of(words, 2, "BEFORE", "AFTER");
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        var found = new LongSummaryStatistics();
        find(list, words.get(3), End.FIRST, new Search(0, 1, list.size()), found);
        if (found.getCount() == 0) {
            return Answer.integer(list.size() == 0 ? 0 : -1);
        }
        list.insertAt(found.getMin() + (side == End.FIRST ? 0 : 1), words.get(4));
        keyspace.notify('l', "linsert", words.get(1));
        return Answer.integer(list.size());
    }

    static Answer lrem(Keyspace keyspace, Words words) {
        long count = negatable(words, 2);
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        End end = count < 0 ? End.LAST : End.FIRST;
        var found = new LongSummaryStatistics();
        find(list, words.get(3), end, new Search(0, orAll(Math.abs(count), list), list.size()), found);
        if (found.getCount() > 0) {
            list.removeIf(found.getMin(), found.getMax() + 1, entry -> Arrays.equals(entry.value(), words.get(3)));
            Events.removed(keyspace, 'l', "lrem", words.get(1), list.size());
        }
        return Answer.integer(found.getCount());
    }

    static Answer lpos(Keyspace keyspace, Words words) {
        long match = 1;
        long count = -1;
        long length = 0;
        for (int at = 3; at < words.size(); at += 2) {
            switch (words.option(at)) {
                case "RANK" -> match = firstMatch(words, at + 1);
                case "COUNT" -> count = words.integer(at + 1, 0, Long.MAX_VALUE, "ERR COUNT can't be negative");
                case "MAXLEN" -> length = words.integer(at + 1, 0, Long.MAX_VALUE, "ERR MAXLEN can't be negative");
                default -> throw CommandError.syntax();
            }
        }
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        long skipped = Math.min(Math.abs(match) - 1, list.size());
        var search = new Search(skipped, count < 0 ? 1 : orAll(count, list), orAll(length, list));
        End end = match < 0 ? End.LAST : End.FIRST;
        if (count >= 0) {
            AnswerList ranks = keyspace.answers();
            find(list, words.get(2), end, search, rank -> ranks.add(Answer.integer(rank)));
            return ranks.array();
        }
        var found = new LongSummaryStatistics();
        find(list, words.get(2), end, search, found);
        return found.getCount() == 0 ? Answer.NIL : Answer.integer(found.getMin());
    }

    private static long firstMatch(Words words, int at) {
        long match = negatable(words, at);
        if (match == 0) {
            throw new CommandError("ERR RANK can't be zero: use 1 to start from the first match, 2 from the second"
                    + " ... or use negative to start from the end of the list");
        }
        return match;
    }

    private static long negatable(Words words, int at) {
        long value = words.integer(at);
        if (value == Long.MIN_VALUE) {
            throw new CommandError(
                    "ERR value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return value;
    }

    private static long orAll(long count, Tree list) {
        return count == 0 ? list.size() : Math.min(count, list.size());
    }

    /** Gives the sink the ranks of the matches, the nearest first. */
    private static void find(Tree list, byte[] element, End end, Search search, LongConsumer sink) {
        Ranks searched = new Ranks(0, list.size()).take(end, search.length);
        long last = search.skipped + search.wanted;
        long matches = 0;
        long seen = 0;
        while (seen < searched.size() && matches < last) {
            for (Tree.Entry entry : searched.batchAfter(list, end, seen)) {
                if (matches < last && Arrays.equals(entry.value(), element) && matches++ >= search.skipped) {
                    sink.accept(end == End.FIRST ? seen : list.size() - 1 - seen);
                }
                seen++;
            }
        }
    }
}
