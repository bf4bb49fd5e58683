package dev.kvorum.e2e;

import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.time.Duration;

/**
 * Tracks whether one node is healthy, so that the test client can choose where to retry a failed request. All threads
 * of the client share one instance per node.
 */
final class NodeHealth {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** How long retries avoid a node after its connection broke. */
    private static final Duration SHUNNED = Duration.ofSeconds(2);

    /**
     * How long after its last answer a node counts as healthy without being probed. Without this, hundreds of retried
     * requests would each open a connection to probe the node.
     */
    private static final Duration KNOWN = Duration.ofMillis(250);

    private final String host;
    private volatile long workedNs = System.nanoTime() - Duration.ofHours(1).toNanos();
    private volatile long brokeNs = workedNs;

    NodeHealth(String host) {
        this.host = host;
    }

    void worked() {
        workedNs = System.nanoTime();
    }

    void broke() {
        brokeNs = System.nanoTime();
    }

    /** The time since the node last answered. */
    long silentNs() {
        return System.nanoTime() - workedNs;
    }

    /**
     * Whether a retry may go to this node: it has answered just now, or it replies "ok" to {@code CLUSTER INFO}.
     * Synchronized, so that one thread probes the node and the others reuse the result.
     */
    synchronized boolean works() {
        if (System.nanoTime() - brokeNs < SHUNNED.toNanos()) {
            return false;
        }
        return silentNs() < KNOWN.toNanos() || answers();
    }

    private boolean answers() {
        try (RedisTalk probe = new RedisTalk(host, PROBE_TIMEOUT)) {
            String info = probe.call("CLUSTER", "INFO");
            if (info == null || !info.contains("cluster_state:ok")) {
                return false;
            }
            worked();
            return true;
        } catch (IOException silent) {
            broke();
            return false;
        }
    }
}
