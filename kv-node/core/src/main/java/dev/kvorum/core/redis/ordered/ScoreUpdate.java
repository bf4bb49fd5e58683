package dev.kvorum.core.redis.ordered;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** One call of {@code ZADD}, {@code ZINCRBY} or {@code GEOADD}. */
public final class ScoreUpdate {

    private static final List<String> FLAGS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");

    private final Set<String> flags = new TreeSet<>();
    private long added;
    private long updated;

    private ScoreUpdate() {}

    static Answer run(Keyspace keyspace, Words words) {
        ScoreUpdate update = new ScoreUpdate();
        return update.applyAll(keyspace, words.get(1), update.read(words));
    }

    /** Does what {@code ZADD} does with these flags, which must be compatible. */
    public static Answer add(Keyspace keyspace, byte[] key, Set<String> flags, List<Scored> given) {
        ScoreUpdate update = new ScoreUpdate();
        update.flags.addAll(flags);
        return update.applyAll(keyspace, key, given);
    }

    private List<Scored> read(Words words) {
        if (words.is(0, "ZINCRBY")) {
            flags.add("INCR");
        }
        int at = 2;
        while (at < words.size() && FLAGS.contains(words.option(at))) {
            flags.add(words.option(at++));
        }
        check(words.size() - at);
        List<Scored> given = new ArrayList<>();
        for (; at < words.size(); at += 2) {
            given.add(new Scored(words.get(at + 1), words.real(at)));
        }
        return given;
    }

    private void check(int wordsLeft) {
        if (wordsLeft == 0 || wordsLeft % 2 != 0) {
            throw CommandError.syntax();
        }
        if (has("NX") && has("XX")) {
            throw new CommandError("ERR XX and NX options at the same time are not compatible");
        }
        if ((has("GT") && has("LT")) || (has("NX") && (has("GT") || has("LT")))) {
            throw new CommandError("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (has("INCR") && wordsLeft > 2) {
            throw new CommandError("ERR INCR option supports a single increment-element pair");
        }
    }

    private Answer applyAll(Keyspace keyspace, byte[] key, List<Scored> given) {
        if (has("INCR")) {
            keyspace.requireRead(key);
        }
        Scores set = Scores.of(keyspace, key);
        set.load(given.stream().map(Scored::member).toList());
        set.tree().loadFor(given, scored -> set.rank(scored.score(), scored.member()));
        Answer last = Answer.NIL;
        for (Scored scored : given) {
            last = apply(set, scored);
        }
        if (added + updated > 0) {
            keyspace.notify('z', has("INCR") ? "zincr" : "zadd", key);
        }
        return has("INCR") ? last : Answer.integer(has("CH") ? added + updated : added);
    }

    /** Answers the member's new score, or nil if a flag forbids the change. */
    private Answer apply(Scores set, Scored given) {
        Double former = set.score(given.member());
        if (has(former == null ? "XX" : "NX")) {
            return Answer.NIL;
        }
        double score = former != null && has("INCR") ? former + given.score() : given.score();
        if (Double.isNaN(score)) {
            throw new CommandError("ERR resulting score is not a number (NaN)");
        }
        if (former == null) {
            set.put(given.member(), score);
            added++;
        } else if ((has("GT") && score <= former) || (has("LT") && score >= former)) {
            return Answer.NIL;
        } else if (score != former) {
            set.put(given.member(), score);
            updated++;
        }
        return Answer.real(score);
    }

    private boolean has(String flag) {
        return flags.contains(flag);
    }
}
