package dev.kvorum.core.membership;

import dev.kvorum.core.membership.packet.Seed;
import dev.kvorum.core.ring.NodeId;

/**
 * A ping that this node sent to {@code target} on behalf of another node.
 *
 * @param origin the node that asked for the ping, and where to send it the answer
 * @param sequence the number that the origin gave its request
 * @param nackAtMs when to tell the origin that the target has not answered; {@link Long#MAX_VALUE} once it was told
 * @param expiresAtMs when a late answer is no longer worth passing on
 */
record Relay(Seed origin, long sequence, NodeId target, long nackAtMs, long expiresAtMs) {

    Relay nacked() {
        return new Relay(origin, sequence, target, Long.MAX_VALUE, expiresAtMs);
    }
}
