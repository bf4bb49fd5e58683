package dev.kvorum.core.authority;

import dev.kvorum.core.authority.command.RefusalCode;

/** The result of checking the greeting of the node at the other end of a link. */
public sealed interface GreetingVerdict {

    /** The greeting is in order, and this node trusts the other node's messages. */
    record Welcome() implements GreetingVerdict {}

    /**
     * The other node is accepted for now. It has a later epoch than this node, so its greeting is checked again once
     * this node has caught up.
     */
    record Behind() implements GreetingVerdict {}

    /**
     * The other node's greeting shows a recovery by force, and this node still belongs to the former generation. It
     * must not act until it has the new generation's state.
     */
    record Superseded(long generation) implements GreetingVerdict {}

    /** The other node is not accepted; the detail says why, for the log. */
    record Refused(RefusalCode code, String detail) implements GreetingVerdict {}

    /**
     * This node has amnesia: the other node has seen a higher commit number than its volume has now. This node must
     * give up its vote and its data, and start over on a new volume.
     */
    record OwnAmnesia(String detail) implements GreetingVerdict {}

    /** Whether this node relies on the other's messages. */
    default boolean isAccepted() {
        return this instanceof Welcome || this instanceof Behind;
    }
}
