package dev.kvorum.server.resp.wire;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a command is wrong and was not carried out. The message is the error line for the client, without the
 * minus with which it begins.
 */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int SHOWN_CHARACTERS = 128;
    private static final Pattern WITHOUT_CODE = Pattern.compile("ERR (?![a-z]+_)");

    public Refusal(String line) {
        super(line, null, false, false);
    }

    /** Throws the error line of a check, if it has given one. */
    public static void throwIfAny(@Nullable String line) {
        if (line != null) {
            throw new Refusal(line);
        }
    }

    /**
     * The error for an argument that is not allowed at its position. The detail names the argument and says what is
     * allowed.
     */
    public static Refusal syntax(String detail) {
        return new Refusal("ERR syntax error: " + detail);
    }

    /** The error for a subcommand that does not exist, or has the wrong number of arguments. */
    public static Refusal subcommand(String command, String subcommand, List<String> known) {
        if (known.contains(subcommand)) {
            return new Refusal("ERR wrong number of arguments for '" + command + '|' + subcommand + "' command");
        }
        String shown = subcommand.substring(0, Math.min(subcommand.length(), SHOWN_CHARACTERS));
        return new Refusal("ERR unknown subcommand '" + shown + "'; use one of "
                + String.join(", ", known).toUpperCase(Locale.ROOT));
    }

    public String line() {
        return String.valueOf(getMessage());
    }

    /** Whether Redis has this error too, for a wrong argument. Kvorum's own have a code, or another prefix. */
    public boolean isOfRedis() {
        return WITHOUT_CODE.matcher(line()).lookingAt();
    }
}
