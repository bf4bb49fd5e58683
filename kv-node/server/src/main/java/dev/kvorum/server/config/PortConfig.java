package dev.kvorum.server.config;

import java.util.List;

/**
 * The ports on which a node listens. All five must differ, and the node does not start if one is in use.
 *
 * @param httpPort the HTTP API. It is open to anyone unless the policy in the keys directory requires TLS or
 *     authentication.
 * @param respPort the Redis protocol for clients, under the same policy.
 * @param peerPort replication between nodes. Only nodes of the cluster should reach it.
 * @param membershipPort gossip and Raft between nodes, over UDP and TCP. Only nodes of the cluster should reach it.
 * @param adminPort health, metrics and administration. Never expose it together with the client ports.
 */
public record PortConfig(
        @Setting(byDefault = "8080", least = 1, most = 65_535)
        int httpPort,

        @Setting(byDefault = "6379", least = 1, most = 65_535)
        int respPort,

        @Setting(byDefault = "7600", least = 1, most = 65_535)
        int peerPort,

        @Setting(byDefault = "7601", least = 1, most = 65_535)
        int membershipPort,

        @Setting(byDefault = "9600", least = 1, most = 65_535)
        int adminPort) {

    public PortConfig {
        String[] names = {"httpPort", "respPort", "peerPort", "membershipPort", "adminPort"};
        int[] ports = {httpPort, respPort, peerPort, membershipPort, adminPort};
        for (int i = 0; i < ports.length; i++) {
            for (int j = 0; j < i; j++) {
                if (ports[i] == ports[j]) {
                    throw new InvalidConfiguration(names[i] + " is " + ports[i] + ", which is also " + names[j]
                            + "; give each listener its own port");
                }
            }
        }
    }

    void requireOther(String name, int port) {
        if (List.of(httpPort, respPort, peerPort, membershipPort, adminPort).contains(port)) {
            throw new InvalidConfiguration(
                    name + " is " + port + ", which another listener uses; give each its own port");
        }
    }
}
