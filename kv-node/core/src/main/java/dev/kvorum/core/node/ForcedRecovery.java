package dev.kvorum.core.node;

import dev.kvorum.core.authority.Authority;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.authority.state.StoreBatch;
import dev.kvorum.core.consensus.log.Configuration;
import dev.kvorum.core.consensus.log.HardState;
import dev.kvorum.core.consensus.log.Mark;
import dev.kvorum.core.consensus.log.Position;
import dev.kvorum.core.consensus.log.ReplicaId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A person's request to make one node the only voter of a new generation, because most voters are gone for good. Unless
 * there is a {@link #refusal}, the shell stores the {@link #firstWrite}, and then passes in {@link
 * EnrolmentInput.Recovered}.
 */
public record ForcedRecovery(String clusterId, long generation) {

    /** Why this process must not begin the generation; null if it may. */
    public @Nullable String refusal(Start self, Authority authority) {
        if (!clusterId.equals(self.clusterId())) {
            return "this node belongs to cluster " + self.clusterId() + ", not to " + clusterId;
        }
        if (!authority
                .durable()
                .state()
                .isCurrent(self.node().id(), self.volume().volume())) {
            return "this node's copy of the cluster metadata does not list its volume; recover on another node";
        }
        if (generation != self.generation() + 1) {
            return "this node is of generation " + self.generation() + "; recover to " + (self.generation() + 1)
                    + ", or wait until it has heard of the later one";
        }
        return authority.leader() == null
                ? null
                : "the metadata group (authority) has a leader, " + authority.leader()
                        + "; there is nothing to recover";
    }

    /** The records with which the new generation begins: all that the survivor has applied, and no other voter. */
    public static AuthorityGroupWrite firstWrite(ReplicaId survivor, StateForm.Snapshot durable) {
        Mark mark = new Mark(new Position(durable.index(), durable.term()), Configuration.ofVoters(List.of(survivor)));
        StoreBatch whole = StoreBatch.decode(StateForm.encode(durable));
        return new AuthorityGroupWrite.SnapshotWrite(new HardState(durable.term(), null), mark, whole);
    }
}
