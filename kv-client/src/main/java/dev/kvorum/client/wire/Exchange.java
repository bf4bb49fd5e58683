package dev.kvorum.client.wire;

/** A request, and the receiver of its reply. */
public interface Exchange {

    Request request();

    /**
     * Whether the caller already has a result for this request, for example a timeout. If the request is still queued,
     * it must then not be sent, because the caller was told that it had no effect.
     */
    default boolean isOver() {
        return false;
    }

    /**
     * Called when the request leaves the queue for the socket. From then on a failure may leave its outcome unknown.
     */
    default void onSent() {}

    /**
     * Called while a large value moves on the request's connection, be it its own or one that it waits behind.
     *
     * @param storingMs how long the node may need for the values that it has been sent
     */
    default void onProgress(long storingMs) {}

    /**
     * Called before the failure of a request whose node belongs to another cluster.
     *
     * @param join makes that cluster the client's own, and closes all connections
     */
    default void onOtherCluster(Runnable join) {}

    void onReply(Reply reply);
}
