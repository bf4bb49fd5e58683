package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityEffect.RingChanged;
import dev.kvorum.core.authority.Command.BarrierPassed;
import dev.kvorum.core.authority.Command.Rebuilt;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows which ring and authority state the data path of this node uses, and so which barriers this node has passed and
 * which shards it has rebuilt. A node passes the barrier of a changed shard when it has finished all work under the
 * former epoch. The authority is the Raft group that decides nodes, shards and buckets.
 */
final class Adoption {

    private static final int MOST_REPORTED = 4_096;

    private final @Nullable Bootstrap document;
    private @Nullable AuthorityState adopted;
    private @Nullable Ring ring;
    private long settledEpoch;
    private final TreeMap<Integer, Long> rebuilt = new TreeMap<>();

    Adoption(@Nullable Bootstrap document) {
        this.document = document;
    }

    boolean hasBegun() {
        return adopted != null;
    }

    /**
     * What to tell the data path now that {@code state} is durable; null when it changes nothing there. Before the log
     * has founded the cluster, the state comes from the bootstrap document, so that nodes can serve before there is a
     * leader.
     */
    @Nullable
    RingChanged adopt(AuthorityState state) {
        AuthorityState next = state;
        if (!next.isFounded() && document != null) {
            next = AuthorityState.of(document);
        }
        if (!next.isFounded() || (adopted != null && adopted.isEqualForNodes(next))) {
            return null;
        }
        Ring known = ring;
        if (known == null || known.epoch() != next.epoch()) {
            known = next.ring();
        }
        ring = known;
        adopted = next;
        return new RingChanged(known, next);
    }

    void settle(long epoch) {
        settledEpoch = Math.max(settledEpoch, epoch);
    }

    void rebuild(int shard, long epoch) {
        rebuilt.put(shard, epoch);
    }

    /**
     * The command that reports the shards which this node has rebuilt but is still listed as incomplete for; null if
     * there are none.
     */
    @Nullable
    Rebuilt reportRebuilt(AuthorityState durable, NodeId self, VolumeId volume) {
        rebuilt.entrySet().removeIf(each -> {
            ShardState shard = durable.shards().get(each.getKey());
            boolean isAwaited = shard.incomplete().contains(self) || shard.row().isLeftBy(self);
            return shard.epoch() > each.getValue() || !isAwaited;
        });
        List<ShardEpoch> reported = rebuilt.entrySet().stream()
                .limit(MOST_REPORTED)
                .map(each -> new ShardEpoch(each.getKey(), each.getValue()))
                .toList();
        boolean isKnown = durable.featureLevel() >= FeatureLevels.REBUILDS;
        return reported.isEmpty() || !isKnown || !durable.isCurrent(self, volume)
                ? null
                : new Rebuilt(self, volume, reported);
    }

    /** The report of the barriers that this node has passed and that still wait for it; null when there are none. */
    @Nullable
    BarrierPassed report(AuthorityState durable, NodeId self, VolumeId volume) {
        if (!durable.isCurrent(self, volume)) {
            return null;
        }
        List<ShardEpoch> reported = new ArrayList<>();
        for (ShardState shard : durable.shards()) {
            boolean settled = shard.epoch() <= settledEpoch;
            if (settled && shard.awaited().contains(self) && reported.size() < MOST_REPORTED) {
                reported.add(new ShardEpoch(shard.shard(), shard.epoch()));
            }
        }
        return reported.isEmpty() ? null : new BarrierPassed(self, volume, reported);
    }
}
