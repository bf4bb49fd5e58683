package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Decides whether the simulation may destroy a node's volume. It may not if the Raft group would lose its majority of
 * voters, in any configuration that may still be in use.
 */
final class Spares {

    private final AuthorityShells shells;

    Spares(AuthorityShells shells) {
        this.shells = shells;
    }

    boolean canSpare(AuthorityShell node) {
        ReplicaId own = node.volume().replica();

        for (Configuration known : configurations()) {
            long left = known.voters().stream()
                    .filter(id -> !id.equals(own) && isHere(id))
                    .count();
            boolean isNext = known.learners().contains(own) && mayBePromoted(own);
            int majority = isNext ? (known.voters().size() + 1) / 2 + 1 : known.majority();
            if ((isNext || known.isVoter(own)) && left < majority) {
                return false;
            }
        }
        return true;
    }

    /** Only nodes with shards are chosen, and of two such nodes only one. */
    private boolean mayBePromoted(ReplicaId learner) {
        TreeSet<NodeId> holders = new TreeSet<>();
        shells.latest().rows().forEach(row -> holders.addAll(row.replicas()));
        return decided().isVoter(learner) || (holders.size() > 2 && holders.contains(learner.node()));
    }

    /** Whether the replica has a vote in any configuration that a node has stored. */
    boolean isVoter(ReplicaId id) {
        return configurations().stream().anyMatch(known -> known.isVoter(id));
    }

    private List<Configuration> configurations() {
        List<Configuration> known = new ArrayList<>(List.of(decided()));
        for (AuthorityShell node : shells.all) {
            known.addAll(node.volume().configurations());
            AuthorityGroup group = node.group();
            if (group != null) {
                known.add(group.log().configuration());
            }
        }
        return known;
    }

    /**
     * The voters that the replicated state says the Raft group should have. Raft's own configuration follows one change
     * at a time, so it may still contain voters that this list no longer has.
     */
    private Configuration decided() {
        AuthorityState latest = shells.checker.latest();
        List<ReplicaId> voters = new ArrayList<>();
        for (NodeId id : latest.voters()) {
            NodeEntry entry = latest.node(id);
            VolumeId seat = entry == null ? null : entry.seat();
            if (seat != null) {
                voters.add(AuthorityGroup.replica(new Seat(id, seat)));
            }
        }
        return Configuration.ofVoters(voters);
    }

    private boolean isHere(ReplicaId id) {
        return shells.all.stream()
                .anyMatch(node -> !node.away
                        && !shells.checker.isGivenUp(node.volume().id)
                        && !(node.volume().damage instanceof Damage.SyncedLost)
                        && !node.volume().isOldCopy()
                        && node.volume().replica().equals(id));
    }
}
