package dev.kvorum.client;

import java.time.Duration;

/**
 * The settings of a client.
 *
 * @param timeout how long a request may take, with all its waiting and its retries. It starts again while a value
 *     above 1 MiB makes progress on the request's connection
 * @param silence how long a connection with unanswered requests may be silent before it is closed. Keep it above the
 *     nodes' {@code requestTimeoutMs}, and below {@code timeout} so that a read has time to try another node
 * @param openRequests how many requests may be unfinished at once; further ones fail immediately
 * @param connections how many connections to each node carry reads; as many again carry writes. One gives the largest
 *     batches; more can reach more of the node's event loops
 * @param httpPort the HTTP port of all nodes. It must be set here, because the client discovers nodes over the Redis
 *     protocol (RESP), which reports no HTTP port
 */
public record ClientOptions(Duration timeout, Duration silence, int openRequests, int connections, int httpPort) {

    public ClientOptions {
        Checks.millis("timeout", timeout);
        Checks.millis("silence", silence);
        Checks.range("openRequests", openRequests, 1_000_000);
        Checks.range("connections", connections, 64);
        Checks.range("httpPort", httpPort, 65_535);
    }

    public static ClientOptions defaults() {
        return new ClientOptions(Duration.ofSeconds(5), Duration.ofSeconds(3), 8_192, 1, 8080);
    }

    public ClientOptions withTimeout(Duration timeout) {
        return new ClientOptions(timeout, silence, openRequests, connections, httpPort);
    }

    public ClientOptions withSilence(Duration silence) {
        return new ClientOptions(timeout, silence, openRequests, connections, httpPort);
    }

    public ClientOptions withOpenRequests(int openRequests) {
        return new ClientOptions(timeout, silence, openRequests, connections, httpPort);
    }

    public ClientOptions withConnections(int connections) {
        return new ClientOptions(timeout, silence, openRequests, connections, httpPort);
    }

    public ClientOptions withHttpPort(int httpPort) {
        return new ClientOptions(timeout, silence, openRequests, connections, httpPort);
    }
}
