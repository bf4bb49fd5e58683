package dev.kvorum.cli.destination;

/** One key cannot be written this way. The message is for the user. */
final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1;

    Refused(String cause) {
        super(cause);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
