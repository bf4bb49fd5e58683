package dev.kvorum.sim.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.core.redis.ScriptTexts;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Watched;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.ScriptWords;
import dev.kvorum.core.resp.Words;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.version.Sibling;
import dev.kvorum.sim.engine.Violation;
import dev.kvorum.sim.linear.ListTransaction;
import dev.kvorum.sim.linear.ListTransaction.Fate;
import dev.kvorum.sim.world.ChainScript;
import dev.kvorum.sim.world.Databases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A request on lists with all its attempts. A list is a string of numbers, each followed by a comma. */
final class ListRequest {
    final int number;
    final List<Words> commands = new ArrayList<>();
    final List<Watched> watched = new ArrayList<>();
    final Set<String> appends = new TreeSet<>();
    final Map<String, List<Integer>> reads = new TreeMap<>();

    /** The attempts that were not refused. */
    int openAttempts;

    long endedUs = Long.MAX_VALUE;
    private final long begunUs;
    private final Set<String> listed = new TreeSet<>();
    private @Nullable String listedPrefix;
    private @Nullable List<Answer> answers;

    ListRequest(int number, long begunUs) {
        this.number = number;
        this.begunUs = begunUs;
    }

    /** Must precede an append to the same keys. */
    void read(List<String> keys) {
        Map<Integer, List<String>> byDatabase = new LinkedHashMap<>();
        keys.forEach(key -> byDatabase
                .computeIfAbsent(Databases.of(key), _ -> new ArrayList<>())
                .add(key));
        byDatabase.values().forEach(some -> commands.add(words(some, "MGET")));
    }

    void append(String key) {
        appends.add(key);
        commands.add(Words.of("APPEND", key, number + ","));
    }

    /** If the request runs, the key must still have this value. */
    void watch(String name, Key key, ClientReply.Value read) {
        watched.add(Watched.of(key, read));
        reads.put(name, list(read.object()));
    }

    /** Runs the simulator's script, which declares the first key and reaches two of the others. */
    void readByScript(String command, List<String> keys) {
        commands.add(script(command, keys, ""));
    }

    void appendByScript(List<String> keys) {
        appends.add(keys.getFirst());
        commands.add(script("EVAL", keys, number + ","));
    }

    private static Words script(String command, List<String> keys, String tail) {
        byte[] text = ChainScript.textFor(keys.getFirst());
        List<String> choices = keys.subList(1, keys.size());
        return ScriptWords.of(words(choices, command, ScriptTexts.sha(text), "1", keys.getFirst(), tail), text);
    }

    /** Must be the last command. The prefix says in which database. */
    void listKeys(String prefix) {
        listedPrefix = prefix;
        commands.add(Words.of("KEYS", prefix + "*"));
    }

    static Words words(List<String> last, String... first) {
        return Words.of(Stream.concat(Stream.of(first), last.stream()).toArray(String[]::new));
    }

    String firstKey() {
        return firstKeyOf(commands.getFirst());
    }

    private static String firstKeyOf(Words command) {
        return command.text(command.name().startsWith("EVAL") ? 3 : 1);
    }

    /** The commands, each after a {@code SELECT} of its first key's database. */
    List<Words> withSelects() {
        return commands.stream()
                .flatMap(command ->
                        Stream.of(Words.of("SELECT", Integer.toString(Databases.of(firstKeyOf(command)))), command))
                .toList();
    }

    boolean isAnswered() {
        return answers != null;
    }

    /** A broken watch has no answers. */
    boolean hasCommitted() {
        return answers != null && !answers.isEmpty();
    }

    void onAnswered(List<Answer> given, long nowUs) {
        if (answers != null) {
            Violation.unless(
                    answers.equals(given), "X1: %s is answered with %s, and then with %s", this, answers, given);
            return;
        }
        answers = given;
        endedUs = nowUs;
        for (int step = 0; step < given.size(); step++) {
            Violation.unless(!(given.get(step) instanceof Answer.Failure), "X1: %s fails with %s", this, given);
            if (given.get(step) instanceof Answer.Array(List<Answer> values)) {
                onRead(commands.get(step), values);
            }
        }
    }

    private void onRead(Words command, List<Answer> values) {
        if (command.name().equals("KEYS")) {
            values.forEach(name -> listed.add(new String(bytes(name), UTF_8)));
            return;
        }
        boolean isScript = !command.name().equals("MGET");
        String key = "";
        for (int at = 0; at < values.size(); at += isScript ? 2 : 1) {
            key = isScript ? new String(bytes(values.get(at)), UTF_8) : command.text(1 + at);
            reads.put(key, list(bytes(values.get(isScript ? at + 1 : at))));
        }
        if (isScript && !appends.isEmpty()) {
            appends.add(key);
        }
    }

    /** A listing has read each list that it does not show as empty, also those that came into use later. */
    ListTransaction asTransaction(Set<String> allKeys) {
        List<String> found = new ArrayList<>(0);
        for (String key : listedPrefix == null ? List.<String>of() : allKeys) {
            if (listed.contains(key) && !appends.contains(key)) {
                found.add(key);
            } else if (!listed.contains(key) && hasListed(key)) {
                boolean isEmpty = reads.computeIfAbsent(key, _ -> List.of()).isEmpty() && !appends.contains(key);
                Violation.unless(isEmpty, "X1: %s has used %s, but does not list it", this, key);
            }
        }
        Fate fate =
                hasCommitted() ? Fate.COMMITTED : isAnswered() || openAttempts == 0 ? Fate.NOT_APPLIED : Fate.UNKNOWN;
        return new ListTransaction(
                number,
                begunUs,
                endedUs,
                fate,
                hasCommitted() ? reads : Collections.emptyMap(),
                List.copyOf(appends),
                found);
    }

    private boolean hasListed(String key) {
        return listedPrefix != null && hasCommitted() && key.startsWith(listedPrefix);
    }

    private static byte[] bytes(Answer answer) {
        return answer instanceof Answer.Bulk(byte[] bytes) ? bytes : new byte[0];
    }

    static List<Integer> list(KvObject object) {
        Sibling value = object.newest(0);
        return value == null ? List.of() : list(value.value());
    }

    private static List<Integer> list(byte[] text) {
        List<Integer> numbers = new ArrayList<>();
        int number = 0;
        for (byte digit : text) {
            if (digit == ',') {
                numbers.add(number);
            }
            number = digit == ',' ? 0 : 10 * number + digit - '0';
        }
        return numbers;
    }

    @Override
    public String toString() {
        return "transaction " + number + " "
                + commands.stream()
                        .map(words -> words.name() + " " + words.text(1))
                        .toList();
    }
}
