package dev.kvorum.server.resp.connection;

import dev.kvorum.core.request.ClientReply;
import dev.kvorum.server.resp.wire.ErrorLines;
import dev.kvorum.server.resp.wire.Reply;

/** How much a reply tells beyond what Redis would. */
enum Manner {
    REDIS,
    /** For {@code KV.*} commands: an error ends in its outcome, which the prefix alone does not always tell. */
    WITH_OUTCOME;

    Reply reply(Shape shape, ClientReply answer) {
        return answer instanceof ClientReply.Failed failed ? Reply.error(line(failed)) : shape.of(answer);
    }

    String line(ClientReply.Failed failed) {
        return ErrorLines.of(failed)
                + (this == REDIS ? "" : " [" + failed.outcome().word() + ']');
    }
}
