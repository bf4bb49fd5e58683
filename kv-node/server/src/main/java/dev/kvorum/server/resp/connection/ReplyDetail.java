package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Explanation;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;
import java.util.List;
import java.util.Map;

/** How much a reply tells beyond what Redis would. */
enum ReplyDetail {
    REDIS,
    /** For {@code KV.*} commands: an error ends in its outcome, which the prefix alone does not always tell. */
    WITH_OUTCOME,
    /** The reply, or the error, comes in an array with its explanation. */
    EXPLAINED;

    Reply explained(Reply reply, ClientReply answer) {
        if (this != EXPLAINED) {
            return reply;
        }
        Explanation explanation = answer.explanation();
        return Reply.array(List.of(reply, explanation == null ? Reply.NOTHING : field(explanation.fields())));
    }

    private static Reply field(Object value) {
        if (value instanceof Map<?, ?> fields) {
            return Reply.map(
                    fields.keySet().stream().map(String::valueOf).toList(),
                    fields.values().stream().map(ReplyDetail::field).toList());
        }
        if (value instanceof List<?> elements) {
            return Reply.array(elements.stream().map(ReplyDetail::field).toList());
        }
        return value instanceof Long number ? Reply.number(number) : Reply.bulk(value.toString());
    }

    String line(ClientReply.Failed failed) {
        return ErrorLines.of(failed)
                + (this == REDIS ? "" : " [" + failed.outcome().word() + ']');
    }
}
