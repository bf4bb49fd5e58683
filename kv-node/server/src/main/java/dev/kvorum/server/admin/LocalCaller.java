package dev.kvorum.server.admin;

import io.netty.util.NetUtil;
import io.vertx.core.MultiMap;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a request comes from a program on the node's own host, and in its own name. A browser or a proxy there
 * also connects from loopback, but for somebody else.
 *
 * @param ownHost the name under which the node advertises itself
 */
record LocalCaller(String ownHost) {

    private static final List<String> OF_PROXIES = List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

    /**
     * Why the request needs a token, and how to get one; null if it needs none.
     *
     * @param address the IP address from which it has come
     * @param host the host to which it was sent, without the port
     */
    @Nullable
    String objection(String address, String host, MultiMap headers) {
        String cause = cause(address, host, headers);
        return cause == null
                ? null
                : "a node without an admin token obeys only programs that connect to 127.0.0.1 on its own host, but"
                        + " this request " + cause
                        + "; start the node with adminTokenFile (KVORUM_ADMIN_TOKEN_FILE), and send"
                        + " that token as Authorization: Bearer, or with kvorum --token-file";
    }

    private @Nullable String cause(String address, String host, MultiMap headers) {
        InetAddress source = NetUtil.createInetAddressFromIpAddressString(address);
        if (source == null || !source.isLoopbackAddress()) {
            return "comes from " + address;
        }
        if (OF_PROXIES.stream().anyMatch(headers::contains)) {
            return "has passed a proxy";
        }
        // The admin port serves no pages. "none" means that a person has typed the address.
        String site = headers.get("Sec-Fetch-Site");
        if (headers.contains("Origin") || (site != null && !site.equals("none"))) {
            return "comes from a web page";
        }
        // A page can point its own DNS name at loopback, and then sends neither of those headers with a GET.
        return isThisHost(host) ? null : "names another host";
    }

    private boolean isThisHost(String host) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        return literal != null
                ? literal.isLoopbackAddress() || literal.isAnyLocalAddress()
                : host.isEmpty() || host.equalsIgnoreCase("localhost") || host.equalsIgnoreCase(ownHost);
    }
}
