package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Elements;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Sorter;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Tree;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.version.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One union, intersection or difference of sorted sets. A plain set counts as one whose scores are all 1. */
final class ScoreAlgebra {

    /** The cost of sorting one member. */
    private static final int STEPS_OF_MEMBER = 128;

    private record Source(Tree tree, Kind kind, double weight) {

        long size() {
            return kind == Kind.SET ? tree.size() : new Scores(tree).size();
        }

        /**
         * Both kinds begin with their members in the order of hashes, so a search in another source stays on its page.
         */
        Ranks ranks() {
            return new Ranks(0, size());
        }

        Scored scored(Tree.Entry entry) {
            return kind == Kind.SORTED_SET ? Scores.byHash(entry) : new Scored(Elements.member(entry.name()), 1);
        }

        @Nullable
        Double score(byte[] member) {
            if (kind == Kind.SORTED_SET) {
                return new Scores(tree).score(member);
            }
            return tree.get(Elements.name(member)) == null ? null : 1.0;
        }
    }

    private final Keyspace keyspace;
    private final Words words;
    private final boolean stores;
    private final boolean counts;
    private final boolean subtracts;
    private final List<Source> sources = new ArrayList<>();
    private String aggregate = "SUM";
    private boolean showsScores;
    private long limit;
    private long kept;

    private ScoreAlgebra(Keyspace keyspace, Words words) {
        this.keyspace = keyspace;
        this.words = words;
        this.stores = words.name().endsWith("STORE");
        this.counts = words.name().endsWith("CARD");
        this.subtracts = words.name().startsWith("ZDIFF");
    }

    static Spec showing(String name, String summary) {
        return Spec.Group.SORTED_SET.read(name, -3, summary, ScoreAlgebra::run).on(KeyPlaces.NONE.andCountedAt(1));
    }

    static Spec storing(String name, String summary) {
        return Spec.Group.SORTED_SET.both(name, -4, summary, ScoreAlgebra::run).on(KeyPlaces.ONE.andCountedAt(2));
    }

    private static Answer run(Keyspace keyspace, Words words) {
        return new ScoreAlgebra(keyspace, words).answer();
    }

    private Answer answer() {
        readOptions(readSources(stores ? 2 : 1));
        if (!subtracts) {
            // Redis adds the scores in this order too, and the order decides how the sum is rounded.
            sources.sort(Comparator.comparingLong(Source::size));
        }
        Consumer<Consumer<Scored>> result = words.name().startsWith("ZUNION") ? this::union : this::keptOfFirst;
        if (counts) {
            result.accept(_ -> {});
            return Answer.integer(limit == 0 ? kept : Math.min(limit, kept));
        }
        if (stores) {
            return Scores.store(keyspace, words, result);
        }
        return (showsScores ? Scored.Form.withScores(words) : Scored.Form.MEMBERS)
                .of(keyspace, sink -> Scores.sort(keyspace, result, sink));
    }

    /** Returns the place of the first option. */
    private int readSources(int countAt) {
        long count = words.integer(countAt);
        if (count < 1) {
            throw new CommandError(
                    "ERR at least 1 input key is needed for '" + words.name().toLowerCase(Locale.ROOT) + "' command");
        }
        if (count >= words.size() - countAt) {
            throw CommandError.syntax();
        }
        for (byte[] key : words.from(countAt + 1).subList(0, (int) count)) {
            Kind kind = keyspace.kind(key) == Kind.SET ? Kind.SET : Kind.SORTED_SET;
            sources.add(new Source(keyspace.tree(key, kind), kind, 1));
        }
        return countAt + 1 + sources.size();
    }

    private void readOptions(int first) {
        boolean combines = !subtracts && !counts;
        for (int at = first; at < words.size(); at++) {
            if (combines && words.is(at, "WEIGHTS") && at + sources.size() < words.size()) {
                for (int i = 0; i < sources.size(); i++) {
                    double weight = Numbers.real(words.get(++at), "ERR weight value is not a float");
                    sources.set(i, new Source(sources.get(i).tree, sources.get(i).kind, weight));
                }
            } else if (combines
                    && words.is(at, "AGGREGATE")
                    && List.of("SUM", "MIN", "MAX").contains(words.option(at + 1))) {
                aggregate = words.option(++at);
            } else if (!stores && !counts && words.is(at, "WITHSCORES")) {
                showsScores = true;
            } else if (counts && words.is(at, "LIMIT")) {
                limit = words.integer(++at, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
            } else {
                throw CommandError.syntax();
            }
        }
    }

    /** Each score follows the number of its source, so that they are combined in that order. */
    private void union(Consumer<Scored> sink) {
        Sorter all = keyspace.sorter(Sorter.BY_BYTES);
        for (int at = 0; at < sources.size(); at++) {
            Source source = sources.get(at);
            int number = at;
            keyspace.spendInPassing(source.size() * STEPS_OF_MEMBER);
            source.ranks().each(source.tree, End.FIRST, entry -> {
                Scored scored = source.scored(entry);
                all.add(
                        scored.member(),
                        ByteBuffer.allocate(Integer.BYTES + Double.BYTES)
                                .putInt(number)
                                .putDouble(orZero(scored.score() * source.weight))
                                .array());
            });
        }
        all.drainByName(same -> sink.accept(new Scored(
                same.getFirst().name(),
                same.stream()
                        .mapToDouble(entry -> ByteBuffer.wrap(entry.value()).getDouble(Integer.BYTES))
                        .reduce(this::combine)
                        .orElseThrow())));
    }

    /** The members of the first source that all others have, or for a difference that none has. */
    private void keptOfFirst(Consumer<Scored> sink) {
        Source first = sources.getFirst();
        long seen = 0;
        while (seen < first.size() && (limit == 0 || kept < limit)) {
            List<Scored> candidates = first.ranks().batchAfter(first.tree, End.FIRST, seen).stream()
                    .map(first::scored)
                    .toList();
            keyspace.spendInPassing((long) candidates.size() * STEPS_OF_MEMBER);
            sources.stream()
                    .skip(1)
                    .forEach(other -> other.tree.loadFor(candidates, scored -> other.score(scored.member())));
            candidates.forEach(scored -> sift(scored, sink));
            seen += candidates.size();
        }
    }

    private void sift(Scored candidate, Consumer<Scored> sink) {
        double score = orZero(candidate.score() * sources.getFirst().weight);
        for (Source other : sources.subList(1, sources.size())) {
            keyspace.spendInPassing((long) STEPS_OF_MEMBER + candidate.member().length);
            Double theirs = other.score(candidate.member());
            if ((theirs != null) == subtracts) {
                return;
            }
            score = theirs == null ? score : combine(score, theirs * other.weight);
        }
        kept++;
        sink.accept(new Scored(candidate.member(), score));
    }

    /** The second score is NaN after infinity times zero. Unlike {@code Math.min}, Redis then keeps the first. */
    private double combine(double first, double second) {
        return switch (aggregate) {
            case "MIN" -> second < first ? second : first;
            case "MAX" -> second > first ? second : first;
            default -> orZero(first + second);
        };
    }

    private static double orZero(double score) {
        return Double.isNaN(score) ? 0 : score;
    }
}
