package dev.kvorum.core.redis.table;

import dev.kvorum.core.redis.Answer;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.NotLoaded;
import dev.kvorum.core.redis.ScriptEngine;
import dev.kvorum.core.redis.ScriptEngine.Caller;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Words;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One run of a script on a keyspace.
 *
 * <p>A loop over n undeclared keys would run n times, and use up its instructions at about 150 keys. So a long run that
 * lacks a key looks ahead: it repeats that command's last answer and goes on for a while, only to ask for more keys.
 * Whatever happens then, it ends with {@link NotLoaded}, so no guess has an effect.
 */
final class ScriptRun implements Caller {

    private static final int LEAST_CALLS_TO_LOOK_AHEAD = 16;
    private static final int MOST_GUESSES = 256;

    private final Keyspace keyspace;
    private final boolean mayWrite;
    private final Map<String, Answer> lastAnswers = new LinkedHashMap<>();
    private final Set<Words> guessed = new LinkedHashSet<>();

    /** Rises with each command before the first guess, and falls with each after it. */
    private int calls;

    ScriptRun(Keyspace keyspace, List<String> flags) {
        this.keyspace = keyspace;
        this.mayWrite = !flags.contains("no-writes");
    }

    Answer run(ScriptEngine engine, byte[] text, List<byte[]> keys, List<byte[]> arguments) {
        try {
            Answer answer = engine.run(text, keys, arguments, this);
            if (guessed.isEmpty()) {
                return answer;
            }
        } catch (RuntimeException ending) {
            if (guessed.isEmpty()) {
                throw ending;
            }
        }
        throw new NotLoaded();
    }

    @Override
    public Answer call(Words words) {
        String name = words.name();
        Spec spec = mayWrite ? null : Specs.named(name);
        if (spec != null && !spec.onlyReads()) {
            return Answer.error("ERR Write commands are not allowed from read-only scripts.");
        }
        calls += guessed.isEmpty() ? 1 : -1;
        if (calls == 0 || guessed.size() == MOST_GUESSES) {
            throw new NotLoaded();
        }
        try {
            Answer answer = keyspace.call(words);
            lastAnswers.put(name, answer);
            return answer;
        } catch (NotLoaded lacking) {
            Answer last = lastAnswers.get(name);
            if (last == null || (guessed.isEmpty() && calls < LEAST_CALLS_TO_LOOK_AHEAD) || !guessed.add(words)) {
                throw lacking;
            }
            return last;
        }
    }

    @Override
    public long seed() {
        return keyspace.random(Long.MAX_VALUE);
    }

    @Override
    public long instructions(long more) {
        return keyspace.instructions(more);
    }
}
