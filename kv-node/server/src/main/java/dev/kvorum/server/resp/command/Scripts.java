package dev.kvorum.server.resp.command;

import dev.kvorum.server.resp.connection.Arguments;
import dev.kvorum.server.resp.connection.RespConnection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Refuses scripting commands such as {@code EVAL} with a specific error instead of {@code ERR unknown command}. After
 * that generic error, the client library Redisson would resend the script in another form, at once and for ever.
 */
final class Scripts {

    static final Set<String> NAMES = new TreeSet<>(
            List.of("eval", "evalsha", "eval_ro", "evalsha_ro", "script", "fcall", "fcall_ro", "function"));

    void refuse(RespConnection connection, Arguments arguments) {
        connection.refuse(refusal(arguments.text(0)));
    }

    static String refusal(String name) {
        return "ERR " + name.toUpperCase(Locale.ROOT) + " is not available: this release runs no scripts";
    }
}
