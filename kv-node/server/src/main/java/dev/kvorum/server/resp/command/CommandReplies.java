package dev.kvorum.server.resp.command;

import dev.kvorum.core.redis.Glob;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.CommandTable;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The replies to {@code COMMAND} and its subcommands, which describe the command table to clients. */
final class CommandReplies {

    private static final int ROW_BYTES = 128;

    private static final Set<String> MOVES = Set.of("lmove", "blmove", "rpoplpush", "brpoplpush", "smove");

    /** These commands find their subcommand only when they run, because all need the same permission. */
    private static final Map<String, List<String>> UNDECLARED_SUBCOMMANDS = Map.of(
            "xgroup", List.of("create", "createconsumer", "delconsumer", "destroy", "setid"),
            "xinfo", List.of("consumers", "groups", "stream"),
            "script", List.of("exists", "flush", "kill", "load", "show"),
            "memory", List.of("malloc-stats", "stats", "usage"));

    private CommandReplies() {}

    /**
     * The reply to {@code COMMAND} and {@code COMMAND INFO}: the description of each named command, or null for an
     * unknown one. Without names, it describes all commands.
     */
    static Reply rows(CommandTable table, List<String> names) {
        List<@Nullable Command> rows = new ArrayList<>(names.isEmpty() ? table.all() : List.of());
        names.forEach(name -> rows.add(table.find(name)));
        return new Reply.Sized(ROW_BYTES * rows.size(), out -> {
            out.array(rows.size());
            rows.forEach(row -> row(row, out));
        });
    }

    /** {@code COMMAND DOCS}: a map from each name to its documentation. */
    static Reply docs(CommandTable table, List<String> names) {
        List<Command> shown = table.all().stream()
                .filter(command -> names.isEmpty() || names.contains(command.name()))
                .toList();
        return new Reply.Sized(ROW_BYTES * shown.size(), out -> {
            out.map(shown.size());
            for (Command command : shown) {
                out.bulk(command.name());
                out.map(3);
                out.bulk("summary");
                out.bulk(command.summary());
                out.bulk("since");
                out.bulk("1.0.0");
                out.bulk("group");
                out.bulk(command.group());
            }
        });
    }

    /** {@code COMMAND LIST}, with or without {@code FILTERBY}. */
    static Reply list(CommandTable table, Arguments arguments) {
        boolean isFiltered = arguments.count() == 5 && arguments.word(2).equals("filterby");
        Stream<String> names = switch (isFiltered ? arguments.word(3) + ' ' : arguments.count() == 2 ? "all" : "") {
            case "all" -> names(table, _ -> true);
            case "module " -> Stream.empty();
            case "aclcat " -> names(table, command -> categories(command).anyMatch(arguments.word(4)::equals));
            case "pattern " -> names(table, _ -> true).filter(new Glob(arguments.word(4))::matches);
            default -> throw Refusal.syntax("use FILTERBY with one of MODULE name, ACLCAT category or PATTERN pattern");
        };
        return Reply.array(names.map(Reply::bulk).toList());
    }

    /** The names of the chosen commands and of their subcommands. */
    static Stream<String> names(CommandTable table, Predicate<Command> chosen) {
        return table.all().stream()
                .filter(chosen)
                .flatMap(command -> Stream.concat(
                        Stream.of(command.name()), subcommands(command).map(each -> command.name() + '|' + each)));
    }

    private static Stream<String> subcommands(Command command) {
        return Stream.concat(
                command.needs().subcommands().keySet().stream(),
                UNDECLARED_SUBCOMMANDS.getOrDefault(command.name(), List.of()).stream());
    }

    /** The command's ACL categories, which follow from its group and its flags. */
    static Stream<String> categories(Command command) {
        String group =
                command.group().equals("generic") ? "keyspace" : command.group().replace("-", "");
        Stream<String> flags = command.flags().stream().filter(List.of("readonly", "write", "blocking")::contains);
        return Stream.concat(Stream.of(group), flags.map(flag -> flag.equals("readonly") ? "read" : flag));
    }

    /** {@code COMMAND GETKEYS}, by which cluster clients route a command with movable keys. */
    static Reply keys(CommandTable table, Arguments asked) {
        return Reply.array(IntStream.of(places(table, asked))
                .mapToObj(at -> Reply.bulk(asked.bytes(at)))
                .toList());
    }

    /** {@code COMMAND GETKEYSANDFLAGS}. */
    static Reply keysAndFlags(CommandTable table, Arguments asked) {
        int[] places = places(table, asked);
        Command command = Objects.requireNonNull(table.find(asked));
        List<Answer> keys = new ArrayList<>();
        for (int key = 0; key < places.length; key++) {
            Stream<Answer> flags =
                    Stream.of(keyFlags(command, key).split(" ", -1)).map(Answer.Status::new);
            keys.add(Answer.array(Answer.bulk(asked.bytes(places[key])), new Answer.Members(flags.toList())));
        }
        return Reply.of(new Answer.Array(keys));
    }

    /** Most writes are only said to update their keys, where Redis tells insertions and deletions apart. */
    private static String keyFlags(Command command, int key) {
        if (MOVES.contains(command.name())) {
            return key == 0 ? "RW access delete" : "RW insert";
        }
        if (command.name().endsWith("store") || command.name().equals("bitop")) {
            return key == 0 ? "OW update" : "RO access";
        }
        Need need = command.needs().alone();
        return need == Need.READ ? "RO access" : need == Need.WRITE ? "RW update" : "RW access update";
    }

    private static int[] places(CommandTable table, Arguments asked) {
        Command command = table.find(asked);
        if (command == null) {
            throw new Refusal("ERR Invalid command specified");
        }
        if (!command.hasKeys()) {
            throw new Refusal("ERR The command has no key arguments");
        }
        if (!command.accepts(asked.count())) {
            throw new Refusal("ERR Invalid number of arguments specified for command");
        }
        int[] places = asked.places(command.keys());
        if (places.length == 0 && !command.group().equals("scripting")) {
            throw new Refusal("ERR Invalid arguments specified for command");
        }
        return places;
    }

    private static void row(@Nullable Command command, RespWriter out) {
        if (command == null) {
            out.nothing();
            return;
        }
        out.array(10);
        out.bulk(command.name());
        out.number(command.arity());
        out.array(command.flags().size());
        command.flags().forEach(out::simple);
        out.number(command.keys().first());
        out.number(command.keys().last());
        out.number(command.keys().step());
        for (int unused = 0; unused < 4; unused++) {
            // Redis lists categories, tips, key specifications and subcommands here. Clients work without them.
            out.array(0);
        }
    }
}
