package dev.kvorum.client.wire;

import java.util.List;

/** A host and a port. The client identifies each node by the address of its Redis-protocol (RESP) port. */
public record Address(String host, int port) {

    public Address {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port of " + host + " is " + port + "; use 1 to 65535");
        }
    }

    /** The addresses in {@code kvorum://HOST[:PORT],…}. */
    public static List<Address> allOf(String uri) {
        return ClusterUri.parse(uri).seeds();
    }

    /** The host as a URI has it: an IPv6 address stands in brackets. */
    String uriHost() {
        return host.contains(":") && !host.startsWith("[") ? '[' + host + ']' : host;
    }

    @Override
    public String toString() {
        return uriHost() + ':' + port;
    }
}
