package dev.kvorum.core.replication;

import dev.kvorum.core.lane.ReplicationMessage.KeepHint;
import dev.kvorum.core.lane.state.LaneState;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * For each unreachable replica, sends a write to a fallback: the next reachable node outside the replica set, which
 * keeps it for hinted handoff. In a bucket with sloppy quorums, such a hint counts towards W while too few replicas are
 * reachable.
 */
final class Fallbacks {
    /** A fallback that was asked to keep a write as a hint for an unreachable replica. */
    static final class StandIn {
        final NodeId replica;
        final NodeId fallback;
        boolean isKept;

        StandIn(NodeId replica, NodeId fallback) {
            this.replica = replica;
            this.fallback = fallback;
        }
    }

    private final LaneState here;

    Fallbacks(LaneState here) {
        this.here = here;
    }

    /**
     * For each unreachable replica, asks a fallback to keep the write as a hint. Called when the write is replicated,
     * and again when the reachable nodes change.
     */
    void send(WriteOperation lead) {
        List<StandIn> former = lead.standIns;
        lead.standIns = choose(lead);
        for (StandIn standIn : lead.standIns) {
            if (!former.contains(standIn)) {
                here.send(standIn.fallback, new KeepHint(lead.id, standIn.replica, lead.key(), lead.written));
            }
        }
    }

    /**
     * Chooses the nodes that keep this write as a hint, one for each unreachable replica. Nodes that were asked before
     * stay chosen if they have stored the hint or are still reachable. No node stands in for two replicas.
     */
    private List<StandIn> choose(WriteOperation write) {
        if (here.ring().nodes().size() == here.ring().factor()) {
            return write.standIns;
        }
        List<StandIn> chosen = new ArrayList<>(write.standIns);
        chosen.removeIf(standIn -> !standIn.isKept && !here.view().isLive(standIn.fallback));
        for (NodeId replica : here.table().row(write.shard).voters()) {
            if (isAway(replica, write) && chosen.stream().noneMatch(other -> other.replica.equals(replica))) {
                here.table().fallbacks(write.shard, replica).stream()
                        .filter(here.view()::isLive)
                        .filter(node -> chosen.stream().noneMatch(other -> other.fallback.equals(node)))
                        .findFirst()
                        .ifPresent(node -> chosen.add(new StandIn(replica, node)));
            }
        }
        return chosen;
    }

    private boolean isAway(NodeId replica, WriteOperation write) {
        return !replica.equals(here.self) && !here.view().isLive(replica) && !write.acked.contains(replica);
    }

    static void onKept(WriteOperation lead, NodeId fallback, NodeId replica) {
        for (StandIn standIn : lead.standIns) {
            standIn.isKept |= standIn.fallback.equals(fallback) && standIn.replica.equals(replica);
        }
    }

    /** The replicas that have acknowledged the write, or for which another node has stored it as a hint. */
    static List<NodeId> served(WriteOperation lead) {
        if (lead.standIns.isEmpty()) {
            return lead.acked;
        }
        List<NodeId> served = new ArrayList<>(lead.acked);
        lead.standIns.stream().filter(standIn -> standIn.isKept).forEach(standIn -> served.add(standIn.replica));
        return served;
    }

    /**
     * Whether this write is sloppy, so that hints on fallbacks may count towards W. Never true for a dependent write:
     * two homes could each reach W with different nodes.
     */
    boolean isSloppy(WriteOperation write) {
        return here.table().isSloppy(write.key())
                && write.isUnconditional()
                && here.table().row(write.shard).count(here::isLive)
                        < write.levels().write();
    }

    /**
     * The nodes that could count towards W for this write. These are the given replicas and, if the write is sloppy,
     * the reachable fallbacks that could keep hints for the unreachable replicas.
     */
    List<NodeId> withReachable(List<NodeId> replicas, WriteOperation write) {
        return isSloppy(write) ? with(replicas, choose(write).stream()) : replicas;
    }

    /**
     * The nodes that count towards W for this write. These are the given replicas, which hold the write, and for a
     * sloppy write the fallbacks that have stored hints for the other replicas. Hints may be dropped, so they count
     * only once a replica that serves reads holds the write.
     */
    List<NodeId> withKept(List<NodeId> replicas, WriteOperation write) {
        boolean counts = isSloppy(write) && here.table().row(write.shard).hasVoterAmong(replicas);
        return counts ? with(replicas, write.lead.standIns.stream().filter(standIn -> standIn.isKept)) : replicas;
    }

    private static List<NodeId> with(List<NodeId> replicas, Stream<StandIn> standIns) {
        List<NodeId> nodes = new ArrayList<>(replicas);
        standIns.filter(standIn -> !replicas.contains(standIn.replica) && !replicas.contains(standIn.fallback))
                .forEach(standIn -> nodes.add(standIn.fallback));
        return nodes;
    }
}
