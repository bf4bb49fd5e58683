package dev.kvorum.core.node.lane;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Client requests that arrived at this event loop and are carried out by another loop of the node. If that loop hangs,
 * this class answers the requests with a timeout error when their deadline has passed.
 */
final class LoopRequests {

    /**
     * How many milliseconds this event loop waits beyond a request's timeout, so that the answer of the loop that
     * carries out the request can still arrive.
     */
    private static final int GRACE_MS = 250;

    private static final int LOOK_EVERY_MS = 100;

    private record Away(boolean isRead, long untilMs) {}

    private final Map<Long, Away> away = new LinkedHashMap<>();
    private long lookAtMs;

    void add(long nowMs, long requestId, ClientRequest request) {
        boolean isRead = request.operation().isRead();
        away.put(requestId, new Away(isRead, nowMs + request.timeoutMs() + GRACE_MS));
    }

    void prolong(long requestId, int moreMs) {
        away.computeIfPresent(requestId, (_, request) -> new Away(request.isRead(), request.untilMs() + moreMs));
    }

    /**
     * Called when the event loop that carried out the request has answered. Returns false if the answer is too late,
     * and the client has already been sent a timeout error.
     */
    boolean end(long requestId) {
        return away.remove(requestId) != null;
    }

    /** Sends a timeout error for each request that was passed to another event loop and not answered in time. */
    void tick(long nowMs, BiConsumer<Long, ClientReply> answer) {
        if (away.isEmpty() || nowMs < lookAtMs) {
            return;
        }
        lookAtMs = nowMs + LOOK_EVERY_MS;
        for (Map.Entry<Long, Away> entry : List.copyOf(away.entrySet())) {
            if (entry.getValue().untilMs() <= nowMs) {
                away.remove(entry.getKey());
                answer.accept(entry.getKey(), late(entry.getValue()));
            }
        }
    }

    private static Failed late(Away request) {
        String detail = "the event loop of this node that serves the shard does not answer";
        return request.isRead()
                ? Failed.notApplied(ErrorCode.TIMEOUT, detail)
                : Failed.unknown(ErrorCode.TIMEOUT, detail);
    }
}
