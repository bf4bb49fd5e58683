package dev.kvorum.core.redis.streams;

import dev.kvorum.core.redis.Keyspace;
import dev.kvorum.core.redis.Spec;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A subcommand of {@code XGROUP} or {@code XINFO}.
 *
 * @param arity as in a {@link Spec}
 * @param arguments as {@code HELP} shows them
 */
record Subcommand(String name, int arity, String arguments, String summary, Spec.Body body) {

    /** The command that consists of these subcommands and {@code HELP}. */
    static Spec.Body choosing(Subcommand... all) {
        List<Answer> help = Stream.of(all)
                .flatMap(each -> Stream.of(each.name + " " + each.arguments, "    " + each.summary))
                .<Answer>map(Answer.Status::new)
                .toList();
        List<Subcommand> known = new ArrayList<>(List.of(all));
        known.add(new Subcommand("HELP", 2, "", "", (_, _) -> Answer.array(help)));
        return (keyspace, words) -> {
            for (Subcommand each : known) {
                if (words.is(1, each.name)) {
                    return each.run(keyspace, words);
                }
            }
            throw new CommandError("ERR unknown subcommand '" + words.text(1) + "'. Try " + words.name() + " HELP.");
        };
    }

    static CommandError syntax(Words words) {
        return new CommandError("ERR unknown subcommand or wrong number of arguments for '" + words.text(1) + "'. Try "
                + words.name() + " HELP.");
    }

    private Answer run(Keyspace keyspace, Words words) {
        if (arity < 0 ? words.size() < -arity : words.size() != arity) {
            throw CommandError.arity(words.name() + "|" + name);
        }
        return body.run(keyspace, words);
    }
}
