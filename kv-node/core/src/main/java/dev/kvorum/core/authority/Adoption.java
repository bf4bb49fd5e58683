package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityEffect.RingChanged;
import dev.kvorum.core.authority.command.Command.BarrierPassed;
import dev.kvorum.core.authority.command.Command.PaceMoves;
import dev.kvorum.core.authority.command.Command.Rebuilt;
import dev.kvorum.core.authority.command.MovePace;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.core.ring.change.RingChange;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Hands the authority's decisions to this node's lanes, and prepares the node's progress reports.
 *
 * <p>There are three reports. {@link BarrierPassed} names shards whose entry has changed and on which the node has
 * settled. {@link Rebuilt} names shards whose data it has copied or deleted as required. {@link PaceMoves} says
 * how fast a ring change may go.
 */
final class Adoption {

    private static final int MAX_REPORTED = 4_096;

    /** A node's share swings by design, and each report costs all nodes. So a faster pace must hold this long first. */
    private static final int FASTER_PACE_MS = 5_000;

    private final @Nullable Bootstrap document;
    private @Nullable AuthorityState adopted;
    private @Nullable Ring ring;
    private long settledEpoch;
    private MovePace pace = MovePace.FULL;
    private long fasterSinceMs;
    private final TreeMap<Integer, Long> rebuilt = new TreeMap<>();

    Adoption(@Nullable Bootstrap document) {
        this.document = document;
    }

    boolean hasBegun() {
        return adopted != null;
    }

    /**
     * Called when {@code state} is durable on this node. Returns the ring and state that the lanes must use from now
     * on; null if nothing changes for them. While the log is still empty, both are derived from the bootstrap document,
     * so that nodes can serve before a leader is elected.
     */
    @Nullable
    RingChanged adopt(AuthorityState state) {
        AuthorityState next = state;
        if (!next.isFounded() && document != null) {
            next = Rules.found(document);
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

    void pace(MovePace next) {
        pace = next;
    }

    /** Null if no ring change runs, or the pace in the replicated state will do. */
    @Nullable
    PaceMoves reportPace(long nowMs, AuthorityState durable, NodeId self, VolumeId volume) {
        RingChange running = durable.history().running();
        boolean isKnown = durable.featureLevel() >= Feature.MOVE_PACE.level() && durable.isCurrent(self, volume);
        MovePace reported = durable.history().paces().get(self);
        boolean isFaster = reported != null && pace.compareTo(reported) > 0;
        fasterSinceMs = isFaster ? fasterSinceMs : nowMs;
        boolean isDue = isFaster ? nowMs - fasterSinceMs >= FASTER_PACE_MS : pace != reported;
        return running != null && isKnown && isDue ? new PaceMoves(running.id(), pace, self) : null;
    }

    /**
     * The command that reports the shards which this node has finished copying or deleting, as long as the replicated
     * state does not show that yet. Null if there is nothing to report.
     */
    @Nullable
    Rebuilt reportRebuilt(AuthorityState durable, NodeId self, VolumeId volume) {
        rebuilt.entrySet().removeIf(each -> {
            ShardState shard = durable.shards().get(each.getKey());
            boolean isAwaited = shard.incomplete().contains(self) || shard.row().isLeftBy(self);
            return shard.epoch() > each.getValue() || !isAwaited;
        });
        List<ShardEpoch> reported = rebuilt.entrySet().stream()
                .limit(MAX_REPORTED)
                .map(each -> new ShardEpoch(each.getKey(), each.getValue()))
                .toList();
        boolean isKnown = durable.featureLevel() >= Feature.REBUILDS_LEVEL;
        return reported.isEmpty() || !isKnown || !durable.isCurrent(self, volume)
                ? null
                : new Rebuilt(self, volume, reported);
    }

    /**
     * The command that reports the shards on which this node has settled. Copying or moving a changed shard waits until
     * all its replicas have reported that. Null if no report is due.
     */
    @Nullable
    BarrierPassed report(AuthorityState durable, NodeId self, VolumeId volume) {
        if (!durable.isCurrent(self, volume)) {
            return null;
        }
        List<ShardEpoch> reported = new ArrayList<>();
        for (ShardState shard : durable.shards()) {
            boolean settled = shard.epoch() <= settledEpoch;
            if (settled && shard.awaited().contains(self) && reported.size() < MAX_REPORTED) {
                reported.add(new ShardEpoch(shard.shard(), shard.epoch()));
            }
        }
        return reported.isEmpty() ? null : new BarrierPassed(self, volume, reported);
    }
}
