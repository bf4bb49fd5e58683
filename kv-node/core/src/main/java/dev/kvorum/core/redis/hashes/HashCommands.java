package dev.kvorum.core.redis.hashes;

import static dev.kvorum.core.redis.Spec.Group.HASH;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.Elements;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Samples;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.strings.Sums;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The commands for hashes. An entry of the tree is a field with its value. */
public final class HashCommands {

    private HashCommands() {}

    public static List<Spec> specs() {
        return List.of(
                HASH.write("HSET", -4, "Writes fields.", HashCommands::hset),
                HASH.write("HMSET", -4, "Writes fields.", HashCommands::hset),
                HASH.write("HSETNX", 4, "Writes a field that does not exist.", HashCommands::hsetnx),
                HASH.write("HDEL", -3, "Deletes fields.", SetCommands.removing(Kind.MAP, 'h', "hdel")),
                HASH.both("HINCRBY", 4, "Adds to the number in a field.", HashCommands::hincrby),
                HASH.both("HINCRBYFLOAT", 4, "Adds to the decimal number in a field.", HashCommands::hincrbyfloat),
                HASH.read("HGET", 3, "Reads a field.", (keyspace, words) -> Answer.bulk(field(keyspace, words))),
                HASH.read("HMGET", -3, "Reads several fields.", HashCommands::hmget),
                HASH.read("HEXISTS", 3, "Tells whether a field exists.", HashCommands::hexists),
                HASH.read("HSTRLEN", 3, "Shows the length of a field's value.", HashCommands::hstrlen),
                HASH.read("HLEN", 2, "Counts the fields.", HashCommands::hlen),
                HASH.read("HGETALL", 2, "Reads all fields and their values.", HashCommands::hgetall),
                HASH.read("HKEYS", 2, "Lists the fields.", listing(Tree.Entry::name)),
                HASH.read("HVALS", 2, "Lists the values.", listing(Tree.Entry::value)),
                HASH.read("HRANDFIELD", -2, "Draws random fields.", HashCommands::hrandfield),
                HASH.read("HSCAN", -3, "Iterates over the fields.", SetCommands.scanning(Kind.MAP)));
    }

    private static Tree hash(Keyspace keyspace, Words words) {
        return keyspace.tree(words.get(1), Kind.MAP);
    }

    private static byte @Nullable [] field(Keyspace keyspace, Words words) {
        return hash(keyspace, words).get(Elements.name(words.get(2)));
    }

    private static void putField(Keyspace keyspace, Words words, byte[] value, String event) {
        hash(keyspace, words).put(Elements.name(words.get(2)), value);
        keyspace.notify('h', event, words.get(1));
    }

    private static Answer hset(Keyspace keyspace, Words words) {
        if (words.size() % 2 != 0) {
            throw CommandError.arity(words.name());
        }
        Tree hash = hash(keyspace, words);
        Elements.load(
                hash,
                IntStream.range(1, words.size() / 2)
                        .mapToObj(pair -> words.get(2 * pair))
                        .toList());
        long before = hash.size();
        for (int at = 2; at < words.size(); at += 2) {
            hash.put(Elements.name(words.get(at)), words.get(at + 1));
        }
        keyspace.notify('h', "hset", words.get(1));
        return words.is(0, "HMSET") ? Answer.OK : Answer.integer(hash.size() - before);
    }

    private static Answer hsetnx(Keyspace keyspace, Words words) {
        return field(keyspace, words) == null ? hset(keyspace, words) : Answer.ZERO;
    }

    private static Answer hincrby(Keyspace keyspace, Words words) {
        long amount = words.integer(3);
        byte[] old = field(keyspace, words);
        long sum = Numbers.sum(old == null ? 0 : Numbers.integer(old, "ERR hash value is not an integer"), amount);
        putField(keyspace, words, Numbers.bytes(sum), "hincrby");
        return Answer.integer(sum);
    }

    private static Answer hincrbyfloat(Keyspace keyspace, Words words) {
        if (Double.isInfinite(words.real(3))) {
            throw new CommandError("ERR value is NaN or Infinity");
        }
        byte[] sum = Sums.ofDecimals(keyspace, field(keyspace, words), words.get(3), "ERR hash value is not a float");
        putField(keyspace, words, sum, "hincrbyfloat");
        return Answer.bulk(sum);
    }

    private static Answer hmget(Keyspace keyspace, Words words) {
        Tree hash = hash(keyspace, words);
        Elements.load(hash, words.from(2));
        return Answer.array(words.from(2).stream()
                .map(field -> Answer.bulk(hash.get(Elements.name(field))))
                .toList());
    }

    private static Answer hexists(Keyspace keyspace, Words words) {
        return field(keyspace, words) == null ? Answer.ZERO : Answer.ONE;
    }

    private static Answer hstrlen(Keyspace keyspace, Words words) {
        byte[] value = field(keyspace, words);
        return Answer.integer(value == null ? 0 : value.length);
    }

    private static Answer hlen(Keyspace keyspace, Words words) {
        return Answer.integer(hash(keyspace, words).size());
    }

    private static Answer hgetall(Keyspace keyspace, Words words) {
        AnswerList all = keyspace.answers();
        Elements.each(keyspace, hash(keyspace, words), entry -> {
            all.add(Answer.bulk(entry.name()));
            all.add(Answer.bulk(entry.value()));
        });
        return all.pairs();
    }

    private static Spec.Body listing(Function<Tree.Entry, byte[]> part) {
        return (keyspace, words) -> {
            AnswerList all = keyspace.answers();
            Elements.each(keyspace, hash(keyspace, words), entry -> all.add(Answer.bulk(part.apply(entry))));
            return all.array();
        };
    }

    private static Answer hrandfield(Keyspace keyspace, Words words) {
        long count = words.size() == 2 ? 1 : Samples.count(words, 2);
        boolean withValues = words.is(3, "WITHVALUES");
        if (words.size() > (withValues ? 4 : 3)) {
            throw CommandError.syntax();
        }
        Tree hash = hash(keyspace, words);
        if (words.size() == 2) {
            return Answer.bulk(Samples.one(keyspace, hash, 0, hash.size())
                    .map(entry -> Elements.member(entry.name()))
                    .orElse(null));
        }
        AnswerList shown = keyspace.answers();
        Samples.draw(keyspace, hash, 0, hash.size(), count, entry -> {
            Answer field = Answer.bulk(Elements.member(entry.name()));
            List<Answer> parts = withValues ? List.of(field, Answer.bulk(entry.value())) : List.of(field);
            (withValues && words.protocol() == 3 ? List.of(Answer.array(parts)) : parts).forEach(shown::add);
        });
        return shown.array();
    }
}
