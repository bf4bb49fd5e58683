package dev.kvorum.server.resp.connection;

import dev.kvorum.core.redis.KeyPlaces;
import java.util.List;

/**
 * The definition of one Redis command. The server uses it to find the command, to check its arguments and to describe
 * it to clients.
 *
 * @param name in lower case
 * @param arity number of arguments, the name included; negative for a minimum
 * @param flags as Redis names them, such as {@code readonly}
 * @param keys which arguments are keys
 * @param group under which {@code COMMAND DOCS} lists the command
 */
public record Command(
        String name,
        int arity,
        List<String> flags,
        KeyPlaces keys,
        Needs needs,
        String group,
        String summary,
        Handler handler) {

    /**
     * Carries out a command whose number of arguments has been checked. It may throw a {@code Refusal}, which becomes
     * the error reply, only before it has queued a reply: the client expects one reply per command.
     */
    @FunctionalInterface
    public interface Handler {
        void run(RespConnection connection, Arguments arguments);
    }

    public boolean hasKeys() {
        return keys.first() > 0 || keys.movable() != null;
    }

    public boolean accepts(int arguments) {
        return arity >= 0 ? arguments == arity : arguments >= -arity;
    }
}
