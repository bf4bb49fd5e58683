package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityInput.ConfigurationChanged;
import dev.kvorum.core.authority.Waiting.Purpose;
import dev.kvorum.core.authority.command.Command;
import dev.kvorum.core.authority.command.Command.ChooseVoters;
import dev.kvorum.core.authority.command.Command.Found;
import dev.kvorum.core.authority.command.Command.RaiseFeatureLevel;
import dev.kvorum.core.authority.command.CommandResult;
import dev.kvorum.core.authority.command.RefusalCode;
import dev.kvorum.core.authority.command.Start;
import dev.kvorum.core.authority.command.Submission;
import dev.kvorum.core.authority.rules.Rules;
import dev.kvorum.core.authority.rules.VoterChoice;
import dev.kvorum.core.authority.state.AuthorityState;
import dev.kvorum.core.authority.state.NodeEntry;
import dev.kvorum.core.authority.state.Seat;
import dev.kvorum.core.authority.state.StateForm;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the authority's leader does on its own initiative. It founds a new cluster, chooses the voters, brings Raft's
 * configuration in line with that choice, records silent nodes, and raises the feature level after an update.
 */
public final class LeaderDuties {

    private final @Nullable Bootstrap document;
    private final FeatureLevels levels = new FeatureLevels();
    private final SilentNodes silent = new SilentNodes();

    /** A command that the leader should propose now. */
    record Due(Purpose purpose, Command command) {}

    /** @param document the bootstrap document; null if this node joined an existing cluster */
    LeaderDuties(@Nullable Bootstrap document) {
        this.document = document;
    }

    /** Called for each applied entry of the Raft log, also while this node does not lead. */
    void onApplied(AuthorityInput.Agreed entry) {
        levels.onApplied(entry);
    }

    /** Called when this node becomes the leader. */
    void begin() {
        levels.begin();
        silent.begin();
    }

    /**
     * The next command that the Raft leader should propose on its own initiative; null when there is none.
     *
     * @param answering the nodes that membership considers alive, the leader among them
     */
    @Nullable
    Due due(long nowMs, StateForm.Snapshot applied, @Nullable ConfigurationChanged log, SortedSet<NodeId> answering) {
        AuthorityState state = applied.state();
        if (!state.isFounded()) {
            return document == null ? null : new Due(Purpose.FOUNDING, new Found(document));
        }
        if (log == null) {
            return null;
        }
        Command.NoteSilent note = silent.due(nowMs, state, answering);
        if (note != null) {
            return new Due(Purpose.SILENT_NODES, note);
        }
        TreeSet<NodeId> inLog = new TreeSet<>();
        log.voters().forEach(seat -> inLog.add(seat.node()));
        List<NodeId> chosen = VoterChoice.of(state, answering, inLog);
        if (!chosen.isEmpty() && !chosen.equals(state.voters())) {
            return new Due(Purpose.VOTERS, new ChooseVoters(state.voters(), chosen));
        }
        RaiseFeatureLevel raise = levels.due(nowMs, applied);
        return raise == null ? null : new Due(Purpose.FEATURE_LEVEL, raise);
    }

    /**
     * The voters and learners that the Raft group should have according to {@code state}. Null if it has them already,
     * if its present members are unknown, or if no voters are chosen.
     */
    @Nullable
    LogMembers members(AuthorityState state, @Nullable ConfigurationChanged log) {
        List<NodeId> others = new ArrayList<>();
        for (NodeEntry node : state.nodes().values()) {
            if (node.isCurrent() && !state.voters().contains(node.id())) {
                others.add(node.id());
            }
        }
        SortedSet<Seat> voters = state.seats(state.voters());
        SortedSet<Seat> learners = state.seats(others);
        boolean there = log == null || (voters.equals(log.voters()) && learners.equals(log.learners()));
        return there || voters.isEmpty() ? null : new LogMembers(voters, learners);
    }

