package dev.kvorum.server.config;

import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * The single endpoint: a second port for the Redis protocol, at which the whole cluster looks like one node.
 *
 * @param endpointPort the port, under the same policy as the other client ports. 0 means 6380, opened once the node
 *     belongs to a cluster. If 6380 is in use, or any node uses it for another listener, the node logs a warning and
 *     goes without. Nodes that share an address need a port each.
 * @param endpointAddress where cluster clients are told to connect, as {@code host} or {@code host:port}. Set it if
 *     they come through a load balancer or a proxy. Plain clients do not need it.
 */
public record EndpointConfig(
        @Setting(byDefault = "0", most = 65_535) int endpointPort,

        @Setting(otherwise = "the client Service's name, or the address at which the connection arrived") @Nullable
        String endpointAddress) {

    /** The port if {@code endpointPort} is 0. */
    public static final int USUAL_PORT = 6380;

    public EndpointConfig {
        if (endpointAddress != null) {
            var _ = parse(endpointAddress);
        }
    }

    /** Host and port of {@code endpointAddress}; the port is -1 if it names none. */
    public @Nullable URI address() {
        return endpointAddress == null ? null : parse(endpointAddress);
    }

    private static URI parse(String text) {
        try {
            URI uri = new URI("redis://" + text);
            boolean isBare = text.equals(uri.getRawAuthority()) && uri.getUserInfo() == null;
            if (isBare && uri.getHost() != null && uri.getPort() != 0 && uri.getPort() <= 65_535) {
                return uri;
            }
        } catch (URISyntaxException malformed) {
            // Refused below, like any other text that is more or less than a host and a port.
        }
        throw new InvalidConfiguration("endpointAddress is \"" + text
                + "\"; use host or host:port, such as kv.example.com:6380 or [2001:db8::1]:6380");
    }
}
