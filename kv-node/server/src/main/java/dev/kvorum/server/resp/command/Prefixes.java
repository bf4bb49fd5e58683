package dev.kvorum.server.resp.command;

import dev.kvorum.server.door.BucketName;
import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.Command;
import dev.kvorum.server.resp.connection.Need;
import dev.kvorum.server.resp.connection.RespConnection;
import dev.kvorum.server.resp.wire.Refusal;
import dev.kvorum.server.value.Options;
import org.jspecify.annotations.Nullable;

/** {@code KV.BUCKET name}, {@code KV.ONCE id} and {@code KV.EXPLAIN} in front of one command. */
final class Prefixes {

    /** The handler of {@code KV.ONCE} and {@code KV.EXPLAIN} runs only if {@link #take} has left them. */
    static final Command.Handler REPEATED = (connection, arguments) -> {
        throw new Refusal("ERR bad_request " + arguments.shown(0) + " is given twice");
    };

    private @Nullable BucketName bucket;
    private byte @Nullable [] id;
    private boolean explain;

    /** Takes the prefixes, each once, and returns what follows them. */
    Arguments take(Arguments all) {
        String word = all.word(0);
        if (word.equals("kv.bucket") && bucket == null && all.count() > 2) {
            bucket = BucketCommands.name(all);
            return take(all.behind(2));
        }
        if (word.equals("kv.once") && id == null && all.count() > 2) {
            id = all.bytes(1);
            return take(all.behind(2));
        }
        if (word.equals("kv.explain") && !explain && all.count() > 1) {
            explain = true;
            return take(all.behind(1));
        }
        return all;
    }

    static boolean mayBeOne(Command command) {
        return !command.hasKeys() && command.name().startsWith("kv.");
    }

    void apply(Command command, RespConnection connection, Arguments arguments) {
        boolean isExec = command.name().equals("exec");
        if (bucket != null) {
            Need need = command.needs().given(arguments);
            require(need != Need.NOTHING && need != Need.LOGIN, "KV.BUCKET name", "a command on keys", command);
            connection.choices().use(bucket);
            connection.choices().share();
        }
        if (id != null) {
            require(isExec || command.flags().contains("write"), "KV.ONCE id", "a write or EXEC", command);
            connection
                    .choices()
                    .use(options ->
                            options.withId(connection.admission().visitor().user(), id));
        }
        if (explain) {
            boolean hasKeys = command.hasKeys() && !command.name().equals("watch");
            require(isExec || hasKeys, "KV.EXPLAIN", "a read, a write or EXEC", command);
            connection.choices().use(Options::explained);
        }
    }

    private static void require(boolean fits, String prefix, String what, Command command) {
        if (!fits) {
            throw new Refusal("ERR bad_request " + prefix + " goes before " + what + ", not '" + command.name() + "'");
        }
    }
}
