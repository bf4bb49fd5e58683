package dev.kvorum.core.lane.state.memory;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.version.KvObject;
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

    /** Asks for a second overdraft, for one participant at a time, because its coordinator may have the first. */
    default boolean takeParticipantOverdraft() {
        return true;
    }

    default void releaseParticipantOverdraft() {}

    /** Says when this lane's most urgent waiting request gives up; {@link Long#MAX_VALUE} if none waits. */
    default void announce(long givesUpAtMs) {}

    /** The same among participants, for their overdraft. */
    default void announceParticipant(long givesUpAtMs) {}

    /** Whether a request of this size must wait for earlier answers to leave: to a node, or if null to clients. */
    default boolean isBackedUp(@Nullable NodeId receiver, long bytes) {
        return false;
    }

    /** The key's newest object in the store, if it is in the object cache and {@linkplain #SMALL_BYTES small}. */
    default @Nullable KvObject cached(Key key) {
        return null;
    }

    /** The most heap that one program may take. */
    default long programBytes() {
        return 64 << 20;
    }

    /** How many bytes of pages a long program keeps in memory. It moves the others to disk. */
    default long spillBytes() {
        return 12 << 20;
    }

    /** How many bytes of a value's pages a run across slots copies in memory. More are copied before the run. */
    default long copyBytes() {
        return Math.min(8 << 20, programBytes() / 8);
    }

    /** How many bytes of changed pages the lane's leaders may keep before they publish them. */
    default long pageBytes() {
        return 8 << 20;
    }

    /** Says at each tick how much of {@link #pageBytes} the lane uses, so that busy lanes get what idle ones leave. */
    default void onPagesHeld(long bytes) {}

    /** Asks for the memory to publish a large change. The node's first is always granted. */
    default boolean takeForLargeChange(long bytes) {
        return true;
    }

    default void releaseLargeChange(long bytes) {}

    /** How much room for replies the first tries of all writes may get together, without a reservation. */
    default long replyCreditBytes() {
        return 8 << 20;
    }

    /** Asks for the memory to keep a write's reply until its client reads it. */
    default boolean takeForReply(long bytes) {
        return true;
    }

    default void releaseReply(long bytes) {}

    /** Whether the clients of this node take more memory than they may. */
    default boolean isOverdrawn() {
        return false;
    }

    /** A larger reply is stored apart from its completion record. */
    default int inlineReplyBytes() {
        return 16 << 10;
    }

    /** Whether the node's leaders may keep another such reply, of any size. */
    default boolean hasRoomForRecords() {
        return true;
    }

    /** Counts such replies. A negative number gives bytes back. */
    default void countRecords(long bytes) {}

    /** Asks for memory for the keys and values that another node has sent. */
    default boolean takeReceived(long bytes) {
        return true;
    }

    default void releaseReceived(long bytes) {}
}
