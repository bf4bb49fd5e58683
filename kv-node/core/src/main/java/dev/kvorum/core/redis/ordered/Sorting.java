package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.AnswerList;
import dev.kvorum.core.redis.Elements;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Sorter;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.redis.ordered.Lookups.Pattern;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.version.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One call of {@code SORT} or {@code SORT_RO}. Elements of equal weight are in the order of their bytes. */
public final class Sorting {

    private static final int STEPS_OF_ELEMENT = 256;
    private static final byte[] NOTHING = {};

    private final Words words;
    private final List<Pattern> shown = new ArrayList<>();
    private Pattern weights = Pattern.ELEMENT;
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
                case "BY" -> {
                    weights = Pattern.of(words.get(++at));
                    keepsOrder |= !weights.namesKeys();
                }
                case "GET" -> shown.add(Pattern.of(words.get(++at)));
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
                        .both("SORT", -2, "Sorts a collection, also by the values of other keys.", sort)
                        .on(places),
                Spec.Group.GENERIC.read("SORT_RO", -2, "Like SORT, without STORE.", sort));
    }

    private Answer run(Keyspace keyspace) {
        if (weights.namesKeys() || !shown.isEmpty()) {
            keyspace.require(Feature.EXTENDED_COMMANDS, "SORT with GET or a pattern in BY");
        }
        if (targetAt == 0) {
            AnswerList list = keyspace.answers();
            results(keyspace, (_, value) -> list.add(Answer.bulk(value)));
            return list.array();
        }
        // The target may be the source, or a key that a pattern names, so it changes only when all are read.
        Sorter values = keyspace.sorter(Sorter.BY_BYTES);
        results(
                keyspace,
                (_, value) -> values.add(
                        ByteBuffer.allocate(Long.BYTES).putLong(values.size()).array(),
                        Objects.requireNonNullElse(value, NOTHING)));
        byte[] key = words.get(targetAt);
        Events.replaced(keyspace, 'l', "sortstore", key, values.size(), keyspace.delete(key));
        Tree target = keyspace.tree(key, Kind.LIST);
        values.drain(entry -> target.insertAt(target.size(), entry.value()));
        return Answer.integer(values.size());
    }

    private void results(Keyspace keyspace, Lookups.Sink sink) {
        List<Pattern> patterns = shown.isEmpty() ? List.of(Pattern.ELEMENT) : shown;
        Lookups lookups = new Lookups(keyspace, sink);
        sort(keyspace, element -> patterns.forEach(pattern -> lookups.add(pattern, element)));
        lookups.flush();
    }

    /** Gives the sink the elements within the limit. A set has no order to keep, and is shown in the alphabet's. */
    private void sort(Keyspace keyspace, Consumer<byte[]> sink) {
        Kind stored = keyspace.kind(words.get(1));
        Kind kind = stored == Kind.SORTED_SET || stored == Kind.SET ? stored : Kind.LIST;
        Tree source = keyspace.tree(words.get(1), kind);
        Ranks all = kind == Kind.SORTED_SET ? new Scores(source).ranks() : new Ranks(0, source.size());
        Ranks wanted = all.skip(end, offset).take(end, count < 0 ? all.size() : count);
        if (keepsOrder && kind != Kind.SET) {
            elements(source, kind, wanted, sink);
            return;
        }
        keyspace.spendInPassing(all.size() * STEPS_OF_ELEMENT);
        Sorter sorter = keyspace.sorter(end == End.FIRST ? Sorter.BY_BYTES : Sorter.BY_BYTES.reversed());
        Lookups lookups = new Lookups(keyspace, (element, weight) -> sorter.add(coded(weight), element));
        elements(source, kind, all, element -> lookups.add(keepsOrder ? Pattern.ELEMENT : weights, element));
        lookups.flush();
        sorter.drain(entry -> {
            if (seen >= offset && seen - offset < wanted.size()) {
                sink.accept(entry.value());
            }
            seen++;
        });
    }

    private void elements(Tree source, Kind kind, Ranks ranks, Consumer<byte[]> sink) {
        if (kind == Kind.SORTED_SET) {
            new Scores(source).each(ranks, end, scored -> sink.accept(scored.member()));
        } else {
            ranks.each(
                    source,
                    end,
                    entry -> sink.accept(kind == Kind.SET ? Elements.member(entry.name()) : entry.value()));
        }
    }

    /** Bytes in the order of the weights. One that is absent counts as 0, or comes before all texts. */
    private byte[] coded(byte @Nullable [] weight) {
        if (!isAlphabetic && !keepsOrder) {
            return Scores.coded(
                    weight == null || weight.length == 0
                            ? 0
                            : Numbers.real(weight, "ERR One or more scores can't be converted into double"));
        }
        return weight == null || keepsOrder || !weights.namesKeys()
                ? NOTHING
                : ByteBuffer.allocate(1 + weight.length).put(1, weight).array();
    }
}
