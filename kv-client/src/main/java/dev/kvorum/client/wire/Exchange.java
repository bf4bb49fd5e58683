package dev.kvorum.client.wire;

/** A request, and the receiver of its reply. */
public interface Exchange {

    Request request();

    /** Whether the caller has given up. Then the request must not be sent: the caller was told it had no effect. */
    default boolean isOver() {
        return false;
    }

    /** From now on the request may reach the node. */
    default void onSent() {}

    void onReply(Reply reply);
}
