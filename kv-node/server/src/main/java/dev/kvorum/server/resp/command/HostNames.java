package dev.kvorum.server.resp.command;

import dev.kvorum.server.net.Tls;
import dev.kvorum.server.resp.connection.RespConnection;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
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
    private final Known overIpv4 = new Known();
    private final Known overIpv6 = new Known();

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
        InetAddress reached = reached(asking);
        Known known = reached instanceof Inet6Address ? overIpv6 : overIpv4;
        if (known.addresses.keySet().containsAll(hosts) && System.nanoTime() - known.atNs < FRESH_NS) {
            return Future.succeededFuture(known.addresses);
        }
        TreeSet<String> wanted = new TreeSet<>(hosts);
        return vertx.executeBlocking(() -> lookUp(wanted, reached), false).map(found -> {
            known.addresses = Objects.requireNonNull(found);
            known.atNs = System.nanoTime();
            return known.addresses;
        });
    }

    /** Maps the address that a TLS client has reached to the name that it has used for it, if that is known. */
    static Map<String, String> ownName(RespConnection asking) {
        return Tls.serverName(asking.channel())
                .map(name -> Map.of(NetUtil.toAddressString(reached(asking)), name))
                .orElse(Map.of());
    }

    /** Of a host's addresses, the first of the family in which the client has come; it may have no other. */
    static String reachable(List<InetAddress> addresses, InetAddress reached) {
        return NetUtil.toAddressString(addresses.stream()
                .filter(address -> (address instanceof Inet6Address) == (reached instanceof Inet6Address))
                .findFirst()
                .orElse(addresses.getFirst()));
    }

    private static InetAddress reached(RespConnection asking) {
        return ((InetSocketAddress) asking.channel().localAddress()).getAddress();
    }

    private static Map<String, String> lookUp(Collection<String> hosts, InetAddress reached) {
        Map<String, String> found = new HashMap<>();
        for (String host : hosts) {
            found.put(host, address(host, reached));
        }
        return found;
    }

    private static String address(String host, InetAddress reached) {
        try {
            return reachable(List.of(InetAddress.getAllByName(host)), reached);
        } catch (UnknownHostException unresolved) {
            return host;
        }
    }

    /** What the clients of one address family were last told. */
    private static final class Known {
        Map<String, String> addresses = Map.of();
        long atNs;
    }
}
