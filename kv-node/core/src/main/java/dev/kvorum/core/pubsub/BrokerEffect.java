package dev.kvorum.core.pubsub;

import dev.kvorum.core.ring.NodeId;
import java.util.List;

/** What a {@link Broker} asks of its shell. Effects for the same node or client must keep their order. */
public sealed interface BrokerEffect {
    record Send(NodeId to, BrokerMessage message) implements BrokerEffect {}

    /** These clients get the message, because they have subscribed to {@code topic}. */
    record Deliver(List<Long> clients, Topic topic, BrokerMessage.Published message) implements BrokerEffect {}

    /** These blocked clients must try the key again. */
    record Wake(List<Long> clients, Topic key, WakeCause cause) implements BrokerEffect {}

    record Synced(long client) implements BrokerEffect {}
}
