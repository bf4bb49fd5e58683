package dev.kvorum.server.door;

import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/** Lets an administrator close RESP connections, so that their clients reconnect to other nodes. */
public interface RespConnections {

    /**
     * What to close.
     *
     * @param percent the share of the connections, leaving out those of cluster clients
     * @param withinMs the time over which they are closed
     * @param idleMs for how long a connection must have sent nothing
     */
    record Order(int percent, int withinMs, int idleMs) {
        private static final int MAX_MS = 600_000;

        public Order {
            require("percent", percent, 1, 100);
            require("withinMs", withinMs, 1, MAX_MS);
            require("idleMs", idleMs, 0, MAX_MS);
        }

        private static void require(String name, int value, int min, int max) {
            if (value < min || value > max) {
                throw new IllegalArgumentException(name + " is " + value + "; use " + min + " to " + max);
            }
        }
    }

    /**
     * What was done.
     *
     * @param connections how many were open at the beginning
     * @param clusterClients those of them that were left out, because their clients choose nodes themselves
     * @param busy by how many {@code closed} fell short of the order, because the others were never idle
     */
    record Report(int connections, int clusterClients, int closed, int busy) {
        public static final Report NONE = new Report(0, 0, 0, 0);

        public Report plus(Report other) {
            return new Report(
                    connections + other.connections,
                    clusterClients + other.clusterClients,
                    closed + other.closed,
                    busy + other.busy);
        }
    }

    /** Carries out the order; null while an earlier one runs. Called on the control loop. */
    @Nullable
    Future<Report> close(Order order);
}
