package dev.kvorum.server.resp.wire;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.core.ring.BucketTraits;
import dev.kvorum.server.json.Problem;

/**
 * Formats a failed request as a RESP error line: a prefix that Redis clients act on, a stable error code, and the
 * detail. Clients retry by themselves after {@code CLUSTERDOWN}, {@code LOADING} and {@code READONLY}, so these
 * prefixes are used only if nothing was applied. Otherwise a retry could apply a write twice.
 */
public final class ErrorLines {

    /** In place of {@code nodes_too_old}, while a new cluster has not reached its feature level. */
    public static final String NEW_CLUSTER = "LOADING starting the nodes of this new cluster are still registering";

    /** The error for a command that would fit into the node's memory, if other clients had not taken it. */
    public static final String NO_ROOM = "BUSY overloaded this node is short of memory; try again";

    private ErrorLines() {}

    public static String of(Failed failed) {
        return prefix(failed.code(), failed.outcome())
                + ' '
                + failed.code().word()
                + ' '
                + failed.detail()
                + remedy(failed.code().word());
    }

    private static String prefix(ErrorCode code, Outcome outcome) {
        boolean unknown = outcome == Outcome.UNKNOWN;
        return switch (code) {
            case CROSS_SLOT -> unknown ? "ERR" : "CROSSSLOT";
            case IDEMPOTENCY_MISMATCH, NODES_TOO_OLD -> "ERR";
            case QUORUM_UNAVAILABLE -> unknown ? "NOQUORUM" : "CLUSTERDOWN";
            case STARTING, FENCED -> unknown ? "ERR" : "LOADING";
            case STORAGE_FULL -> unknown ? "ERR" : "READONLY";
            case BUCKET_FULL -> unknown ? "ERR" : "OOM";
            case OVERLOADED -> unknown ? "ERR" : "BUSY";
            case TIMEOUT -> "TIMEOUT";
            case WRONG_KIND -> "WRONGTYPE";
            case BAD_REQUEST,
                    KEY_TOO_LARGE,
                    VALUE_TOO_LARGE,
                    BUCKET_UNKNOWN,
                    SIBLING_LIMIT,
                    SESSION_BEHIND,
                    POSSIBLE_LOSS -> "ERR";
        };
    }

    /** The line for an error that both doors word alike. */
    public static String of(Problem problem) {
        return (problem.code().equals(ErrorCode.CROSS_SLOT.word()) ? "CROSSSLOT " : "ERR ")
                + problem.code()
                + ' '
                + problem.detail()
                + remedy(problem.code());
    }

    private static String remedy(String code) {
        return code.equals(ErrorCode.CROSS_SLOT.word()) ? BucketTraits.REDIS_REMEDY : "";
    }
}
