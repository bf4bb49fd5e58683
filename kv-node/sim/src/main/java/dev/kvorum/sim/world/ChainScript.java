package dev.kvorum.sim.world;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.overload.Caller;
import dev.kvorum.core.redis.ScriptEngine;
import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The script engine of simulated nodes. The script of {@link #textFor} reads its declared key and two undeclared ones,
 * each chosen among its further arguments by the value before. Unless its first argument is empty, it appends that to
 * the first and the last of them. It answers with the three names and their former values. It uses each key in the
 * {@linkplain Databases database} that its name says. A text that ends with a star is a pattern for {@link #toggle}.
 */
public final class ChainScript implements ScriptEngine, ScriptTexts {
    /** A text that ends like this does what it says. */
    public static final String TRANSFER = "redis.call('DECR', KEYS[1]) return redis.call('INCR', KEYS[2])";

    static final Scripts SCRIPTS = new Scripts(new ChainScript(), new ChainScript(), () -> false);

    private static final int TEXTS = 4;

    private ChainScript() {}

    /** The declared key chooses one of a few texts, and the script fails if it runs with another. */
    public static byte[] textFor(String key) {
        int number = Math.floorMod(key.hashCode(), TEXTS);
        return ("-- This script is long enough for a link to keep its text. Its number is " + number).getBytes(UTF_8);
    }

    @Override
    public Answer run(byte[] text, List<byte[]> keys, List<byte[]> arguments, Caller caller) {
        if (new String(text, UTF_8).endsWith(TRANSFER)) {
            caller.call(Words.of("DECR", new String(keys.getFirst(), UTF_8)));
            return caller.call(Words.of("INCR", new String(keys.getLast(), UTF_8)));
        }
        if (new String(text, UTF_8).endsWith("*")) {
            return toggle(new String(text, UTF_8), new String(arguments.getFirst(), UTF_8), caller);
        } else if (!Arrays.equals(text, textFor(new String(keys.getFirst(), UTF_8)))) {
            return Answer.error("ERR this is not the text that the client has sent");
        }
        List<String> choices = new ArrayList<>();
        arguments.forEach(argument -> choices.add(new String(argument, UTF_8)));
        String tail = choices.removeFirst();
        String first = new String(keys.getFirst(), UTF_8);
        String key = first;
        int home = Databases.of(first);
        List<Answer> seen = new ArrayList<>(List.of(Answer.bulk(key), caller.call(Words.of("GET", key))));
        for (int depth = 0; depth < 2; depth++) {
            int hash = seen.getLast() instanceof Answer.Bulk value ? value.hashCode() : 0;
            key = choices.remove(Math.floorMod(hash, choices.size()));
            seen.addAll(List.of(Answer.bulk(key), inItsDatabase(Words.of("GET", key), home, caller)));
        }
        if (!tail.isEmpty()) {
            caller.call(Words.of("APPEND", first, tail));
            inItsDatabase(Words.of("APPEND", key, tail), home, caller);
        }
        return Answer.array(seen);
    }

    /** Answers with the keys that match, and deletes them. If there are none, it creates this one. */
    private static Answer toggle(String pattern, String key, Caller caller) {
        Answer listing = caller.call(Words.of("KEYS", pattern));
        if (listing instanceof Answer.Array(List<Answer> names)) {
            names.forEach(name -> caller.call(Words.of("DEL", new String(((Answer.Bulk) name).bytes(), UTF_8))));
            if (names.isEmpty()) {
                caller.call(Words.of("SET", key, ""));
            }
        }
        return listing;
    }

    private static Answer inItsDatabase(Words command, int home, Caller caller) {
        int database = Databases.of(command.text(1));
        if (database == home) {
            return caller.call(command);
        }
        caller.call(Words.of("SELECT", Integer.toString(database)));
        Answer answer = caller.call(command);
        caller.call(Words.of("SELECT", Integer.toString(home)));
        return answer;
    }

    @Override
    public void compile(byte[] text, Caller caller) {
        throw unsupported();
    }

    @Override
    public List<Library.Member> register(String library, Caller caller) {
        throw unsupported();
    }

    @Override
    public Answer call(String library, String function, List<byte[]> keys, List<byte[]> arguments, Caller caller) {
        throw unsupported();
    }

    @Override
    public String add(byte[] text) {
        throw unsupported();
    }

    @Override
    public byte[] get(String sha) {
        throw unsupported();
    }

    @Override
    public void clear() {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("simulated clients send only EVAL and EVAL_RO");
    }
}
