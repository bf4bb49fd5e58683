package dev.kvorum.server.resp.command;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Resolves the host names of the nodes for {@code CLUSTER} replies, because some Redis clients connect to numeric
 * addresses only. A worker thread does the look-up, because it blocks. Results are used for five seconds only, because
 * a pod that is restarted gets another address.
 */
final class HostNames {

    private static final long FRESH_NS = 5_000_000_000L;

    private final Vertx vertx;
    private Map<String, String> known = new LinkedHashMap<>();
    private long knownAtNs;

    HostNames(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Maps each host name to its address, or to itself if it cannot be resolved. Completes on the calling loop. */
    Future<Map<String, String>> addresses(Collection<String> hosts) {
        if (known.keySet().containsAll(hosts) && System.nanoTime() - knownAtNs < FRESH_NS) {
            return Future.succeededFuture(known);
        }
        TreeSet<String> wanted = new TreeSet<>(hosts);
        return vertx.executeBlocking(() -> lookUp(wanted), false).map(found -> {
            known = Objects.requireNonNull(found);
            knownAtNs = System.nanoTime();
            return known;
        });
    }

    private static Map<String, String> lookUp(Collection<String> hosts) {
        Map<String, String> found = new HashMap<>();
        for (String host : hosts) {
            found.put(host, address(host));
        }
        return found;
    }

    private static String address(String host) {
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException unresolved) {
            return host;
        }
    }
}
