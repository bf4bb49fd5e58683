package dev.kvorum.server.resp.command;

import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.CommandTable;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.resp.wire.Reply;
import dev.kvorum.server.resp.wire.RespWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The replies to {@code COMMAND} and its subcommands, which describe the command table to clients. */
final class CommandReplies {

    private static final int ROW_BYTES = 128;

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

    /** {@code COMMAND LIST}, which names subcommands too. */
    static Reply names(CommandTable table) {
        List<Reply> names = new ArrayList<>();
        for (Command command : table.all()) {
            names.add(Reply.bulk(command.name()));
            command.needs().subcommands().keySet().forEach(each -> names.add(Reply.bulk(command.name() + '|' + each)));
        }
        return Reply.array(names);
    }

    /** {@code COMMAND GETKEYS}, by which cluster clients route a command with movable keys. */
    static Reply keys(CommandTable table, Arguments asked) {
        Command command = asked.find(table);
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
        return Reply.array(
                IntStream.of(places).mapToObj(at -> Reply.bulk(asked.bytes(at))).toList());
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