    /**
     * Whether a change of the ring must wait for a replica that Raft has yet to add, in the first second of a cluster.
     * That node would stay the home of a shard that has moved, and end its writes as {@code unknown}.
     */
    static boolean awaitsLearner(Command command, AuthorityState state, @Nullable ConfigurationChanged log) {
        if (log == null || !(command instanceof Command.ChangeRing || command instanceof Command.SplitShards)) {
            return false;
        }
        TreeSet<NodeId> outside = new TreeSet<>();
        state.nodes().values().stream().filter(NodeEntry::isCurrent).forEach(node -> outside.add(node.id()));
        log.voters().forEach(seat -> outside.remove(seat.node()));
        log.learners().forEach(seat -> outside.remove(seat.node()));
        return state.rows().stream().flatMap(row -> row.complete().stream()).anyMatch(outside::contains);
    }

    /** The refusal for a command that the leader must not even append to the Raft log; null if it may be appended. */
    public static @Nullable CommandResult veto(
            Submission submission, StateForm.Snapshot applied, @Nullable ConfigurationChanged log) {
        AuthorityState state = applied.state();
        int sizeBytes = submission.encode().length;
        if (sizeBytes > Submission.MAX_BYTES) {
            return Submissions.tooLong(sizeBytes);
        }
        Command command = submission.command();
        String tooNew = tooNew(command, state.featureLevel());
        if (tooNew != null) {
            return new CommandResult.Refused(RefusalCode.BUILD_TOO_OLD, tooNew + "; update all nodes");
        }
        if (command instanceof Command.Retire retire && isLosingVote(retire.node(), state, log)) {
            return refusalOfVoter(submission, applied);
        }
        return isForgotten(submission, applied)
                ? new CommandResult.Refused(
                        RefusalCode.NODE_RETIRED, "this node was retired long ago; give it an empty volume")
                : null;
    }

    /** Says why a node with an older build could not decode this command from the Raft log; null if all can. */
    private static @Nullable String tooNew(Command command, int level) {
        Feature needed = command.neededFeature();
        if (needed != null && level < needed.level()) {
            if (needed == Feature.LEADERS) {
                return "mode leader, database and moving a shard's coordinator (home) need feature level 9";
            }
            return needed == Feature.REDIS
                    ? "onlyIfSafe, oneSlot, splitTransactions, maxPairBytes and scripts need feature level 10"
                    : "this change of a bucket needs feature level " + needed.level();
        }
        boolean changesRing = command instanceof Command.ChangeRing || command instanceof Command.SplitShards;
        return changesRing && level < Feature.RING_CHANGES.level() ? "ring changes need feature level 5" : null;
    }

    /**
     * Whether this is the registration of a retired node that was forgotten to make room for another. It would count as
     * a new node, although its volume may hold deleted values. A process names a generation only if its own state lists
     * it. If the leader has applied all that the process had, and does not know it, it must have been forgotten.
     */
    private static boolean isForgotten(Submission submission, StateForm.Snapshot applied) {
        AuthorityState state = applied.state();
        Start start = Registration.startOf(submission.command());
        return start != null
                && state.nodes().size() >= AuthorityState.MAX_NODES
                && start.clusterId().equals(state.charter().clusterId())
                && start.generation() == state.charter().generation()
                && submission.basis() <= applied.index()
                && state.node(start.node().id()) == null;
    }

    /**
     * Whether this node is losing its shards or has none, but may still vote. Stopping it could cost the majority. The
     * rules cannot be left to refuse it: they know only the chosen voters, and a new choice may be in the log already.
     */
    private static boolean isLosingVote(NodeId node, AuthorityState state, @Nullable ConfigurationChanged log) {
        boolean keepsShards = state.owners().has(node)
                && state.shards().stream().anyMatch(shard -> shard.entry().isReplica(node));
        boolean votes = log == null
                || state.voters().contains(node)
                || log.voters().stream().anyMatch(seat -> seat.node().equals(node));
        return votes && !keepsShards;
    }

    /** Prefers the reason that the rules would give, such as shards that have yet to move. */
    private static CommandResult refusalOfVoter(Submission retire, StateForm.Snapshot applied) {
        CommandResult byRules = Rules.standard()
                .apply(applied.state(), applied.index() + 1, retire)
                .answer();
        return byRules instanceof CommandResult.Refused
                ? byRules
                : new CommandResult.Refused(
                        RefusalCode.NODE_VOTES, "the node is handing over its vote; ask again in a moment");
    }
}
