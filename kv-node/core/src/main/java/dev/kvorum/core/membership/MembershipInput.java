package dev.kvorum.core.membership;

import dev.kvorum.core.ring.NodeId;
import java.util.List;
import java.util.SortedSet;

/** What the shell (the server, or a simulator in tests) passes to {@link Membership}. */
public sealed interface MembershipInput {

    /** Time has passed; the shell sends this input about every {@link Membership#TICK_MS} ms. */
    record Tick() implements MembershipInput {}

    /**
     * A packet arrived.
     *
     * @param source the remote address. A datagram is answered there; a packet from a stream is answered at the address
     *     that it names at its head
     */
    record Received(Transport transport, Contact source, MembershipPacket packet) implements MembershipInput {}

    /**
     * The node's judgement of its own health has changed, for example because its event loops or its disk became slow.
     *
     * @param score in per cent, 100 is healthy; a lower one lengthens this node's own probe interval and timeouts, and
     *     is told to the other members
     */
    record ScoreChanged(int score) implements MembershipInput {
        public ScoreChanged {
            Vitals.requireScore(score);
        }
    }

    /** From now on the node has another name or address. */
    record ProfileChanged(Profile profile) implements MembershipInput {}

    /**
     * The process is about to stop in an orderly way. The shell goes on sending ticks until
     * {@link MembershipEffect.Left}, or for as long as it can wait.
     */
    record Leave() implements MembershipInput {}

    /**
     * Nodes have joined the cluster or were retired.
     *
     * @param seeds all present nodes
     * @param retired these are forgotten, and whatever others still say about them is ignored
     */
    record NodesChanged(List<Seed> seeds, SortedSet<NodeId> retired) implements MembershipInput {}
}
