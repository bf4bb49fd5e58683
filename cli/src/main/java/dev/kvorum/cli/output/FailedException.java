package dev.kvorum.cli.output;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Ends the command with exit code 1. The message is all that the user sees, so it says what to do next. */
public class FailedException extends RuntimeException {

    public FailedException(String message) {
        super(message);
    }

    public FailedException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Also sets the thread's interrupt flag again. */
    public static FailedException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new FailedException("interrupted", cause);
    }

    /** The cause in words for the user. The messages of the JDK often lack it, or are missing. */
    public static String describe(Throwable failure) {
        return switch (failure) {
            case UncheckedIOException wrapped -> describe(Objects.requireNonNull(wrapped.getCause()));
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case FileAlreadyExistsException present -> present.getFile() + " exists already";
            case AccessDeniedException denied -> denied.getFile() + ": permission denied";
            case ConnectException refused -> Objects.requireNonNullElse(refused.getMessage(), "no connection");
            default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        };
    }
}
