package dev.kvorum.server.resp.connection;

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
        Keys keys,
        Needs needs,
        String group,
        String summary,
        Handler handler) {

    /**
     * Which arguments are keys, as Redis describes it: the positions of the first and the last key, and the step
     * between keys. A first position of 0 means no keys; a last one of -1 means the last argument.
     */
    public record Keys(int first, int last, int step) {
        public static final Keys NONE = new Keys(0, 0, 0);
        public static final Keys ONE = new Keys(1, 1, 1);
        public static final Keys ALL = new Keys(1, -1, 1);
        public static final Keys PAIRS = new Keys(1, -1, 2);
    }

    /**
     * Carries out a command whose number of arguments has been checked. It may throw a {@code Refusal}, which becomes
     * the error reply, only before it has queued a reply: the client expects one reply per command.
     */
    @FunctionalInterface
    public interface Handler {
        void run(RespConnection connection, Arguments arguments);
    }

    public boolean accepts(int arguments) {
        return arity >= 0 ? arguments == arity : arguments >= -arity;
    }
}
