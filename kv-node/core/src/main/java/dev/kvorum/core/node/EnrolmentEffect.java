package dev.kvorum.core.node;

import dev.kvorum.core.authority.AuthorityState;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;

/** What a node has to do because of what it learned about its place in the cluster. */
public sealed interface EnrolmentEffect {

    /** Start to serve requests with this ring and state. Emitted once, before any {@link Adopt}. */
    record Join(Ring ring, AuthorityState state) implements EnrolmentEffect {}

    /** Use this ring and state from now on, in place of the former ones. */
    record Adopt(Ring ring, AuthorityState state) implements EnrolmentEffect {}

    /** Pass this input to the {@link NodeMachine}. */
    record ToNode(NodeInput input) implements EnrolmentEffect {}

    /**
     * The authority (the cluster's Raft group) has registered the volume, and this node's disk has a state that says
     * so. Later starts need not announce it as a new one. Without that state, the next process would begin with an
     * older one, in which the replicas of a new volume count as complete.
     */
    record Known() implements EnrolmentEffect {}

    /** Propose the command that declares the generation to which the cluster is being recovered by force. */
    record ProposeRecovery(long generation) implements EnrolmentEffect {}

    /**
     * The process no longer takes part in the authority. Except after {@link Stay}, it ends once the reason is durable.
     */
    sealed interface End extends EnrolmentEffect {}

    /** The data on the volume cannot be trusted. The next process starts with a new volume. */
    record Forsake(String why) implements End {}

    /**
     * A recovery by force replaced the group in which this process took part. The next process takes part in the group
     * of this generation.
     */
    record Supersede(long generation) implements End {}

    /** The authority knows this node under another id, which the next process uses. */
    record Rename(NodeId id) implements End {}

    /** Only a person can help. The process goes on running, so that its API can give the reason. */
    record Stay() implements End {}
}
