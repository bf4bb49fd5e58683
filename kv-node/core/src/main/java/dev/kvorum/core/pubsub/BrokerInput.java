package dev.kvorum.core.pubsub;

import dev.kvorum.core.request.Notice;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What happens to a {@link Broker}. A client is the id of a connection to this node. */
public sealed interface BrokerInput {
    record Tick() implements BrokerInput {}

    /** The cluster's feature level allows the broker's messages from now on. */
    record Enabled() implements BrokerInput {}

    /** It also allows those of the {@link CausalOrder}. */
    record OrderEnabled() implements BrokerInput {}

    record LinkOpened(NodeId node) implements BrokerInput {}

    record LinkClosed(NodeId node) implements BrokerInput {}

    /** The link had no room for this message. */
    record Dropped(NodeId to, BrokerMessage message) implements BrokerInput {}

    record Received(NodeId from, BrokerMessage message) implements BrokerInput {}

    /** The client subscribes to these topics, or joins the lines of these keys. */
    record Join(long client, List<Topic> topics) implements BrokerInput {}

    /**
     * The client ends these subscriptions, or leaves these lines.
     *
     * @param served the key that has given an element to the client, and so may have another
     */
    record Leave(long client, List<Topic> topics, @Nullable Topic served) implements BrokerInput {
        public Leave(long client, List<Topic> topics) {
            this(client, topics, null);
        }
    }

    /** The client goes to the end of these lines. That wakes nobody, or clients that all fail would never rest. */
    record StepBack(long client, List<Topic> topics) implements BrokerInput {}

    /** The buckets by number, as the authority has them. */
    record BucketsChanged(List<BucketSettings> buckets) implements BrokerInput {}

    /** Sets a bucket's {@code notify-keyspace-events} below feature level 23, at this time of the cluster's clock. */
    record Configure(int bucket, EventFlags flags, long wallMs) implements BrokerInput {}

    /** The same for its {@code hll-sparse-max-bytes}. */
    record LimitSparse(int bucket, int bytes, long wallMs) implements BrokerInput {}

    /** Asks for {@link BrokerEffect.Synced} when the other nodes know of all changes so far. */
    record Sync(long client) implements BrokerInput {}

    record Publish(BrokerMessage.Published message) implements BrokerInput {}

    /** Matches a message from {@link CausalOrder#poll} against the topics of this node's subscribers. */
    record Deliver(BrokerMessage.Published message) implements BrokerInput {}

    /** This node has got a write's reply from a later leader than the one that ran it. */
    record FailedOver(Notice.Cause write) implements BrokerInput {}

    /** A subscriber has left many of the bucket's keyspace notifications unread. */
    record Behind(int bucket) implements BrokerInput {}

    /** This node, as the home, has acknowledged a request with these notices. */
    record Noticed(int bucket, int database, List<Notice> notices, Notice.@Nullable Cause cause)
            implements BrokerInput {}
}
