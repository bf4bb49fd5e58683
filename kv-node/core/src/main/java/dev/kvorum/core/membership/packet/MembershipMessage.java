package dev.kvorum.core.membership.packet;

import dev.kvorum.core.ring.NodeId;
import java.util.List;

/**
 * The messages of the membership protocol. The node that asks chooses the sequence number, and the answer repeats it.
 */
public sealed interface MembershipMessage {

    /** Asks the receiver for an {@link Ack}, over the transport by which this message came. */
    record Ping(long sequence) implements MembershipMessage {}

    /** Asks the receiver to ping {@code target}, because the sender got no answer from that node. */
    record PingRequest(long sequence, NodeId target) implements MembershipMessage {}

    /** Answers a {@link Ping}, or tells the sender of a {@link PingRequest} that its target answered. */
    record Ack(long sequence) implements MembershipMessage {}

    /**
     * Tells the sender of a {@link PingRequest} that the target did not answer the indirect ping either. Receiving it
     * shows the prober that its own network works, so it does not count the failed probe against its own health.
     */
    record Nack(long sequence) implements MembershipMessage {}

    /** An empty message, sent only for the gossip that is piggybacked on its packet. */
    record Gossip() implements MembershipMessage {}

    /**
     * Carries the sender's whole list of other members, and asks for the receiver's list in return. The sender's own
     * state is in the packet header.
     */
    record ExchangeRequest(List<Rumour> members) implements MembershipMessage {
        public ExchangeRequest {
            members = List.copyOf(members);
        }
    }

    /** Answers an {@link ExchangeRequest} with all that this node knows about other members. */
    record ExchangeReply(List<Rumour> members) implements MembershipMessage {
        public ExchangeReply {
            members = List.copyOf(members);
        }
    }
}
