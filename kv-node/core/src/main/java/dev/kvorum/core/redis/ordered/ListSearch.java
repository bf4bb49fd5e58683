package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The commands that look for an element in a list. Each stops reading when it has found enough. */
final class ListSearch {

    private ListSearch() {}

    static Answer linsert(Keyspace keyspace, Words words) {
        End side = End.of(words, 2, "BEFORE", "AFTER");
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        List<Long> found = find(list, words.get(3), End.FIRST, 1, list.size());
        if (found.isEmpty()) {
            return Answer.integer(list.size() == 0 ? 0 : -1);
        }
        list.insertAt(found.getFirst() + (side == End.FIRST ? 0 : 1), words.get(4));
        keyspace.notify('l', "linsert", words.get(1));
        return Answer.integer(list.size());
    }

    static Answer lrem(Keyspace keyspace, Words words) {
        long count = negatable(words, 2);
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        End end = count < 0 ? End.LAST : End.FIRST;
        List<Long> found = find(list, words.get(3), end, orAll(Math.abs(count), list), list.size());
        end.order(found).reversed().forEach(rank -> list.removeRange(rank, rank + 1));
        if (!found.isEmpty()) {
            Events.removed(keyspace, 'l', "lrem", words.get(1), list.size());
        }
        return Answer.integer(found.size());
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
        long wanted = skipped + (count < 0 ? 1 : orAll(count, list));
        List<Long> found = find(list, words.get(2), match < 0 ? End.LAST : End.FIRST, wanted, orAll(length, list));
        List<Answer> shown = found.stream().skip(skipped).map(Answer::integer).toList();
        if (count >= 0) {
            return Answer.array(shown);
        }
        return shown.isEmpty() ? Answer.NIL : shown.getFirst();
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

    /** The ranks of up to {@code wanted} matches among the {@code length} elements at one end, the nearest first. */
    private static List<Long> find(Tree list, byte[] element, End end, long wanted, long length) {
        Ranks searched = new Ranks(0, list.size()).take(end, length);
        List<Long> found = new ArrayList<>();
        long seen = 0;
        while (seen < searched.size() && found.size() < wanted) {
            for (Tree.Entry entry : end.order(searched.batchAfter(end, seen).in(list))) {
                if (found.size() < wanted && Arrays.equals(entry.value(), element)) {
                    found.add(end == End.FIRST ? seen : list.size() - 1 - seen);
                }
                seen++;
            }
        }
        return found;
    }
}
