package dev.kvorum.server.peer;

import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ErrorCode;
import org.jspecify.annotations.Nullable;

/** What a client gets if there is no memory to pass its reply on. Otherwise it would wait until its deadline. */
public final class LostReplies {

    public static final ClientReply ERROR =
            ClientReply.Failed.unknown(ErrorCode.OVERLOADED, "this node has no memory for the reply");

    private LostReplies() {}

    /** Null if the message is no reply to a forwarded request. */
    public static @Nullable ReplicationMessage inPlaceOf(ReplicationMessage message) {
        return message instanceof Forwarded || message instanceof LeaderMessage.Unconfirmed
                ? new Forwarded(message.id(), ERROR)
                : null;
    }
}
