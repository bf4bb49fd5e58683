package dev.kvorum.core.node.lane;

import dev.kvorum.core.command.Audience;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.lane.LeaderMessage;
import dev.kvorum.core.lane.ReplicationMessage;
import dev.kvorum.core.pubsub.BrokerMessage;
import dev.kvorum.core.pubsub.VectorClock;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.ring.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * Sends the broker's {@link VectorClock} ahead of each forwarded request or reply that may publish or have published.
 * So a client's next message is stamped as later than its last, whichever nodes they leave from. Each event loop has
 * one, because the frames of different loops can overtake each other.
 */
public final class ClockSender {
    private final BiPredicate<NodeId, BrokerMessage> link;
    private final Map<NodeId, VectorClock> told = new HashMap<>();

    /** @param link sends in order with the lanes' messages, and returns false if it has no room */
    public ClockSender(BiPredicate<NodeId, BrokerMessage> link) {
        this.link = link;
    }

    /** A link has opened or closed, so what was last sent to this node may be lost. */
    public void forget(NodeId node) {
        told.remove(node);
    }

    public void before(NodeId to, ReplicationMessage message, VectorClock clock, Audience audience) {
        if (clock.size() > 0
                && mayPublish(message, audience)
                && !clock.equals(told.get(to))
                && link.test(to, new BrokerMessage.Clock(clock))) {
            told.put(to, clock);
        }
    }

    private static boolean mayPublish(ReplicationMessage message, Audience audience) {
        if (message instanceof ReplicationMessage.Forward forward) {
            Operation operation = forward.request().operation();
            return Programs.isProgram(operation) || (operation instanceof Operation.Write && audience.wantsEvents());
        }
        if (message instanceof ReplicationMessage.Forwarded forwarded) {
            ClientReply reply = forwarded.reply();
            return reply instanceof ClientReply.Written
                    ? audience.wantsEvents()
                    : !(reply instanceof ClientReply.Value || reply instanceof ClientReply.Participated);
        }
        return message instanceof LeaderMessage.Verdict;
    }
}
