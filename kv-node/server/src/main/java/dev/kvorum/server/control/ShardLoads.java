package dev.kvorum.server.control;

import dev.kvorum.core.node.link.LoadMessage;
import dev.kvorum.core.ring.NodeId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Adds up the recent requests of all nodes by shard. Each node counts only those of its own clients, so the node that
 * plans a ring change asks the others. The sum only orders the moves, so a node that answers late is left out. Runs on
 * the control loop.
 */
final class ShardLoads {

    private static final int WAIT_MS = 1_000;

    private static final class Sum {
        final long[] requests;
        final Set<NodeId> awaited;
        final Promise<long[]> done = Promise.promise();

        Sum(int shards, Collection<NodeId> asked) {
            this.requests = new long[shards];
            this.awaited = new HashSet<>(asked);
        }

        /** Counts from before a split, or of a node without a ring, are for other shards. */
        void add(List<Long> byShard) {
            for (int shard = 0; byShard.size() == requests.length && shard < requests.length; shard++) {
                requests[shard] += byShard.get(shard);
            }
        }
    }

    private final BiConsumer<Integer, Runnable> after;
    private final BiConsumer<NodeId, LoadMessage> send;
    private final Map<Long, Sum> sums = new HashMap<>();
    private Supplier<List<Long>> own = List::of;
    private long lastId;

    /** @param after runs a task after so many milliseconds */
    ShardLoads(BiConsumer<Integer, Runnable> after, BiConsumer<NodeId, LoadMessage> send) {
        this.after = after;
        this.send = send;
    }

    /** Sets the source of this node's own recent requests by shard. */
    void countBy(Supplier<List<Long>> requests) {
        own = requests;
    }

    /** The requests by shard of this node and of the others that answer in time. Never fails. */
    Future<long[]> collect(int shards, Collection<NodeId> others) {
        long id = ++lastId;
        Sum sum = new Sum(shards, others);
        sum.add(own.get());
        if (others.isEmpty()) {
            return Future.succeededFuture(sum.requests);
        }
        sums.put(id, sum);
        after.accept(WAIT_MS, () -> end(id));
        others.forEach(node -> send.accept(node, new LoadMessage.Question(id)));
        return sum.done.future();
    }

    void onMessage(NodeId from, LoadMessage message) {
        switch (message) {
            case LoadMessage.Question(long id) -> send.accept(from, new LoadMessage.Requests(id, own.get()));
            case LoadMessage.Requests(long id, List<Long> byShard) -> {
                Sum sum = sums.get(id);
                if (sum != null && sum.awaited.remove(from)) {
                    sum.add(byShard);
                    if (sum.awaited.isEmpty()) {
                        end(id);
                    }
                }
            }
        }
    }

    private void end(long id) {
        Sum sum = sums.remove(id);
        if (sum != null) {
            sum.done.complete(sum.requests);
        }
    }
}
