package dev.kvorum.core.redis.ordered;

import static dev.kvorum.core.redis.Spec.Group.LIST;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.util.List;

/** The commands for lists. An element is the value of an entry without a name. */
public final class ListCommands {

    private static final List<Spec> SPECS = List.of(
            LIST.write("LPUSH", -3, "Adds elements at the head.", pushing(End.FIRST)),
            LIST.write("RPUSH", -3, "Adds elements at the tail.", pushing(End.LAST)),
            LIST.write("LPUSHX", -3, "Adds elements at the head of a list that exists.", extending(End.FIRST)),
            LIST.write("RPUSHX", -3, "Adds elements at the tail of a list that exists.", extending(End.LAST)),
            LIST.both("LPOP", -2, "Takes elements from the head.", popping(End.FIRST)),
            LIST.both("RPOP", -2, "Takes elements from the tail.", popping(End.LAST)),
            LIST.both("LMPOP", -4, "Takes elements from the first list that has any.", poppingMany(1))
                    .on(KeyPlaces.NONE.andCountedAt(1)),
            LIST.both("LMOVE", 5, "Moves an element to another list.", ListCommands::lmove)
                    .on(KeyPlaces.TWO),
            LIST.both("RPOPLPUSH", 3, "Moves the tail to the head of another list.", ListCommands::rpoplpush)
                    .on(KeyPlaces.TWO),
            PopWait.KEYS.declare(LIST, "BLPOP", -3, "Like LPOP, but waits.", poppingAny(End.FIRST)),
            PopWait.KEYS.declare(LIST, "BRPOP", -3, "Like RPOP, but waits.", poppingAny(End.LAST)),
            PopWait.COUNTED.declare(LIST, "BLMPOP", -5, "Like LMPOP, but waits.", poppingMany(2)),
            PopWait.MOVE.declare(LIST, "BLMOVE", 6, "Like LMOVE, but waits.", ListCommands::lmove),
            PopWait.MOVE.declare(LIST, "BRPOPLPUSH", 4, "Like RPOPLPUSH, but waits.", ListCommands::rpoplpush),
            LIST.read("LLEN", 2, "Counts the elements.", ListCommands::llen),
            LIST.read("LINDEX", 3, "Reads the element at an index.", ListCommands::lindex),
            LIST.read("LRANGE", 4, "Lists the elements between two indexes.", ListCommands::lrange),
            LIST.read("LPOS", -3, "Finds the indexes of an element.", ListSearch::lpos),
            LIST.write("LSET", 4, "Replaces the element at an index.", ListCommands::lset),
            LIST.write("LINSERT", 5, "Adds an element beside another.", ListSearch::linsert),
            LIST.write("LREM", 4, "Removes elements by their value.", ListSearch::lrem),
            LIST.write("LTRIM", 4, "Keeps only the elements between two indexes.", ListCommands::ltrim));

    private ListCommands() {}

    public static List<Spec> specs() {
        return SPECS;
    }

    private static Spec.Body pushing(End end) {
        return (keyspace, words) -> push(keyspace, words.get(1), end, words.from(2));
    }

    private static Spec.Body extending(End end) {
        return (keyspace, words) -> keyspace.exists(words.get(1)) ? pushing(end).run(keyspace, words) : Answer.ZERO;
    }

    private static Answer push(Keyspace keyspace, byte[] key, End end, List<byte[]> elements) {
        Tree list = keyspace.tree(key, Kind.LIST);
        elements.forEach(element -> list.insertAt(end == End.FIRST ? 0 : list.size(), element));
        keyspace.notify('l', end == End.FIRST ? "lpush" : "rpush", key);
        return Answer.integer(list.size());
    }

    private static Spec.Body popping(End end) {
        return (keyspace, words) -> {
            if (words.size() > 3) {
                throw CommandError.arity(words.name());
            }
            boolean isCounted = words.size() == 3;
            long count = isCounted ? words.count(2) : 1;
            if (!keyspace.exists(words.get(1))) {
                return isCounted ? Answer.NIL_ARRAY : Answer.NIL;
            }
            return isCounted ? pop(keyspace, words.get(1), end, count) : pop(keyspace, words.get(1), end);
        };
    }

    private static Spec.Body poppingAny(End end) {
        return (keyspace, words) -> MultiPop.first(
                keyspace,
                PopWait.KEYS.keys(words),
                Kind.LIST,
                key -> Answer.array(Answer.bulk(key), pop(keyspace, key, end)));
    }

