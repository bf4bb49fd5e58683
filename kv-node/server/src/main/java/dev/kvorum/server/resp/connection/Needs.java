package dev.kvorum.server.resp.connection;

import dev.kvorum.server.resp.wire.Refusal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The {@link Need} of a command, and of each of its subcommands. A subcommand that is not declared here cannot run.
 *
 * @param alone applies if the command has no subcommands, or is sent without one
 */
public record Needs(Need alone, SequencedMap<String, Need> subcommands) {

    public static Needs of(Need alone) {
        return new Needs(alone, new LinkedHashMap<>());
    }

    /** A copy with further subcommands, named in lower case. */
    public Needs with(Need need, String... names) {
        SequencedMap<String, Need> all = new LinkedHashMap<>(subcommands);
        Stream.of(names).forEach(name -> all.put(name, need));
        return new Needs(alone, all);
    }

    /** The error for a subcommand that does not exist, or has the wrong number of arguments. */
    public Refusal refusal(Arguments arguments) {
        return Refusal.subcommand(arguments.word(0), arguments.word(1), List.copyOf(subcommands.keySet()));
    }

    /** What the command needs with these arguments. Throws a {@link Refusal} for an unknown subcommand. */
    public Need given(Arguments arguments) {
        Need need = subcommands.isEmpty() || arguments.count() == 1 ? alone : subcommands.get(arguments.word(1));
        if (need == null) {
            throw refusal(arguments);
        }
        return need;
    }
}
