package dev.kvorum.operator.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.operator.node.NodeAdmin.Door;

/**
 * The admin calls that fill and resize a cluster. A call may block for some seconds, and throws {@link
 * NodeAdminException} if the node cannot be reached or refuses.
 */
public interface RingAdmin {
    /** The load of a node and the space on its volume ({@code GET /admin/v1/stats}). */
    JsonNode stats(Door door);

    /** Whether the whole cluster has no key in this bucket. False if the node is too old to tell. */
    boolean isEmpty(Door door, String bucket);

    /** Asks how many moves and bytes this ring change would take. This is a dry run that changes nothing. */
    PlanReport plan(Door door, RingOrder.Change change);

    /**
     * Makes an empty node join the cluster: fetches an invitation from a node that is a member, and posts it to the
     * empty node.
     */
    void join(Door member, Door empty);

    /**
     * Drains a node: it fails its readiness probe until it restarts, so that it gets no new clients. It still serves
     * the clients that are connected.
     */
    void drain(Door door);

    void load(Door empty, LoadOrder order);

    void order(Door door, long session, RingOrder order);
}
