package dev.kvorum.cli.output;

/** Ends the command with exit code 2, for a mistake in its arguments that the parser cannot see. */
public final class MisuseException extends RuntimeException {

    public MisuseException(String message) {
        super(message);
    }
}
