package dev.kvorum.local.launch.command;

/** A command failed. The message tells the user what happened, where, and what to do next. */
public final class FailedException extends Exception {

    private static final long serialVersionUID = 1;

    public FailedException(String message) {
        super(message);
    }
}
