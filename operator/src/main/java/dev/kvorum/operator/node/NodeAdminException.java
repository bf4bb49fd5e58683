package dev.kvorum.operator.node;

import java.util.List;

/** A node could not be reached, or it refused a request. The message can be shown in the status of the KVCluster. */
public final class NodeAdminException extends RuntimeException {

    /** The whole message for a node that speaks no TLS, in a cluster that allows nothing else. */
    public static final String NO_TLS = "does not support TLS: its image is too old for this cluster";

    private static final long serialVersionUID = 1;

    private static final String SUPERSEDED = "session_superseded";
    private static final String UNKNOWN = "session_unknown";

    private final int status;
    private final String code;

    /** {@code status} is the HTTP status of the node's answer, or 0 if there was none. */
    public NodeAdminException(String message, int status) {
        this(message, status, "");
    }

    /** {@code code} is the field of that name in the node's error answer, such as {@code session_superseded}. */
    public NodeAdminException(String message, int status, String code) {
        super(message);
        this.status = status;
        this.code = code;
    }

    /** The code in the node's error answer; empty if it has none. */
    public String code() {
        return code;
    }

    /** Whether the cluster refused the request because another operator has opened a later session. */
    public boolean isSuperseded() {
        return code.equals(SUPERSEDED);
    }

    /**
     * Whether the authority refused the request because it does not know the operator's session. This happens after a
     * recovery by force has lost its latest log entries.
     */
    public boolean isSessionUnknown() {
        return code.equals(UNKNOWN);
    }

    /**
     * Whether the node answered with a 4xx status, for example because the request was malformed or meant for another
     * cluster. Sending the same request again would not help.
     */
    public boolean isRefusal() {
        return status >= 400 && status < 500;
    }

    /** Whether the request itself is malformed. */
    public boolean isMalformed() {
        return status == 400;
    }

    /**
     * Whether a bucket was refused because the answering node, or another, does not know redis or crossSlot. Release
     * 0.3.0 knows each, but takes both together for a mistake.
     */
    public boolean isTooOldForBucket() {
        String unknown = ".*(redis|crossSlot|pipelineOrder|config) is (no field of this document|not a known field).*"
                + "|.*crossSlot is true; leave out oneSlot, redis and .*";
        return code.equals("nodes_too_old")
                || (isMalformed() && String.valueOf(getMessage()).matches(unknown));
    }

    boolean isNotFound() {
        return status == 404;
    }

    /**
     * Whether the node refused only because the request came too early or was based on outdated state, such as removing
     * a node that still holds shards. This is not reported as a failure, and a later pass tries again.
     */
    public boolean isUntimely() {
        return List.of("node_votes", "node_owns_shards", "change_running", "stale")
                .contains(code);
    }
}
