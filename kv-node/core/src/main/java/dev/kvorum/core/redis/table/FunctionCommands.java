package dev.kvorum.core.redis.table;

import static dev.kvorum.core.redis.table.ScriptCommands.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.redis.KeyPlaces;
import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.ScriptEngine;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.redis.Spec.Group;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Library;
import dev.kvorum.core.resp.Library.Member;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands that load and call the functions of a bucket, as the home runs them. */
final class FunctionCommands {

    private static final int MAX_FUNCTIONS = 1_000;
    private static final int FUNCTION_STEPS = 32;

    private FunctionCommands() {}

    static List<Spec> specs() {
        Group group = Group.SCRIPTING;
        KeyPlaces keys = KeyPlaces.NONE.andCountedAt(2);
        return List.of(
                group.both("FCALL", -3, "Runs a function.", FunctionCommands::call)
                        .on(keys),
                group.read("FCALL_RO", -3, "Runs a function that only reads.", FunctionCommands::call)
                        .on(keys),
                group.write("FUNCTION", -2, "Keeps the bucket's libraries of functions.", FunctionCommands::function)
                        .on(KeyPlaces.NONE));
    }

    private static Answer call(Keyspace keyspace, Words words) {
        ScriptEngine engine = keyspace.scripts().engine();
        String name = new String(words.get(1), ISO_8859_1);
        for (Library library : libraries(keyspace)) {
            for (Member function : library.functions()) {
                if (function.name().equalsIgnoreCase(name)) {
                    int end = ScriptCommands.endOfKeys(
                            Numbers.integer(words.get(2), "ERR Bad number of keys provided"), words);
                    var run = ScriptRun.declaring(function.flags(), keyspace, words);
                    keyspace.spend(library.text().length() / 8);
                    return engine.call(
                            library.text(), function.name(), words.all().subList(3, end), words.from(end), run);
                }
            }
        }
        return Answer.error("ERR Function not found");
    }

    /** A copy, whose search is paid for. */
    private static List<Library> libraries(Keyspace keyspace) {
        List<Library> all = new ArrayList<>(keyspace.libraries());
        all.forEach(
                each -> keyspace.spend((long) FUNCTION_STEPS * each.functions().size()));
        return all;
    }

    private static Answer function(Keyspace keyspace, Words words) {
        ScriptEngine engine = keyspace.scripts().engine();
        return switch (words.option(1)) {
            case "LOAD" -> load(keyspace, engine, words);
            case "DELETE" -> delete(keyspace, words);
            case "FLUSH" -> flush(keyspace, words);
            case "LIST" -> list(keyspace, words);
            case "KILL" -> keyspace.scripts().kill();
            default -> throw CommandError.syntax();
        };
    }

    private static Answer load(Keyspace keyspace, ScriptEngine engine, Words words) {
        if (words.size() < 3) {
            throw CommandError.arity("function|load");
        }
        for (int at = 2; at < words.size() - 1; at++) {
            require(words.is(at, "REPLACE"), "Unknown option given: " + words.text(at));
        }
        String name = nameIn(words.all().getLast());
        List<Library> all = libraries(keyspace);
        boolean existed = all.removeIf(each -> each.name().equals(name));
        require(!existed || words.size() > 3, "Library '" + name + "' already exists");
        String text = new String(words.all().getLast(), ISO_8859_1);
        List<Member> functions = engine.register(text, new ScriptRun(keyspace, List.of()));
        require(!functions.isEmpty(), "No functions registered");
        all.add(new Library(name, text, functions));
        checkFunctions(all);
        keyspace.setLibraries(all);
        return Answer.bulk(name);
    }

    /** The name in a first line such as {@code #!lua name=locks}. */
    private static String nameIn(byte[] text) {
        require(ScriptCommands.hasShebang(text), "Missing library metadata");
        List<String> parts = ScriptCommands.shebang(text, "Invalid library metadata");
        for (String part : parts.subList(1, parts.size())) {
            require(part.toLowerCase(Locale.ROOT).startsWith("name="), "Invalid metadata value given: " + part);
        }
        require(parts.size() > 1, "Library name was not given");
        require(parts.size() == 2, "Invalid metadata value, name argument was given multiple times");
        String name = parts.getLast().substring("name=".length()).replaceFirst("^([\"'])(.*)\\1$", "$2");
        require(Library.isName(name), Library.BAD_NAME);
        String engine = parts.getFirst().substring(2);
        require(engine.equalsIgnoreCase("lua"), "Engine '" + engine + "' not found");
        return name;
    }

    private static void checkFunctions(List<Library> all) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        all.stream().flatMap(library -> library.functions().stream()).forEach(function -> {
            require(names.add(function.name()), "Function " + function.name() + " already exists");
            require(names.size() <= MAX_FUNCTIONS, "a bucket has at most " + MAX_FUNCTIONS + " functions");
        });
    }

    private static Answer delete(Keyspace keyspace, Words words) {
        if (words.size() != 3) {
            throw CommandError.arity("function|delete");
        }
        String name = new String(words.get(2), ISO_8859_1);
        List<Library> all = libraries(keyspace);
        require(all.removeIf(each -> each.name().equals(name)), "Library not found");
        keyspace.setLibraries(all);
        return Answer.OK;
    }

    private static Answer flush(Keyspace keyspace, Words words) {
        require(
                words.size() == (words.is(2, "SYNC") || words.is(2, "ASYNC") ? 3 : 2),
                "FUNCTION FLUSH only supports SYNC|ASYNC option");
        keyspace.setLibraries(List.of());
        return Answer.OK;
    }

    private static Answer list(Keyspace keyspace, Words words) {
        List<Library> all = libraries(keyspace);
        Set<String> options = new TreeSet<>();
        for (int at = 2; at < words.size(); at++) {
            boolean isKnown = words.is(at, "WITHCODE") || words.is(at, "LIBRARYNAME");
            require(isKnown && options.add(words.option(at)), "Unknown argument " + words.text(at));
            if (words.is(at, "LIBRARYNAME")) {
                at++;
                require(at < words.size(), "library name argument was not given");
                String pattern = new String(words.get(at), ISO_8859_1).toLowerCase(Locale.ROOT);
                all.forEach(each ->
                        keyspace.spend((long) pattern.length() * each.name().length()));
                var glob = new Glob(pattern);
                all.removeIf(each -> !glob.matches(each.name().toLowerCase(Locale.ROOT)));
            }
        }
        return Answer.array(all.stream().map(each -> shown(each, options)).toList());
    }

    private static Answer shown(Library library, Set<String> options) {
        List<Answer> fields = new ArrayList<>();
        Stream.of("library_name", library.name(), "engine", "LUA", "functions").forEach(it -> fields.add(bulk(it)));
        fields.add(Answer.array(
                library.functions().stream().map(FunctionCommands::shown).toList()));
        if (options.contains("WITHCODE")) {
            fields.addAll(List.of(bulk("library_code"), bulk(library.text())));
        }
        return new Answer.Pairs(fields);
    }

    private static Answer shown(Member function) {
        var flags = new Answer.Members(
                function.flags().stream().<Answer>map(Answer.Status::new).toList());
        return new Answer.Pairs(List.of(
                bulk("name"),
                bulk(function.name()),
                bulk("description"),
                bulk(function.description()),
                bulk("flags"),
                flags));
    }

    private static Answer bulk(@Nullable String text) {
        return text == null ? Answer.NIL : Answer.bulk(text.getBytes(ISO_8859_1));
    }
}
