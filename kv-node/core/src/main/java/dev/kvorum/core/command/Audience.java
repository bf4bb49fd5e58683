package dev.kvorum.core.command;

import dev.kvorum.core.redis.Subscriptions;
import dev.kvorum.core.redis.hyperloglog.HyperLogLogCommands;
import dev.kvorum.core.request.ClientReply;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.Notice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The subscribers and blocked clients of the cluster, as a home sees them. Called within a step, but
 * {@link #receivers}, {@link #subscriptions}, {@link #patternSteps} and {@link #maxSparseBytes} also by worker threads.
 * Never throws.
 */
public interface Audience {
    /** For a lane without clients that listen. */
    Audience NOBODY = new Audience() {
        @Override
        public long receivers(int bucket, byte[] channel) {
            return 0;
        }

        @Override
        public boolean wantsEvents() {
            return false;
        }

        @Override
        public boolean wantsExpiries(int bucket) {
            return false;
        }

        @Override
        public void hear(int bucket, List<Notice> notices, Notice.@Nullable Cause cause) {}
    };

    /** How many subscriptions would get a message on this channel. */
    long receivers(int bucket, byte[] channel);

    default Subscriptions subscriptions(int bucket) {
        return Subscriptions.NONE;
    }

    /** The most work that the bucket's subscribed patterns take for each byte of a channel. */
    default long patternSteps(int bucket) {
        return 0;
    }

    /** The bucket's {@code hll-sparse-max-bytes}. */
    default int maxSparseBytes(int bucket) {
        return HyperLogLogCommands.MAX_SPARSE_BYTES;
    }

    /** Whether any bucket has keyspace notifications. Asked for every write, so it must be cheap. */
    boolean wantsEvents();

    /** Whether the bucket publishes {@code expired} or {@code hexpired}, and has a subscriber that may get it. */
    boolean wantsExpiries(int bucket);

    /** Whether the bucket's events come faster than they can be delivered. */
    default boolean isBehind(int bucket) {
        return false;
    }

    /** The cause is null unless the notices come from a write with a ticket. */
    void hear(int bucket, List<Notice> notices, Notice.@Nullable Cause cause);

    /** This node has a write's reply from a later leader. The former one may still publish that write's notices. */
    default void onFailedOver(Notice.Cause write) {}

    /** Hears what an acknowledged request has done. */
    default void onAcknowledged(ClientRequest request, ClientReply reply, Notice.@Nullable Cause cause) {
        List<Notice> all = wantsEvents() ? WriteEvents.of(request.key(), request.operation(), reply) : reply.notices();
        if (!all.isEmpty()) {
            hear(request.key().baseBucket(), all, cause);
        }
    }
}
