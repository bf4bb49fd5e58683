package dev.kvorum.client.error;

import java.util.stream.Stream;

/** Why a request failed. Constants without a comment are the nodes' codes: see {@code docs/reference/errors.md}. */
public enum ErrorCode {
    BAD_REQUEST,
    KEY_TOO_LARGE,
    VALUE_TOO_LARGE,
    BUCKET_UNKNOWN,
    PRECONDITION_FAILED,
    SIBLING_LIMIT,
    WRONG_KIND,
    QUORUM_UNAVAILABLE,
    SESSION_BEHIND,
    POSSIBLE_LOSS,
    OVERLOADED,
    STORAGE_FULL,
    BUCKET_FULL,
    FENCED,
    STARTING,
    /** The deadline of the node or of the client has passed. */
    TIMEOUT,
    /** The request was not sent, because there was no connection. */
    UNREACHABLE,
    /** The connection broke or fell silent after the request was sent. */
    CONNECTION_LOST,
    /** The client already has as many unfinished requests as its option {@code openRequests} allows. */
    QUEUE_FULL,
    /** The client was closed. */
    CLOSED,
    /** Some slots got another home during a scan, so the scan could have missed keys. */
    HOMES_CHANGED,
    /** The client does not understand the answer. It may be an error that a later release has added. */
    UNEXPECTED,
    UNAUTHENTICATED,
    FORBIDDEN,
    RATE_LIMITED,
    TLS_REQUIRED,
    /** The client does not accept the node's certificate, or the node not the client's, or the port speaks no TLS. */
    TLS_FAILED,
    IDEMPOTENCY_MISMATCH,
    CROSS_SLOT,
    /** The node's release, or the cluster's feature level, lacks what the request needs. */
    NODES_TOO_OLD;

    /** Whether the client cannot use the node for any request until credentials, certificates or settings change. */
    public boolean shutsOut() {
        return this == UNAUTHENTICATED || this == TLS_REQUIRED || this == TLS_FAILED;
    }

    /** Parses an error code as nodes send it, such as {@code bad_request}. An unknown one gives {@link #UNEXPECTED}. */
    public static ErrorCode of(String word) {
        return Stream.of(values())
                .filter(code -> code.name().equalsIgnoreCase(word))
                .findFirst()
                .orElse(UNEXPECTED);
    }
}
