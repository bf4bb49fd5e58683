package dev.kvorum.client.wire;

import dev.kvorum.client.error.ErrorCode;
import dev.kvorum.client.error.KvorumException;
import dev.kvorum.client.error.Outcome;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the error replies of a node, over RESP or HTTP, into exceptions. The outcome is "unknown" unless the error
 * proves that the request had no effect.
 */
final class Failures {

    private static final Set<String> REFUSING_PREFIXES = Set.of("CLUSTERDOWN", "LOADING", "READONLY", "BUSY");
    private static final Set<ErrorCode> REFUSING_CODES = Set.of(
            ErrorCode.BAD_REQUEST,
            ErrorCode.KEY_TOO_LARGE,
            ErrorCode.VALUE_TOO_LARGE,
            ErrorCode.BUCKET_UNKNOWN,
            ErrorCode.BUCKET_FULL,
            ErrorCode.SIBLING_LIMIT,
            ErrorCode.PRECONDITION_FAILED,
            ErrorCode.IDEMPOTENCY_MISMATCH,
            ErrorCode.CROSS_SLOT,
            ErrorCode.NODES_TOO_OLD,
            ErrorCode.TLS_REQUIRED);

    /** The refusals that Redis has a prefix of its own for. */
    private static final Map<String, ErrorCode> CODE_OF_PREFIX = Map.of(
            "WRONGTYPE", ErrorCode.WRONG_KIND,
            "NOAUTH", ErrorCode.UNAUTHENTICATED,
            "WRONGPASS", ErrorCode.UNAUTHENTICATED,
            "NOPERM", ErrorCode.FORBIDDEN);

    /** Matches the errors for invalid arguments that nodes word exactly as Redis does, without a Kvorum error code. */
    private static final Pattern BAD_REQUEST =
            Pattern.compile("ERR (value is not an integer|increment or decrement would overflow|invalid expire)");

    /**
     * How long to wait before a retry, by error code. A node sends these times over HTTP, but RESP has no such field.
     */
    private static final Map<ErrorCode, Integer> RETRY_AFTER_MS = Map.of(
            ErrorCode.QUORUM_UNAVAILABLE, 200,
            ErrorCode.SESSION_BEHIND, 200,
            ErrorCode.OVERLOADED, 200,
            ErrorCode.STARTING, 200,
            ErrorCode.STORAGE_FULL, 1_000,
            ErrorCode.BUCKET_FULL, 1_000,
            ErrorCode.FENCED, 1_000,
            ErrorCode.POSSIBLE_LOSS, 1_000);

    /** How the errors of the {@code KV.*} commands end. */
    private static final Pattern OUTCOME = Pattern.compile(" \\[(not_applied|unknown)]$");

    private static final Pattern TOO_OLD = Pattern.compile("(?i)ERR unknown command 'KV\\.");

    private Failures() {}

    /** Reads an error line of RESP: a prefix, the code and the detail. */
    static KvorumException ofLine(String line) {
        String[] words = line.split(" ", 3);
        ErrorCode ofPrefix = CODE_OF_PREFIX.get(words[0]);
        if (ofPrefix != null) {
            return KvorumException.notApplied(ofPrefix, line);
        }
        if (BAD_REQUEST.matcher(line).lookingAt()) {
            return KvorumException.notApplied(ErrorCode.BAD_REQUEST, line);
        }
        if (TOO_OLD.matcher(line).lookingAt()) {
            return KvorumException.notApplied(ErrorCode.NODES_TOO_OLD, "the node has no KV commands; update it");
        }
        ErrorCode code = words.length < 3 ? ErrorCode.UNEXPECTED : ErrorCode.of(words[1]);
        Matcher told = OUTCOME.matcher(code == ErrorCode.UNEXPECTED ? line : words[2]);
        boolean refused = told.find()
                ? told.group(1).equals("not_applied")
                : REFUSING_PREFIXES.contains(words[0]) || REFUSING_CODES.contains(code);
        return new KvorumException(
                code,
                refused ? Outcome.NOT_APPLIED : Outcome.UNKNOWN,
                told.replaceFirst(""),
                RETRY_AFTER_MS.getOrDefault(code, 0));
    }

    /** Reads a body of the type {@code application/problem+json}. */
    static KvorumException ofProblem(int status, Buffer body) {
        try {
            JsonObject problem = new JsonObject(body);
            String code = problem.getString("code", "");
            return new KvorumException(
                    code.equals("path_unknown") ? ErrorCode.NODES_TOO_OLD : ErrorCode.of(code),
                    "not_applied".equals(problem.getString("outcome")) ? Outcome.NOT_APPLIED : Outcome.UNKNOWN,
                    problem.getString("detail", "HTTP status " + status),
                    problem.getInteger("retryAfterMs", 0));
        } catch (RuntimeException foreign) {
            return KvorumException.unknown(
                    ErrorCode.UNEXPECTED, "HTTP status " + status + " from a server that is not a Kvorum node");
        }
    }
}
