package dev.kvorum.operator.act;

/** A write was not sent because this operator is not the leader, and another operator may be acting. The pass ends. */
public final class NotLeadingException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public NotLeadingException() {
        super("this operator is not the leader");
    }
}
