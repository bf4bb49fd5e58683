package dev.kvorum.core.command;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;

/** The replies to writes with an id. */
public final class Receipts {

    static final Failed MISMATCH =
            Failed.notApplied(ErrorCode.IDEMPOTENCY_MISMATCH, "this idempotency key was used for another request");

    private Receipts() {}

    static Failed tooLarge(int mostBytes) {
        return Failed.notApplied(
                ErrorCode.VALUE_TOO_LARGE,
                "the reply to a request with an idempotency key may have at most " + mostBytes + " bytes");
    }
}
