package dev.kvorum.cli.format;

/** A line or a file cannot be read, or a pair cannot be written. The message is for the user. */
public final class FormatException extends RuntimeException {

    private static final long serialVersionUID = 1;

    FormatException(String message) {
        super(message);
    }

    String at(long line) {
        return "line " + line + ": " + getMessage();
    }
}
