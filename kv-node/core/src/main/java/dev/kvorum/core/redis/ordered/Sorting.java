package dev.kvorum.core.redis.ordered;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.redis.AnswerList;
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
import java.util.function.Consumer;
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
    private long seen;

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
        byte[] key = words.get(1);
        Kind kind = keyspace.kind(key) == Kind.SORTED_SET || keyspace.kind(key) == Kind.SET
                ? keyspace.kind(key)
                : Kind.LIST;
        Tree source = keyspace.tree(key, kind);
        long size = kind == Kind.SORTED_SET ? new Scores(source).size() : source.size();
        keyspace.spendInPassing(size * STEPS_OF_ELEMENT);
        long wanted = new Ranks(0, size)
                .skip(End.FIRST, offset)
                .take(End.FIRST, count < 0 ? size : count)
                .size();
        if (targetAt == 0) {
            AnswerList chosen = keyspace.answers();
            sort(keyspace, source, kind, limited(wanted, element -> chosen.add(Answer.bulk(element))));
            return chosen.array();
        }
        // A source that is also the target stays readable.
        boolean existed = keyspace.delete(words.get(targetAt));
        Tree target = keyspace.tree(words.get(targetAt), Kind.LIST);
        sort(keyspace, source, kind, limited(wanted, element -> target.insertAt(target.size(), element)));
        Events.replaced(keyspace, 'l', "sortstore", words.get(targetAt), wanted, existed);
        return Answer.integer(wanted);
    }

    private Consumer<byte[]> limited(long wanted, Consumer<byte[]> sink) {
        return element -> {
            if (seen >= offset && seen - offset < wanted) {
                sink.accept(element);
            }
            seen++;
        };
    }

    /** A set has no order to keep, and is shown in the alphabet's. */
    private void sort(Keyspace keyspace, Tree source, Kind kind, Consumer<byte[]> sink) {
        if (keepsOrder && kind != Kind.SET) {
            elements(source, kind, sink);
        } else {
            Scores.sort(
                    keyspace,
                    end,
                    unsorted ->
                            elements(source, kind, element -> unsorted.accept(new Scored(element, weight(element)))),
                    scored -> sink.accept(scored.member()));
        }
    }

    private void elements(Tree source, Kind kind, Consumer<byte[]> sink) {
        if (kind == Kind.SORTED_SET) {
            new Scores(source).each(new Scores(source).ranks(), end, scored -> sink.accept(scored.member()));
        } else {
            new Ranks(0, source.size())
                    .each(
                            source,
                            end,
                            entry -> sink.accept(kind == Kind.SET ? Elements.member(entry.name()) : entry.value()));
        }
    }

    private double weight(byte[] element) {
        return isAlphabetic || keepsOrder || element.length == 0
                ? 0
                : Numbers.real(element, "ERR One or more scores can't be converted into double");
    }
}
