package dev.kvorum.core.request;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.version.Kind;
import dev.kvorum.core.version.Sibling;
import org.jspecify.annotations.Nullable;

/** Judges a write's reply at the home, which knows it before anything is stored. */
public final class ReplyLimit {

    /** What the reply to one step counts beside its values. */
    public static final int STEP_BYTES = 64;

    private static final int MAX_JOINED_BYTES = 1 << 20;

    public static final Failed NO_ROOM = Failed.notApplied(
            ErrorCode.OVERLOADED,
            "the write has not run, because this node has no memory for its reply: try again later");

    public static final Failed TOO_LARGE_TO_JOIN =
            Failed.notApplied(ErrorCode.VALUE_TOO_LARGE, "the replies of these commands are too large together");

    private ReplyLimit() {}

    /** Whether the operation may both change and return values. */
    public static boolean appliesTo(Operation operation) {
        return (operation instanceof Operation.Call
                        || operation instanceof Operation.Program
                        || operation instanceof Operation.WithPrevious)
                && !operation.onlyReads();
    }

    /** About the heap that the reply takes. All nodes find the same number. */
    public static long bytesOf(ClientReply reply) {
        return reply.heapBytes()
                + (long) STEP_BYTES
                        * (reply instanceof ClientReply.Ran ran ? ran.steps().size() : 1);
    }

    /** Why the request must not take effect with this reply; null if it may. */
    public static @Nullable Failed refusal(ClientRequest request, ClientReply reply) {
        boolean isJoined = request.isJoinedWrite();
        if (!isJoined && request.replyBytes() == 0) {
            return null;
        }
        long bytes = bytesOf(reply);
        if (isJoined && (bytes > MAX_JOINED_BYTES || isStreamed(reply))) {
            return TOO_LARGE_TO_JOIN;
        }
        return request.replyBytes() == 0 || bytes <= request.replyBytes() ? null : NO_ROOM.needing(bytes);
    }

    private static boolean isStreamed(ClientReply reply) {
        return switch (reply) {
            case ClientReply.Ran it -> it.steps().stream().anyMatch(ReplyLimit::isStreamed);
            case ClientReply.Answered it -> isStreamed(it.answer());
            case ClientReply.Value it -> isChunked(it.object().latest());
            case ClientReply.ConditionFailed it -> isChunked(it.object().latest());
            case ClientReply.Written it -> isChunked(it.result().previous());
            case ClientReply.Participated _, Failed _ -> false;
        };
    }

    private static boolean isStreamed(Answer answer) {
        return answer instanceof Answer.Streamed
                || (answer instanceof Answer.Array it && it.elements().stream().anyMatch(ReplyLimit::isStreamed));
    }

    private static boolean isChunked(@Nullable Sibling value) {
        return value != null && value.kind() == Kind.CHUNKED;
    }
}
