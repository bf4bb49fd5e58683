package dev.kvorum.server.door;

import dev.kvorum.core.node.link.InquiryMessage;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.function.BiConsumer;

/** Carries questions about Redis clients between nodes. Called on any thread, never blocks, and may lose messages. */
public interface Peers {

    /** The other nodes that seem to run; none while the feature level allows no inquiries. */
    List<NodeId> others();

    /** False for a node that is suspect, dead or gone. */
    boolean isAlive(NodeId node);

    void send(NodeId to, InquiryMessage message);

    /** Sets the receiver of all messages, which is called on another thread. */
    void listen(BiConsumer<NodeId, InquiryMessage> receiver);
}
