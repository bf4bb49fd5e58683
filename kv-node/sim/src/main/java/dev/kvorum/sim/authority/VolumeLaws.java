package dev.kvorum.sim.authority;

import static dev.kvorum.sim.authority.AuthorityChecker.law;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.Proof;
import dev.kvorum.core.authority.command.ShardEpoch;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.ring.BucketSettings;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.Loss;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks how the authority deals with lost and replaced volumes. It checks which processes may register, which replicas
 * are incomplete, and when a shard is marked with a possible loss. The checker keeps its own records, because the
 * authority's state may drop facts that the checks need.
 */
final class VolumeLaws {

    private final String clusterId;
    private final Set<VolumeId> givenUp = new HashSet<>();
    private final Map<VolumeId, VolumeStart> latest = new HashMap<>();
    private final TreeMap<Integer, TreeSet<NodeId>> incomplete = new TreeMap<>();
    private final TreeSet<Integer> accepted = new TreeSet<>();
    private final TreeSet<Integer> doubtful = new TreeSet<>();
    private int weakestWrite = Integer.MAX_VALUE;

    VolumeLaws(String clusterId) {
        this.clusterId = clusterId;
    }

    void check(Agreed agreed) {
        checkStart(agreed);
        if (hasFirstReplicas(agreed)) {
            checkBarriers(agreed);
            checkLoss(agreed);
        }
        for (NodeEntry node : agreed.after().nodes().values()) {
            VolumeStart start = node.registered();
            boolean isDead = start != null && givenUp.contains(start.volume());
            law(!isDead || !node.isCurrent(), "a volume that was given up is current again: %s", node);
        }
    }

    /** The records of barriers and losses here do not follow moves and splits, which have checkers of their own. */
    private static boolean hasFirstReplicas(Agreed agreed) {
        return agreed.after().history().changes().isEmpty()
                && agreed.after().history().splits() == 0;
    }

    boolean isGivenUp(VolumeId volume) {
        return givenUp.contains(volume);
    }

    // ---- starts

    private void checkStart(Agreed agreed) {
        if (!(agreed.answer() instanceof CommandResult.Registered registered)) {
            return;
        }
        Start start = Objects.requireNonNull(startOf(agreed.entry().command()));
        VolumeStart now = start.volume();
        law(start.clusterId().equals(clusterId), "a foreign node was let in: %s", start);
        law(!givenUp.contains(now.volume()), "a volume that was given up was let in: %s", now);
        VolumeStart last = latest.get(now.volume());
        boolean isFresh = last == null
                || isSameProcess(last, now)
                || (now.boot() > last.boot() && now.syncedCommit() >= last.syncedCommit());
        law(isFresh, "an old copy was let in: %s after %s", now, last);
        latest.put(now.volume(), now);
        NodeEntry entry = at(agreed.after(), registered.node());
        VolumeStart kept = entry.registered();
        law(entry.isCurrent() && kept != null && isSameProcess(kept, now), "%s was let in, kept is %s", now, entry);
        NodeEntry known = agreed.before().node(registered.node());
        if (agreed.entry().command() instanceof Command.NewVolume(Start ignored, Proof proof)
                && last == null
                && known != null) {
            checkNewVolume(agreed, known, proof);
        }
    }

    private static @Nullable Start startOf(Command command) {
        if (command instanceof Command.Register(Start start)) {
            return start;
        }
        return command instanceof Command.NewVolume(Start start, Proof ignored) ? start : null;
    }

    private static boolean isSameProcess(VolumeStart one, VolumeStart other) {
        return one.volume().equals(other.volume()) && one.boot() == other.boot() && one.nonce() == other.nonce();
    }

    private void checkNewVolume(Agreed agreed, NodeEntry known, Proof proof) {
        VolumeStart former = known.registered();
        if (former != null) {
            law(
                    known.state() == NodeState.LOST || proves(proof, former),
                    "a living node's identity was taken by %s: %s",
                    proof,
                    known);
            givenUp.add(former.volume());
        }
        law(!agreed.after().voters().contains(known.id()), "a voter that lost its log still votes: %s", agreed.entry());
        for (ShardState shard : agreed.before().shards()) {
            ShardState now = agreed.after().shards().get(shard.shard());
            if (shard.entry().isReplica(known.id()) && now.entry().isReplica(known.id())) {
                law(now.epoch() > shard.epoch(), "I12: a new volume kept the epoch of %s", now);
                law(now.incomplete().contains(known.id()), "a new volume counts as complete in %s", now);
            }
        }
    }

    private static boolean proves(Proof proof, VolumeStart former) {
        return switch (proof) {
            case Proof.None() -> false;
            case Proof.Counter ignored -> false;
            case Proof.Place(VolumeStart against) -> isSameProcess(against, former);
        };
    }

    // ---- barriers

    private static void checkBarriers(Agreed agreed) {
        AuthorityState after = agreed.after();
        for (ShardState was : agreed.before().shards()) {
            ShardState is = after.shards().get(was.shard());
            if (is.epoch() == was.epoch()) {
                law(was.awaited().containsAll(is.awaited()), "a barrier awaits more than before: %s", is);
                TreeSet<NodeId> passed = new TreeSet<>(was.awaited());
                passed.removeAll(is.awaited());
                passed.forEach(node -> law(hasSpoken(agreed, is, node), "%s never passed %s", node, is));
            } else {
                TreeSet<NodeId> members = new TreeSet<>(is.entry().replicas());
                members.removeIf(node -> !at(after, node).isCurrent());
                if (awaitsNoMore(agreed, is)) {
                    members.retainAll(was.awaited());
                }
                law(is.awaited().equals(members), "the barrier %s should await %s", is, members);
            }
        }
    }

