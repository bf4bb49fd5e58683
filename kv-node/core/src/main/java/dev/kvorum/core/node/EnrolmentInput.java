package dev.kvorum.core.node;

import dev.kvorum.core.authority.Answer;
import dev.kvorum.core.authority.AuthorityState;
import dev.kvorum.core.authority.GreetingVerdict;
import dev.kvorum.core.authority.RefusalCode;
import dev.kvorum.core.ring.Ring;

/** What a node learns about its place in the cluster. */
public sealed interface EnrolmentInput {

    /** The authority (the cluster's Raft group) decided this ring and state, and they are durable on this node. */
    record Decided(Ring ring, AuthorityState state) implements EnrolmentInput {}

    /**
     * This node leads the authority's log.
     *
     * @param durable the state that a restart would find on this node
     */
    record Leads(AuthorityState durable) implements EnrolmentInput {}

    /** The authority registered this process, as the node named in the answer. */
    record Registered(Answer.Registered answer) implements EnrolmentInput {}

    /** The authority does not register this process yet. */
    record Waits(RefusalCode code, String reason) implements EnrolmentInput {}

    /** The authority refuses to register this process, and asking again does not help. */
    record Refused(RefusalCode code, String detail) implements EnrolmentInput {}

    /** This volume lacks something that the node had promised or acknowledged in the authority's log. */
    record Forgotten(String what) implements EnrolmentInput {}

    /** What another node's greeting revealed about this node. */
    record WordOfOthers(GreetingVerdict verdict) implements EnrolmentInput {}

    /**
     * An administrator rebuilt the authority with this node as its only voter, under this generation. That is durable
     * now.
     */
    record Recovered(long generation) implements EnrolmentInput {}
}
