package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.RefusalCode;

/** The result of checking the handshake of the node at the other end of a connection. */
public sealed interface GreetingVerdict {

    /** The handshake is in order, and this node trusts the other node's messages. */
    record Welcome() implements GreetingVerdict {}

    /**
     * The other node is accepted for now. It has a later version of the ring than this node, so its handshake is
     * checked again once this node has caught up.
     */
    record Behind() implements GreetingVerdict {}

    /**
     * The other node's handshake shows that a person has rebuilt the cluster's Raft group, and this node still belongs
     * to the former group. This node must not act until it has the new group's state.
     */
    record Superseded(long generation) implements GreetingVerdict {}

    /** The other node is not accepted; the detail says why, for the log. */
    record Refused(RefusalCode code, String detail) implements GreetingVerdict {}

    /**
     * This node's own disk has lost data: the other node has seen it sync more writes than it holds now. This node must
     * give up its Raft vote and its data, and start over with an empty data directory.
     */
    record OwnAmnesia(String detail) implements GreetingVerdict {}
}