    private static Spec.Body poppingMany(int countAt) {
        return (keyspace, words) -> {
            MultiPop asked = MultiPop.of(words, countAt);
            return MultiPop.first(
                    keyspace,
                    asked.keys(),
                    Kind.LIST,
                    key -> Answer.array(Answer.bulk(key), pop(keyspace, key, asked.end(), asked.count())));
        };
    }

    /** The list must have an element. */
    private static Answer pop(Keyspace keyspace, byte[] key, End end) {
        Tree list = keyspace.tree(key, Kind.LIST);
        byte[] element = take(list, end);
        Events.removed(keyspace, 'l', popEvent(end), key, list.size());
        return Answer.bulk(element);
    }

    private static Answer pop(Keyspace keyspace, byte[] key, End end, long count) {
        Tree list = keyspace.tree(key, Kind.LIST);
        Ranks ranks = new Ranks(0, list.size()).take(end, count);
        Answer popped = shown(keyspace, list, ranks, end);
        ranks.removeFrom(list);
        if (ranks.size() > 0) {
            Events.removed(keyspace, 'l', popEvent(end), key, list.size());
        }
        return popped;
    }

    private static byte[] take(Tree list, End end) {
        Ranks ranks = new Ranks(0, list.size()).take(end, 1);
        byte[] element = ranks.in(list).getFirst().value();
        ranks.removeFrom(list);
        return element;
    }

    private static String popEvent(End end) {
        return end == End.FIRST ? "lpop" : "rpop";
    }

    private static Answer lmove(Keyspace keyspace, Words words) {
        return move(keyspace, words, End.of(words, 3, "LEFT", "RIGHT"), End.of(words, 4, "LEFT", "RIGHT"));
    }

    private static Answer rpoplpush(Keyspace keyspace, Words words) {
        return move(keyspace, words, End.LAST, End.FIRST);
    }

    private static Answer move(Keyspace keyspace, Words words, End from, End to) {
        Tree source = keyspace.tree(words.get(1), Kind.LIST);
        if (source.size() == 0) {
            return Answer.NIL;
        }
        Tree target = keyspace.tree(words.get(2), Kind.LIST);
        byte[] element = take(source, from);
        target.insertAt(to == End.FIRST ? 0 : target.size(), element);
        keyspace.notify('l', to == End.FIRST ? "lpush" : "rpush", words.get(2));
        Events.removed(keyspace, 'l', popEvent(from), words.get(1), source.size());
        return Answer.bulk(element);
    }

    private static Answer llen(Keyspace keyspace, Words words) {
        return Answer.integer(keyspace.tree(words.get(1), Kind.LIST).size());
    }

    private static Answer lindex(Keyspace keyspace, Words words) {
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        long index = list.size() == 0 ? 0 : words.integer(2);
        List<Tree.Entry> found = Ranks.between(index, index, list.size()).in(list);
        return Answer.bulk(found.isEmpty() ? null : found.getFirst().value());
    }

    private static Answer lrange(Keyspace keyspace, Words words) {
        long start = words.integer(2);
        long stop = words.integer(3);
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        return shown(keyspace, list, Ranks.between(start, stop, list.size()), End.FIRST);
    }

    private static Answer lset(Keyspace keyspace, Words words) {
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        if (list.size() == 0) {
            throw CommandError.noSuchKey();
        }
        long index = words.integer(2);
        Ranks place = Ranks.between(index, index, list.size());
        if (place.size() == 0) {
            throw new CommandError("ERR index out of range");
        }
        list.setAt(place.from(), words.get(3));
        keyspace.notify('l', "lset", words.get(1));
        return Answer.OK;
    }

    private static Answer ltrim(Keyspace keyspace, Words words) {
        long start = words.integer(2);
        long stop = words.integer(3);
        Tree list = keyspace.tree(words.get(1), Kind.LIST);
        if (list.size() == 0) {
            return Answer.OK;
        }
        Ranks kept = Ranks.between(start, stop, list.size());
        if (kept.size() == 0) {
            keyspace.delete(words.get(1));
        } else {
            new Ranks(kept.to(), list.size()).removeFrom(list);
            new Ranks(0, kept.from()).removeFrom(list);
        }
        Events.removed(keyspace, 'l', "ltrim", words.get(1), kept.size());
        return Answer.OK;
    }

    private static Answer shown(Keyspace keyspace, Tree list, Ranks ranks, End end) {
        AnswerList all = keyspace.answers();
        ranks.each(list, end, entry -> all.add(Answer.bulk(entry.value())));
        return all.array();
    }
}
