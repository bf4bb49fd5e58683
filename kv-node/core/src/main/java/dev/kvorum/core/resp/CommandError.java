package dev.kvorum.core.resp;

import java.util.Locale;
import java.util.Objects;

/** Ends a command with one of Redis's error lines. The command then changes nothing. */
public final class CommandError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The line begins with its code, such as {@code ERR}. */
    public CommandError(String line) {
        super(line, null, false, false);
    }

    public static CommandError syntax() {
        return new CommandError("ERR syntax error");
    }

    public static CommandError wrongType() {
        return new CommandError("WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    public static CommandError noSuchKey() {
        return new CommandError("ERR no such key");
    }

    public static CommandError arity(String command) {
        return new CommandError("ERR wrong number of arguments for '" + command.toLowerCase(Locale.ROOT) + "' command");
    }

    public String line() {
        return Objects.requireNonNull(getMessage());
    }

    public Answer answer() {
        return Answer.error(line());
    }
}
