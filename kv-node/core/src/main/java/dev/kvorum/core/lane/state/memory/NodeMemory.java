package dev.kvorum.core.lane.state.memory;

import dev.kvorum.core.ring.NodeId;
import org.jspecify.annotations.Nullable;

/** One lane's access to the memory that all lanes of the node share. No call blocks. The defaults have no limit. */
public interface NodeMemory {

    NodeMemory UNLIMITED = new NodeMemory() {};

    /** Requests up to this size have a reserve, and do not wait behind larger ones. */
    int SMALL_BYTES = 64 << 10;

    /** Asks for a larger charge for one request. */
    default boolean grow(long fromBytes, long toBytes) {
        return true;
    }

    default void release(long bytes) {}

    /**
     * Asks for the overdraft, which lets one request of the node at a time take all that it needs. It is refused if
     * another lane has {@linkplain #announce announced} an earlier time than this one.
     */
    default boolean takeOverdraft() {
        return true;
    }

    default void releaseOverdraft() {}

    /** Says when this lane's most urgent waiting request gives up; {@link Long#MAX_VALUE} if none waits. */
    default void announce(long givesUpAtMs) {}

    /** Whether a request of this size must wait for earlier answers to leave: to a node, or if null to clients. */
    default boolean isBackedUp(@Nullable NodeId receiver, long bytes) {
        return false;
    }

    /** Asks for memory for the keys and values that another node has sent. */
    default boolean takeReceived(long bytes) {
        return true;
    }

    default void releaseReceived(long bytes) {}
}
