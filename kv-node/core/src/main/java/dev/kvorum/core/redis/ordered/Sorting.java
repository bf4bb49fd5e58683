package dev.kvorum.core.redis.ordered;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.redis.Elements;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.util.List;
import java.util.stream.IntStream;

/** One call of {@code SORT} or {@code SORT_RO}. Patterns that name other keys are refused. */
public final class Sorting {

    private static final int STEPS_OF_ELEMENT = 512;

    private final Words words;
    private End end = End.FIRST;
    private boolean isAlphabetic;
    private boolean keepsOrder;
    private long offset;
    private long count = -1;
    private int targetAt;

    private Sorting(Words words) {
        this.words = words;
        for (int at = 2; at < words.size(); at++) {
            switch (words.option(at)) {
                case "ASC", "DESC" -> end = End.of(words, at, "ASC", "DESC");
                case "ALPHA" -> isAlphabetic = true;
                case "LIMIT" -> {
                    count = words.integer(at + 2);
                    offset = Math.max(0, words.integer(at + 1));
                    at += 2;
                }
                case "STORE" -> targetAt = ++at;
                case "BY", "GET" -> readPattern(++at);
                default -> throw CommandError.syntax();
            }
        }
        if (targetAt == words.size() || (targetAt > 0 && words.is(0, "SORT_RO"))) {
            throw CommandError.syntax();
        }
    }

    public static List<Spec> specs() {
        Spec.Body sort = (keyspace, words) -> new Sorting(words).run(keyspace);
        KeyPlaces places = KeyPlaces.ONE.and(
                words -> IntStream.of(new Sorting(words).targetAt).filter(at -> at > 0));
        return List.of(
                Spec.Group.GENERIC
                        .both("SORT", -2, "Sorts a collection, without GET or patterns in BY.", sort)
                        .on(places),
                Spec.Group.GENERIC.read("SORT_RO", -2, "Like SORT, without STORE.", sort));
    }

    /** As in Redis, {@code BY} without a star turns sorting off. */
    private void readPattern(int at) {
        if (new String(words.get(at), ISO_8859_1).contains("*") || words.is(at - 1, "GET")) {
            throw new CommandError("ERR SORT does not support GET, or BY with a pattern");
        }
        keepsOrder = true;
    }

    private Answer run(Keyspace keyspace) {
        List<byte[]> all = elements(keyspace, words.get(1));
        keyspace.spend((long) all.size() * STEPS_OF_ELEMENT);
        List<byte[]> chosen = end.order(keepsOrder ? all : sorted(all)).stream()
                .skip(offset)
                .limit(count < 0 ? all.size() : count)
                .toList();
        if (targetAt == 0) {
            return Answer.array(chosen.stream().map(Answer::bulk).toList());
        }
        Events.replace(keyspace, 'l', "sortstore", words.get(targetAt), chosen.size());
        Tree target = keyspace.tree(words.get(targetAt), Kind.LIST);
        chosen.forEach(element -> target.insertAt(target.size(), element));
        return Answer.integer(chosen.size());
    }

    private static List<byte[]> elements(Keyspace keyspace, byte[] key) {
        Kind kind = keyspace.kind(key);
        if (kind == Kind.SORTED_SET) {
            return Scores.of(keyspace, key).all().stream().map(Scored::member).toList();
        }
        if (kind == Kind.SET) {
            return Elements.all(keyspace.tree(key, kind)).stream()
                    .map(Tree.Entry::name)
                    .toList();
        }
        Tree list = keyspace.tree(key, Kind.LIST);
        return list.range(0, list.size()).stream().map(Tree.Entry::value).toList();
    }

    private List<byte[]> sorted(List<byte[]> elements) {
        return elements.stream()
                .map(element -> new Scored(element, weight(element)))
                .sorted(Scored.ORDER)
                .map(Scored::member)
                .toList();
    }

    private double weight(byte[] element) {
        return isAlphabetic || element.length == 0
                ? 0
                : Numbers.real(element, "ERR One or more scores can't be converted into double");
    }
}