    /** From feature level 12 on, a new epoch of a shard with all its data begins no barrier, except in a recovery. */
    private static boolean awaitsNoMore(Agreed agreed, ShardState shard) {
        return agreed.before().features().contains(Feature.MOVES_BESIDE_SILENT_NODES)
                && shard.row().isWhole()
                && !(agreed.entry().command() instanceof Command.Recover);
    }

    private static boolean hasSpoken(Agreed agreed, ShardState shard, NodeId node) {
        return agreed.entry().command() instanceof Command.BarrierPassed(NodeId who, VolumeId volume, var shards)
                && who.equals(node)
                && agreed.before().isCurrent(node, volume)
                && shards.contains(new ShardEpoch(shard.shard(), shard.epoch()));
    }

    // ---- loss

    private void checkLoss(Agreed agreed) {
        AuthorityState after = agreed.after();
        for (BucketSettings bucket : after.buckets()) {
            weakestWrite =
                    Math.min(weakestWrite, bucket.write().of(after.charter().factor()));
        }
        if (agreed.entry().command() instanceof Command.AcceptLoss(int shard, long epoch) && !agreed.isRefused()) {
            boolean isSeen = Agreed.isSame(agreed.before(), after)
                    || agreed.before().shards().get(shard).epoch() == epoch;
            law(isSeen, "a loss was accepted that nobody had seen: %s", agreed.entry());
            accepted.add(shard);
        }
        if (agreed.entry().command() instanceof Command.Rebuilt rebuilt
                && !agreed.isRefused()
                && agreed.before().isCurrent(rebuilt.node(), rebuilt.volume())) {
            rebuilt.shards().forEach(copied -> complete(agreed.before(), rebuilt.node(), copied));
        }
        for (ShardState shard : after.shards()) {
            checkLoss(agreed, shard);
        }
    }

    private void checkLoss(Agreed agreed, ShardState shard) {
        TreeSet<NodeId> without = incomplete.computeIfAbsent(shard.shard(), any -> new TreeSet<>());
        boolean isMore = false;
        for (NodeId replica : shard.entry().replicas()) {
            isMore |= isGone(agreed, replica) && without.add(replica);
        }
        if (isMore && !isEnough(shard, without)) {
            accepted.remove(shard.shard()); // an administrator must accept each further data loss anew
            doubtful.add(shard.shard());
        }
        law(shard.incomplete().equals(without), "gone are %s, not what is said: %s", without, shard);
        boolean isTold = shard.loss() == Loss.POSSIBLE || accepted.contains(shard.shard());
        law(!doubtful.contains(shard.shard()) || isTold, "too few complete replicas and nobody is told: %s", shard);
        law(shard.loss() != Loss.ACCEPTED || accepted.contains(shard.shard()), "nobody accepted the loss: %s", shard);
    }

    /**
     * Handles a node's report that it has rebuilt a shard. The checker takes the node off its own list of incomplete
     * replicas, which it later compares with the cluster's list.
     *
     * <p>The report is ignored if the shard's replicas have changed since the copy, which raises the shard's epoch. It
     * is also ignored while a replica may still serve requests from before the last change, or while an administrator
     * has yet to accept a possible loss.
     */
    private void complete(AuthorityState before, NodeId node, ShardEpoch copied) {
        Set<NodeId> without = incomplete.getOrDefault(copied.shard(), new TreeSet<>());
        ShardState was = before.shards().get(copied.shard());
        if (was.epoch() == copied.epoch() && was.awaited().isEmpty() && was.loss() != Loss.POSSIBLE) {
            without.remove(node);
            if (without.isEmpty()) {
                accepted.remove(copied.shard());
                doubtful.remove(copied.shard());
            }
        }
    }

    /**
     * Whether enough replicas of the shard are complete that each acknowledged write is still on one of them. Of N
     * replicas that takes N−W+1, where W is the lowest write quorum in use before the others lost their volumes.
     * Lowering W afterwards affects only later writes, which the remaining replicas have.
     */
    private boolean isEnough(ShardState shard, Set<NodeId> without) {
        int replicas = shard.entry().replicas().size();
        return replicas - without.size() >= replicas - Math.min(replicas, weakestWrite) + 1;
    }

    /**
     * Whether the committed command in {@code agreed} makes the cluster write off the node's data, by declaring its
     * volume lost or registering a new one.
     */
    private boolean isGone(Agreed agreed, NodeId node) {
        NodeEntry was = agreed.before().node(node);
        NodeEntry is = at(agreed.after(), node);
        VolumeStart start = is.registered();
        if (start == null) {
            return false;
        }
        if (is.state() == NodeState.LOST) {
            givenUp.add(start.volume());
            return true;
        }
        return was != null && is.state() == NodeState.PENDING && !was.isOn(start.volume());
    }

    private static NodeEntry at(AuthorityState state, NodeId node) {
        return Objects.requireNonNull(state.node(node));
    }
}
