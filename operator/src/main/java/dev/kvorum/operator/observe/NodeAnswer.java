package dev.kvorum.operator.observe;

import dev.kvorum.operator.node.CopyReport;
import dev.kvorum.operator.node.MemberReport;
import dev.kvorum.operator.node.NodeAdminException;
import dev.kvorum.operator.node.NodeReport;
import dev.kvorum.operator.node.RingReport;
import dev.kvorum.operator.node.TransitionReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The last answer of the node in a pod to the operator's polling. It holds no counters except the progress of copying
 * or moving shards, and the newest recovery point. So the {@link #calm} answers of a healthy node stay equal, and
 * trigger no pass.
 */
public sealed interface NodeAnswer {

    /** The node was not asked yet, so the operator may not conclude anything about its state. */
    record NotAsked() implements NodeAnswer {}

    /**
     * The node has no address, does not answer or is still starting. {@code why} is text for the status of the
     * KVCluster.
     */
    record Silent(String why) implements NodeAnswer {}

    /**
     * The node answered the operator's poll.
     *
     * @param members the cluster's members as the node sees them; empty while the node belongs to no cluster
     * @param copying the progress of copying its shards from other replicas; null unless it does so
     * @param transitions which nodes are to hold the shards; null if the node is in no cluster, is too old to move
     *     shards, or is fenced
     * @param leads whether the node says that it is the authority's leader
     * @param cutOff by id, the members that the node holds to be gone or has no link to. Like {@code leads}, it is
     *     derived once, because a reconcile asks for it for each pair of nodes
     */
    record Answered(
            NodeReport report,
            List<MemberReport> members,
            @Nullable CopyReport copying,
            @Nullable TransitionReport transitions,
            @Nullable RingReport ring,
            boolean leads,
            Map<String, MemberReport> cutOff)
            implements NodeAnswer {

        public Answered(
                NodeReport report,
                List<MemberReport> members,
                @Nullable CopyReport copying,
                @Nullable TransitionReport transitions,
                @Nullable RingReport ring) {
            this(
                    report,
                    List.copyOf(members),
                    copying,
                    transitions,
                    ring,
                    members.stream()
                            .anyMatch(member -> member.leads() && member.id().equals(report.id())),
                    members.stream()
                            .filter(member -> member.unlinked() || member.isGone())
                            .collect(
                                    Collectors.toUnmodifiableMap(MemberReport::id, member -> member, (one, _) -> one)));
        }

        /** Whether the node says that it is a voter of the authority, and so may lead it at any moment. */
        boolean votes() {
            return members.stream()
                    .anyMatch(member -> member.votes() && member.id().equals(report.id()));
        }

        /** How many entries the node's lists have, which is what fetching them costs. */
        int entries() {
            return members.size()
                    + (transitions == null
                            ? 0
                            : transitions.owners().size() + transitions.moves().size());
        }

        @Nullable
        String changeId() {
            return transitions == null ? null : transitions.changeId();
        }

        boolean isMoving() {
            return transitions != null && transitions.change() != null;
        }

        /**
         * Whether shards are moving, and nothing but the progress of these moves has changed since the node's former
         * answer.
         */
        boolean continues(Answered former) {
            return isMoving()
                    && transitions != null
                    && former.transitions != null
                    && transitions.isLike(former.transitions)
                    && members.equals(former.members)
                    && Objects.equals(copying, former.copying)
                    && report.isLike(former.report);
        }

        Answered with(@Nullable RingReport held) {
            return new Answered(report, members, copying, transitions, held, leads, cutOff);
        }
    }

    /** What the node reported about itself; empty if it did not answer. */
    default Optional<NodeReport> heard() {
        return switch (this) {
            case NotAsked _ -> Optional.empty();
            case Silent _ -> Optional.empty();
            case Answered answered -> Optional.of(answered.report());
        };
    }

    /** This answer without the newest recovery point, which the periodic pass picks up. */
    default NodeAnswer calm() {
        return this instanceof Answered it && it.report().changeLog() != null
                ? new Answered(
                        it.report().calm(),
                        it.members(),
                        it.copying(),
                        it.transitions(),
                        it.ring(),
                        it.leads(),
                        it.cutOff())
                : this;
    }

    /** How far the node is with copying its shards; empty if it copies none, or does not say. */
    default Optional<CopyReport> progress() {
        return this instanceof Answered answered ? Optional.ofNullable(answered.copying()) : Optional.empty();
    }

    /** Whether the node is known to run without keys: it is too old for TLS, or its pod does not mount them. */
    default boolean lacksKeys() {
        return equals(new Silent(NodeAdminException.NO_TLS))
                || heard().filter(report -> report.keys() == null).isPresent();
    }
}
