package dev.kvorum.client.wire;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which cluster a client belongs to: that of the first node to answer. Kubernetes gives the address of a
 * deleted pod to other pods, so a known address may lead into another cluster. The router decides when
 * the client moves to such a cluster.
 *
 * <p>Nodes of release 0.1.0 show no cluster id over RESP. Node ids are random, so such a node is of the same cluster if
 * its ring shares a node with one that was seen before.
 */
final class ClusterPin {

    private final Set<String> nodeIds = new HashSet<>();
    private final Runnable onMoved;
    private @Nullable String clusterId;

    ClusterPin(Runnable onMoved) {
        this.onMoved = onMoved;
    }

    /** Whether the ids can be compared, so that the ring is not needed to judge it. */
    boolean knowsBy(@Nullable String shownId) {
        return clusterId != null && shownId != null;
    }

    /** Whether a node with this cluster id and these nodes in its ring belongs. If so, learns both. */
    boolean admit(@Nullable String shownId, List<String> shownNodeIds) {
        boolean isOwn = knowsBy(shownId)
                ? Objects.equals(clusterId, shownId)
                : nodeIds.isEmpty() || !Collections.disjoint(nodeIds, shownNodeIds);
        if (isOwn) {
            clusterId = shownId == null ? clusterId : shownId;
            nodeIds.addAll(shownNodeIds);
        }
        return isOwn;
    }

    void moveTo(@Nullable String shownId, List<String> shownNodeIds) {
        clusterId = shownId;
        nodeIds.clear();
        nodeIds.addAll(shownNodeIds);
        onMoved.run();
    }
}
