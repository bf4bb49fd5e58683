package dev.kvorum.operator.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.node.NodeAdmin.Door;

/** The calls of the nodes' admin API that resize a cluster. They block and throw like those of {@link NodeAdmin}. */
public interface RingAdmin {
    /** The load of a node and the space on its volume ({@code GET /admin/v1/stats}). */
    JsonNode stats(Door door);

    /** Asks what a change would cost, and changes nothing. */
    PlanReport plan(Door door, RingOrder.Change change);

    /** Fetches an invitation from a member and hands it to an empty node. */
    void join(Door member, Door empty);

    /** Makes a node unready until it restarts. It still serves the clients that are connected. */
    void drain(Door door);

    void order(Door door, long session, RingOrder order);
}
