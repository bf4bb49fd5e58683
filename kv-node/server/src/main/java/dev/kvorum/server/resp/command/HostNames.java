package dev.kvorum.server.resp.command;

import dev.kvorum.server.net.Tls;
import dev.kvorum.server.resp.connection.RespConnection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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

    /**
     * Maps each host name to its address, or to itself if it cannot be resolved. A TLS client gets none, because
     * it checks the certificate against what it is told here. Completes on the calling loop.
     */
    Future<Map<String, String>> addresses(RespConnection asking, Collection<String> hosts) {
        if (Tls.isOn(asking.channel())) {
            return Future.succeededFuture(Map.of());
        }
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

    /** Maps the address that a TLS client has reached to the name that it has used for it, if that is known. */
    static Map<String, String> ownName(RespConnection asking) {
        var local = (InetSocketAddress) asking.channel().localAddress();
        return Tls.serverName(asking.channel())
                .map(name -> Map.of(local.getAddress().getHostAddress(), name))
                .orElse(Map.of());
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
