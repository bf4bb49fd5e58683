package dev.kvorum.local.launch.command;

/** A command line is wrong; the message says what is expected. */
public final class MisuseException extends Exception {

    private static final long serialVersionUID = 1;

    MisuseException(String message) {
        super(message);
    }
}
