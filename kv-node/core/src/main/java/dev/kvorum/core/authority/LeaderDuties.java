package dev.kvorum.core.authority;

import dev.kvorum.core.authority.AuthorityInput.ConfigurationChanged;
import dev.kvorum.core.authority.Command.ChooseVoters;
import dev.kvorum.core.authority.Command.Found;
import dev.kvorum.core.authority.Command.RaiseFeatureLevel;
import dev.kvorum.core.authority.Waiting.Purpose;
import dev.kvorum.core.ring.Bootstrap;
import dev.kvorum.core.ring.Feature;
import dev.kvorum.core.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the leader of the authority does without being asked: found the cluster, choose voters, make the chosen nodes
 * the voters of the log, raise the feature level. The authority is the Raft group that decides nodes, shards and
 * buckets.
 */
final class LeaderDuties {

    private final @Nullable Bootstrap document;
    private final FeatureLevels levels = new FeatureLevels();

    /** A command that the leader should propose now. */
    record Due(Purpose purpose, Command command) {}

    /** @param document the bootstrap document that this node accepted; null when it joined later */
    LeaderDuties(@Nullable Bootstrap document) {
        this.document = document;
    }

    /** Called when this node becomes the leader. */
    void begin() {
        levels.begin();
    }

    /**
     * The next command that the leader should propose; null when there is none.
     *
     * @param answering the nodes that membership considers alive, the leader among them
     */
    @Nullable
    Due due(long nowMs, AuthorityState state, @Nullable ConfigurationChanged log, SortedSet<NodeId> answering) {
        if (!state.isFounded()) {
            return document == null ? null : new Due(Purpose.FOUNDING, new Found(document));
        }
        if (log == null) {
            return null;
        }
        TreeSet<NodeId> inLog = new TreeSet<>();
        log.voters().forEach(seat -> inLog.add(seat.node()));
        List<NodeId> chosen = VoterChoice.of(state, answering, inLog);
        if (!chosen.isEmpty() && !chosen.equals(state.voters())) {
            return new Due(Purpose.VOTERS, new ChooseVoters(state.voters(), chosen));
        }
        RaiseFeatureLevel raise = levels.due(nowMs, state);
        return raise == null ? null : new Due(Purpose.FEATURE_LEVEL, raise);
    }

    /** The replicas that the log should have; null when it has them, or when no voters were chosen yet. */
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

    /** Why the leader must keep this command out of the log; null if it need not. */
    static @Nullable Answer veto(Submission submission, AuthorityState state, @Nullable ConfigurationChanged log) {
        int sizeBytes = submission.encode().length;
        if (sizeBytes > Submission.MOST_BYTES) {
            return Submissions.tooLong(sizeBytes);
        }
        Command command = submission.command();
        boolean changesRing = command instanceof Command.ChangeRing || command instanceof Command.SplitShards;
        if (changesRing && state.featureLevel() < Feature.RING_CHANGES.level()) {
            // An older build could not read the log entry.
            return new Answer.Refused(RefusalCode.BUILD_TOO_OLD, "ring changes need feature level 5; update all nodes");
        }
        if (command instanceof Command.Retire retire && isLosingVote(retire.node(), state, log)) {
            return new Answer.Refused(
                    RefusalCode.NODE_VOTES, "the node is handing over its vote; ask again in a moment");
        }
        return null;
    }

    /** Whether other voters were chosen, but the log still counts this one. Stopping it could cost the majority. */
    private static boolean isLosingVote(NodeId node, AuthorityState state, @Nullable ConfigurationChanged log) {
        return !state.voters().contains(node)
                && !state.owners().has(node)
                && (log == null
                        || log.voters().stream().anyMatch(seat -> seat.node().equals(node)));
    }
}
