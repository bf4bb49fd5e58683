package dev.kvorum.sim.authority;

import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.ShardState;
import dev.kvorum.core.consensus.ConsensusConfig;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.ReplicaId;
import dev.kvorum.core.node.AuthorityGroup;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.sim.engine.Costs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

    /** Whether Raft keeps its majority if this node loses its volume. */
    public boolean canSpare(AuthorityShell node) {
        return new Spares(this).canSpare(node);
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
}
