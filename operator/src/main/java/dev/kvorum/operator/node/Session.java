package dev.kvorum.operator.node;

/**
 * This operator's session with the authority of one cluster, which works as a fencing token. The authority accepts
 * changes only from the operator that opened the latest session. So two installations of the operator cannot keep
 * undoing each other's changes.
 */
public sealed interface Session {

    /** This operator has not opened a session yet. */
    record None() implements Session {}

    /**
     * The authority has given this operator the session {@code number}. The operator sends it with each request that
     * changes the cluster, and the authority refuses the request if it has since opened a newer one.
     */
    record Open(long number) implements Session {}

    /**
     * Another operator has opened a later session, so the cluster refuses changes from this one. {@code why} is the
     * text of that refusal.
     */
    record Superseded(String why) implements Session {}
}
