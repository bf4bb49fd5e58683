package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Explanation;
import dev.kvorum.core.request.Outcome;
import dev.kvorum.server.door.CurrentRing;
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

    Reply reply(RespConnection connection, Shape shape, ClientReply answer) {
        Reply reply = answer instanceof ClientReply.Failed failed ? failure(connection, failed) : shape.of(answer);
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

    /** A command that a stopped pipeline has turned away gets no error either, even if its reply comes first. */
    Reply failure(RespConnection connection, ClientReply.Failed failed) {
        stopIfCloses(connection, failed);
        boolean closes = this == REDIS && connection.pipeline().isStopped();
        CurrentRing founded = connection.session().founded();
        if (failed.code() == ErrorCode.NODES_TOO_OLD && founded != null && founded.awaitsFirstLevel()) {
            return Reply.error(ErrorLines.NEW_CLUSTER);
        }
        return closes ? _ -> connection.breakOff() : Reply.error(line(failed));
    }

    /** Other errors with an unknown outcome would recur if a library reconnected and sent the command again. */
    void stopIfCloses(RespConnection connection, ClientReply.Failed failed) {
        boolean closes = this == REDIS
                && failed.outcome() == Outcome.UNKNOWN
                && (failed.code() == ErrorCode.QUORUM_UNAVAILABLE || failed.code() == ErrorCode.TIMEOUT)
                && connection.loop().config().closesAtUnknownOutcome(connection.session()::isSingleServer);
        if (closes) {
            connection.pipeline().stop();
        }
    }

    String line(ClientReply.Failed failed) {
        return ErrorLines.of(failed)
                + (this == REDIS ? "" : " [" + failed.outcome().word() + ']');
    }
}
