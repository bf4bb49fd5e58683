package dev.kvorum.server.json;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Outcome;

/**
 * An error as HTTP clients see it: {@code application/problem+json} (RFC 9457).
 *
 * @param code a stable identifier of the error, for programs
 * @param detail for people: what happened, to what, and what to do next
 * @param outcome whether the request may have been applied despite the error
 * @param retryAfterMs 0 if waiting does not help
 */
public record Problem(int status, String code, String detail, Outcome outcome, int retryAfterMs) {

    /** The content type of {@link #toBytes}. */
    public static final String CONTENT_TYPE = "application/problem+json";

    /** An error that tells the client that its request has changed nothing. */
    public static Problem of(int status, String code, String detail) {
        return new Problem(status, code, detail, Outcome.NOT_APPLIED, 0);
    }

    public static Problem badRequest(String detail) {
        return of(400, ErrorCode.BAD_REQUEST.word(), detail);
    }

    /** The HTTP error for a read or write that failed, for example for lack of a quorum. */
    public static Problem of(ClientReply.Failed failed) {
        return new Problem(
                statusOf(failed.code()),
                failed.code().word(),
                failed.detail(),
                failed.outcome(),
                failed.retryAfterMs());
    }

    public byte[] toBytes() {
        JsonText json = new JsonText().beginObject();
        json.field("type", "about:blank");
        json.field("title", title());
        addTo(json);
        return json.endObject().toBytes();
    }

    /** Appends the fields that a result within a batch has too. */
    public void addTo(JsonText json) {
        json.field("status", status);
        json.field("detail", detail);
        json.field("code", code);
        json.field("outcome", outcome.word());
        if (retryAfterMs > 0) {
            json.field("retryAfterMs", retryAfterMs);
        }
    }

    /** This error as that of one part of a request. */
    public Problem in(String part) {
        return new Problem(status, code, part + ": " + detail, outcome, retryAfterMs);
    }

    private static int statusOf(ErrorCode code) {
        return switch (code) {
            case BAD_REQUEST -> 400;
            case BUCKET_UNKNOWN -> 404;
            case SIBLING_LIMIT, WRONG_KIND, NODES_TOO_OLD -> 409;
            case IDEMPOTENCY_MISMATCH -> 422;
            case CROSS_SLOT -> 400;
            case KEY_TOO_LARGE, VALUE_TOO_LARGE -> 413;
            case QUORUM_UNAVAILABLE, SESSION_BEHIND, POSSIBLE_LOSS, OVERLOADED, STORAGE_FULL, FENCED, STARTING -> 503;
            case BUCKET_FULL -> 503;
            case TIMEOUT -> 504;
        };
    }

    /**
     * The reason phrase of the status in RFC 9110, which RFC 9457 requires where {@code type} is {@code about:blank}.
     */
    private String title() {
        return switch (status) {
            case 400 -> "Bad Request";
            case 401 -> "Unauthorized";
            case 403 -> "Forbidden";
            case 404 -> "Not Found";
            case 405 -> "Method Not Allowed";
            case 408 -> "Request Timeout";
            case 409 -> "Conflict";
            case 412 -> "Precondition Failed";
            case 413 -> "Content Too Large";
            case 414 -> "URI Too Long";
            case 422 -> "Unprocessable Content";
            case 429 -> "Too Many Requests";
            case 431 -> "Request Header Fields Too Large";
            case 501 -> "Not Implemented";
            case 503 -> "Service Unavailable";
            case 504 -> "Gateway Timeout";
            default -> "Internal Server Error";
        };
    }
}
