package dev.kvorum.client.wire;

/** Carries requests to nodes. Tests of routing replace it with a fake. */
@FunctionalInterface
public interface Network {

    /**
     * Queues a request without blocking. The exchange gets exactly one reply, unless it times out or is aborted before
     * it is sent. The reply never comes before this method has returned.
     */
    void send(Address node, Exchange exchange);

    /** Sends later reads and writes for this address over new connections. Those in flight end on their own. */
    default void renew(Address node) {}
}
