package dev.kvorum.server.node;

import dev.kvorum.core.node.NodeStanding.State;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.server.config.EndpointConfig;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.door.NodeView;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the single endpoint. A port that nobody has asked for must not keep a node from starting, neither this one nor
 * a neighbour on the same host whose {@code respPort} is 6380. So the usual port waits until the ring is known.
 *
 * @param listen opens the given port on all loops
 */
record EndpointOpening(Vertx vertx, NodeView node, IntFunction<Future<Void>> listen) {

    private static final Logger LOG = LoggerFactory.getLogger(EndpointOpening.class);
    private static final int LOOK_MS = 20;

    /** Fails only if a port that was set cannot be opened. */
    Future<Void> begin(EndpointConfig config) {
        return config.endpointPort() == 0 ? openUsualPort() : listen.apply(config.endpointPort());
    }

    private Future<Void> openUsualPort() {
        CurrentRing founded = node.founded();
        if (node.standing().state() == State.DRAINING || node.standing().state() == State.RETIRED) {
            return Future.succeededFuture();
        }
        if (founded == null) {
            vertx.setTimer(LOOK_MS, later -> openUsualPort());
            return Future.succeededFuture();
        }
        Future<Void> opened = founded.ring().nodes().stream().anyMatch(EndpointOpening::hasUsualPort)
                ? Future.failedFuture(
                        "a node of the cluster uses port " + EndpointConfig.USUAL_PORT + " for another listener")
                : listen.apply(EndpointConfig.USUAL_PORT);
        return opened.recover(failure -> {
            LOG.warn("this node has no single endpoint; set endpointPort to a free port: {}", failure.getMessage());
            return Future.succeededFuture();
        });
    }

    private static boolean hasUsualPort(RingNode node) {
        Ports ports = node.ports();
        return List.of(ports.http(), ports.resp(), ports.peer(), ports.membership(), ports.admin())
                .contains(EndpointConfig.USUAL_PORT);
    }
}
