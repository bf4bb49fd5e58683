package dev.kvorum.cli.resp;

/** An import or export cannot go on. The message is for the user. */
public final class TransferException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public TransferException(String message) {
        super(message);
    }
}
