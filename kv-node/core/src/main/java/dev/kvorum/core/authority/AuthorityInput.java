package dev.kvorum.core.authority;

import dev.kvorum.core.ring.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the shell (the server or the simulator) passes to {@link Authority}: time, commands, messages, committed log
 * entries, and news of this node.
 */
public sealed interface AuthorityInput {

    /** Time has passed; the shell sends this input about every {@link Authority#TICK_MS} ms. */
    record Tick() implements AuthorityInput {}

    /**
     * A client of this node sends a command.
     *
     * @param ticket a number that comes back with the answer
     * @param session the number of the operator's session; 0 for a person
     */
    record Submit(long ticket, long session, Command command) implements AuthorityInput {}

    /** A message arrived from the authority of another node. */
    record Received(NodeId from, AuthorityMessage message) implements AuthorityInput {}

    // ---- from the log

    /** Which node leads the log now, as far as this node knows; null while none does. */
    record LeaderChanged(@Nullable NodeId leader, long term) implements AuthorityInput {}

    /** The next entries of the log are committed. Only the state after the last of them is written to the disk. */
    record Committed(List<Agreed> entries) implements AuthorityInput {
        public Committed {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A committed log entry.
     *
     * @param submission the command in it, read by {@link Submission#decode}; null for entries that concern only the
     *     log, such as a change of its members
     */
    record Agreed(long index, long term, @Nullable Submission submission) {}

    /** The log did not accept a proposal. The command still waits, and is proposed again at its next try. */
    record ProposalRefused(long opId) implements AuthorityInput {}

    /** The voters and learners of the log have changed, and are these now. */
    record ConfigurationChanged(SortedSet<Seat> voters, SortedSet<Seat> learners) implements AuthorityInput {
        public ConfigurationChanged {
            voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
            learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
        }
    }

    /**
     * The log brought this node a whole state, because the entries before it are no longer kept. The shell has decoded
     * it with {@link StateForm#decode}.
     */
    record Install(StateForm.Snapshot snapshot) implements AuthorityInput {}

    // ---- from this node

    /** The {@link AuthorityEffect.Store} with this number is durable. */
    record Stored(long opId) implements AuthorityInput {}

    /**
     * All replication machines of this node use the ring of this epoch, and have finished or refused what they had
     * begun under an earlier ring.
     */
    record Settled(long epoch) implements AuthorityInput {}

    /** This node has copied all data of a shard that it lacked, while the shard's entry was of this epoch. */
    record Rebuilt(int shard, long epoch) implements AuthorityInput {}

    /** The nodes that membership considers alive now. */
    record MembersChanged(SortedSet<NodeId> alive) implements AuthorityInput {
        public MembersChanged {
            alive = Collections.unmodifiableSortedSet(new TreeSet<>(alive));
        }
    }

    /** These nodes may be asked for the leader, although this node's state may not name them. */
    record Introduced(List<NodeId> nodes) implements AuthorityInput {}
}
