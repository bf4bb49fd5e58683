package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.ring.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of {@link Authority}: ticks, commands, messages, events of the log, and progress reports from the rest of
 * this node.
 */
public sealed interface AuthorityInput {

    /** A timer tick, which drives retries and timeouts. Expected about every {@link Authority#TICK_MS} ms. */
    record Tick() implements AuthorityInput {}

    /**
     * A client of this node sends a command.
     *
     * @param ticket a number that comes back with the answer, so that the caller can match the two
     * @param session the session of the operator that sends the command; 0 if a person sends it
     */
    record Submit(long ticket, long session, Command command) implements AuthorityInput {}

    /** A message has arrived from the {@link Authority} instance of another node. */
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

    /**
     * Raft did not accept the proposal with this id. Its command stays queued and is proposed again at the next retry.
     */
    record ProposalRefused(long opId) implements AuthorityInput {}

    /** The voters and learners of the log have changed, and are these now. */
    record ConfigurationChanged(SortedSet<Seat> voters, SortedSet<Seat> learners) implements AuthorityInput {
        public ConfigurationChanged {
            voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
            learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
        }
    }

    /**
     * The Raft leader has sent a snapshot, because it no longer has the log entries that this node lacks. The caller
     * has decoded it with {@link StateForm#decode}.
     */
    record Install(StateForm.Snapshot snapshot) implements AuthorityInput {}

    // ---- from this node

    /** The {@link AuthorityEffect.Store} with this number is durable. */
    record Stored(long opId) implements AuthorityInput {}

    /**
     * All lanes of this node have adopted this epoch, and have finished or refused the work that they began under
     * earlier ones.
     */
    record Settled(long epoch) implements AuthorityInput {}

    /**
     * This node has finished copying a shard that it lacked, or deleting one that has moved away. {@code epoch} is the
     * shard's epoch under which it did so.
     */
    record Rebuilt(int shard, long epoch) implements AuthorityInput {}

    /** The node's scheduler gives background work this share of the CPU. Until it says so, the share is full. */
    record BackgroundShare(int perMille) implements AuthorityInput {}

    /** Membership's view has changed: these nodes are alive now. */
    record MembersChanged(SortedSet<NodeId> alive) implements AuthorityInput {
        public MembersChanged {
            alive = Collections.unmodifiableSortedSet(new TreeSet<>(alive));
        }
    }

    /**
     * Further nodes that this node may ask who the Raft leader is. A node that has just joined needs them, because its
     * copy of the replicated state lists no nodes yet.
     */
    record Introduced(List<NodeId> nodes) implements AuthorityInput {}
}
