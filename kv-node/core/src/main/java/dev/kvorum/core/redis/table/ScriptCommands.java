package dev.kvorum.core.redis.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.ScriptEngine;
import dev.kvorum.core.redis.Scripts;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Spec.Group;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The commands that run and load scripts, as the home runs them. */
final class ScriptCommands {

    private static final int MAX_SHEBANG_BYTES = 256;

    private ScriptCommands() {}

    static List<Spec> specs() {
        Group group = Group.SCRIPTING;
        KeyPlaces keys = KeyPlaces.NONE.andCountedAt(2);
        return List.of(
                group.both("EVAL", -3, "Runs a Lua script.", ScriptCommands::eval)
                        .on(keys),
                group.both("EVALSHA", -3, "Runs a script by its SHA-1.", ScriptCommands::eval)
                        .on(keys),
                group.read("EVAL_RO", -3, "Runs a script that only reads.", ScriptCommands::eval)
                        .on(keys),
                group.read("EVALSHA_RO", -3, "Runs a script that only reads, by its SHA-1.", ScriptCommands::eval)
                        .on(keys),
                group.read("SCRIPT", -2, "Loads, finds and forgets scripts.", ScriptCommands::script)
                        .on(KeyPlaces.NONE));
    }

    private static Answer eval(Keyspace keyspace, Words words) {
        Scripts scripts = keyspace.scripts();
        int end = endOfKeys(words.integer(2), words);
        byte[] text = words.name().startsWith("EVALSHA") ? scripts.texts().get(words.text(1)) : words.get(1);
        if (text == null) {
            throw Scripts.unknown();
        }
        var run = hasShebang(text)
                ? ScriptRun.declaring(flags(text), keyspace, words)
                : new ScriptRun(keyspace, List.of());
        return scripts.engine().run(text, words.all().subList(3, end), words.from(end), run);
    }

    static int endOfKeys(long count, Words words) {
        require(count >= 0, "Number of keys can't be negative");
        require(count <= words.size() - 3, "Number of keys can't be greater than number of args");
        return 3 + (int) count;
    }

    private static Answer script(Keyspace keyspace, Words words) {
        Scripts scripts = keyspace.scripts();
        return switch (words.option(1)) {
            case "LOAD" -> {
                if (words.size() != 3) {
                    throw CommandError.arity("script|load");
                }
                scripts.engine().compile(words.get(2), new ScriptRun(keyspace, flags(words.get(2))));
                yield Answer.bulk(scripts.texts().add(words.get(2)));
            }
            case "EXISTS" -> scripts.texts().exists(words);
            case "FLUSH" -> scripts.texts().flush(words);
            case "SHOW" -> scripts.texts().show(words);
            case "KILL" -> scripts.kill();
            default -> Answer.error("ERR unknown subcommand '" + words.text(1) + "'. Try LOAD, EXISTS, SHOW or FLUSH.");
        };
    }

    /** The flags of a first line such as {@code #!lua flags=no-writes}. */
    private static List<String> flags(byte[] text) {
        if (!hasShebang(text)) {
            return List.of();
        }
        List<String> parts = shebang(text, "Invalid script shebang");
        require(parts.getFirst().equals("#!lua"), "Unexpected engine in script shebang: " + parts.getFirst());
        List<String> flags = new ArrayList<>();
        for (String option : parts.subList(1, parts.size())) {
            require(option.startsWith("flags="), "Unknown lua shebang option: " + option);
            flags.addAll(List.of(option.substring("flags=".length()).split(",", -1)));
        }
        flags.forEach(flag -> require(
                flag.isEmpty() || ScriptEngine.FLAGS.contains(flag), "Unexpected flag in script shebang: " + flag));
        return Collections.unmodifiableList(flags);
    }

    static boolean hasShebang(byte[] text) {
        return text.length > 1 && text[0] == '#' && text[1] == '!';
    }

    /** The words of the first line. */
    static List<String> shebang(byte[] text, String ifEndless) {
        String start = new String(text, 0, Math.min(text.length, MAX_SHEBANG_BYTES), ISO_8859_1);
        require(start.contains("\n"), ifEndless);
        return List.of(start.substring(0, start.indexOf('\n')).strip().split("\\s+", -1));
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new CommandError("ERR " + otherwise);
        }
    }
}
