package dev.kvorum.core.node.connection;

import dev.kvorum.core.request.ClientReply.Failed;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;

/**
 * Keeps one client's unread replies within {@code outputBufferBytes}, and charges them to the node. It counts written
 * replies, those that wait behind an earlier one, and values that are still being read. The size of those is estimated
 * from the largest recent ones. An estimate only paces the commands: no reply to a write depends on it (C1).
 */
public final class ReplyMemory {
    /** What the client gets in place of a read's reply for which there is no memory. */
    public static final Failed NO_ROOM =
            Failed.notApplied(ErrorCode.OVERLOADED, "this node has no memory for the reply; ask for less at a time");

    /** The limit in place of {@code outputBufferBytes} while the node's budget is tight. */
    public static final int TIGHT_BYTES = 16_384;

    /** The largest value of an ordinary bucket. */
    private static final int FIRST_EXPECTED_BYTES = 10_240;

    /** A reply up to this size is never refused, because the error would be no smaller. */
    private static final int TINY_BYTES = 256;

    /** Charges are rounded down, so that the usual small replies do not touch a counter that all loops share. */
    private static final int CHARGE_STEP_BYTES = 4_096;

    private final Output output;
    private final ClientMemory memory;
    private final int maxBytes;
    private int expectedBytes;
    private int asked;
    private long keptBytes;
    private long requestBytes;
    private boolean isClosed;

    ReplyMemory(Output output, ClientMemory memory, int maxBytes) {
        this.output = output;
        this.memory = memory;
        this.maxBytes = maxBytes;
        this.expectedBytes = Math.min(FIRST_EXPECTED_BYTES, maxBytes / 2);
    }

    /** The replies that are known, but not written yet. */
    public long keptBytes() {
        return keptBytes;
    }

    /** Whether further replies must wait until the client has read more. */
    public boolean isOutputFull() {
        return output.isStreaming() || exceedsLimit(output.unsentBytes());
    }

    boolean keepsTooMuch() {
        return exceedsLimit(keptBytes);
    }

    /**
     * Whether the estimated reply of one more command fits. A connection that owes nothing always has room, because no
     * reply of its own would end its wait.
     */
    boolean hasRoom() {
        if (output.isStreaming()) {
            return false;
        }
        // A read that finds no memory for its object has loaded it in vain, so a pipeline waits for its earlier ones.
        if ((long) asked * expectedBytes > TIGHT_BYTES && !memory.hasSpareForLoading()) {
            output.awaitProgress();
            return false;
        }
        long unreadBytes = output.unsentBytes() + keptBytes;
        return (asked == 0 && unreadBytes == 0) || !exceedsLimit(unreadBytes + (asked + 1L) * expectedBytes);
    }

    /** Reserves room for one value of estimated size. */
    public void ask() {
        asked++;
    }

    /** A value that was {@linkplain #ask asked} for has arrived, and corrects the estimate. */
    public void arrived(int bytes) {
        asked--;
        int largest = Math.max(Math.max(bytes, TINY_BYTES), expectedBytes - expectedBytes / 8);
        expectedBytes = Math.min(largest, maxBytes / 2);
    }

    /** Whether the reply to this operation is to be {@linkplain #keep kept}. Only a read can be asked again (C1). */
    public boolean mayKeep(int bytes, Operation operation) {
        return !operation.onlyReads() || mayKeep(bytes);
    }

    /** Whether there is memory for a reply that may be refused. If so, {@link #keep} must follow. */
    public boolean mayKeep(int bytes) {
        return bytes <= TIGHT_BYTES ? mayKeepInReserve(bytes) : isClosed || memory.tryResize(chargeWith(bytes));
    }

    /** The same for bytes whose refusal would close the connection. */
    public boolean mayKeepInReserve(int bytes) {
        return bytes <= TINY_BYTES
                || keptBytes + bytes <= TIGHT_BYTES
                || isClosed
                || memory.tryResizeIntoReserve(chargeWith(bytes));
    }

    public void keep(int bytes) {
        keptBytes += bytes;
        charge();
    }

    /** A kept reply has been written, or is not needed any more. */
    public void drop(int bytes) {
        keptBytes -= bytes;
        charge();
    }

    /** Sets the size of the requests that wait for the client to read. */
    void keepRequests(long bytes) {
        requestBytes = bytes;
        charge();
    }

    void close() {
        isClosed = true;
        charge();
    }

    private long chargeWith(int moreBytes) {
        return requestBytes + keptBytes + moreBytes;
    }

    private void charge() {
        long bytes = isClosed ? 0 : chargeWith(0);
        memory.resize(bytes - bytes % CHARGE_STEP_BYTES);
    }

    private boolean exceedsLimit(long bytes) {
        boolean exceeds = bytes > maxBytes || (bytes > TIGHT_BYTES && memory.isTight());
        if (exceeds) {
            output.awaitProgress();
        }
        return exceeds;
    }
}
