package dev.kvorum.e2e.ground;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.testkit.RedisTalk;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node of the store, from the start of its process to its end.
 *
 * @param name the name of its pod, {@code <cluster>-<zone>-<ordinal>}
 * @param process its process id or container id, which changes with each restart
 * @param address the address at which tests can reach the node
 */
public record Node(String name, String process, String address) {

    /** The node that a pod's status describes. */
    public static Node of(JsonNode pod) {
        return new Node(
                pod.at("/metadata/name").asText(),
                pod.at("/status/containerStatuses/0/containerID").asText(),
                pod.at("/status/podIP").asText());
    }

    /** The address of this computer in the network of a pod. Connecting a datagram socket sends nothing. */
    public static InetAddress addressOfTestsFor(String podAddress) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(InetAddress.ofLiteral(podAddress), 9600);
            return socket.getLocalAddress();
        }
    }

    /** Sends one Redis command over a new connection. */
    public @Nullable String call(String... words) throws IOException {
        try (RedisTalk resp = new RedisTalk(address, Duration.ofSeconds(5))) {
            return resp.call(words);
        }
    }

    /** The zone, cut out of the pod name {@code <cluster>-<zone>-<ordinal>}. Assumes no dash in the cluster's name. */
    public String zone() {
        return name.substring(name.indexOf('-') + 1, name.lastIndexOf('-'));
    }
}
