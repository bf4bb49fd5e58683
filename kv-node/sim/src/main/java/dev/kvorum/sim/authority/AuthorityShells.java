package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.Damage;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.engine.Costs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The members of one simulated authority, what they all start with, and their checker. */
public final class AuthorityShells {

    final Bootstrap document;
    final ConsensusConfig log;
    final int syncMostUs;
    final Costs costs;
    final AuthorityChecker checker;
    final List<AuthorityShell> all = new ArrayList<>();
    private long minted = 1_000;

    /** Creates an authority without members. Each {@link AuthorityShell} adds itself. */
    public AuthorityShells(Bootstrap document, ConsensusConfig log, int syncMostUs, Costs costs) {
        this.costs = costs;
        this.document = document;
        this.log = log;
        this.syncMostUs = syncMostUs;
        this.checker = new AuthorityChecker(document.clusterId());
    }

    /** The newest state that any node has applied. */
    public AuthorityState latest() {
        return checker.latest();
    }

    /** Shows the listener each command, when the first node applies it. */
    public void listen(Consumer<Agreed> listener) {
        checker.listeners.add(listener);
    }

    public VolumeId mintVolume() {
        return new VolumeId(++minted, 2);
    }

    public NodeId mintNode(int address) {
        return new NodeId(++minted << 32, 3, address);
    }

    /**
     * Whether nothing is left to do: one node leads, all are registered, the chosen ones vote, all barriers have
     * passed, and all have stored the same state.
     */
    public boolean areAtRest() {
        long index = all.getFirst().volume().state.index();
        return all.stream().filter(AuthorityShell::leads).count() == 1
                && all.stream().allMatch(node -> node.isRegistered() && isAtRest(node, index))
                && latest().shards().stream().allMatch(ShardState::isSettled);
    }

    private boolean isAtRest(AuthorityShell node, long index) {
        AuthorityGroup group = Objects.requireNonNull(node.group());
        Configuration members = group.log().configuration();
        return node.volume().state.index() == index
                && group.log().commitIndex() == index
                && members.voters().stream().map(ReplicaId::node).toList().equals(latest().voters())
                && members.contains(node.volume().replica())
                && members.all().size() == all.size()
                && group.authority().durable().state().equals(latest());
    }

    /** Logs the state of each member, to find out why a run is stuck. */
    public void describe(Consumer<String> lines) {
        all.forEach(node -> lines.accept(node.described()));
        lines.accept(String.valueOf(latest()));
    }

    // ---- volumes that may be lost

    /**
     * Whether the simulation may destroy this node's volume. It may not if the Raft group would lose its majority of
     * voters, in any configuration that may still be in use.
     */
    public boolean canSpare(AuthorityShell node) {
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
        latest().rows().forEach(row -> holders.addAll(row.replicas()));
        return decided().isVoter(learner) || (holders.size() > 2 && holders.contains(learner.node()));
    }

    /** Whether the replica has a vote in any configuration that a node has stored. */
    boolean isVoter(ReplicaId id) {
        return configurations().stream().anyMatch(known -> known.isVoter(id));
    }

    private List<Configuration> configurations() {
        List<Configuration> known = new ArrayList<>(List.of(decided()));
        for (AuthorityShell node : all) {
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
        AuthorityState latest = checker.latest();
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
        return all.stream()
                .anyMatch(node -> !node.away
                        && !checker.isGivenUp(node.volume().id)
                        && !(node.volume().damage instanceof Damage.SyncedLost)
                        && !node.volume().isOldCopy()
                        && node.volume().replica().equals(id));
    }
}
