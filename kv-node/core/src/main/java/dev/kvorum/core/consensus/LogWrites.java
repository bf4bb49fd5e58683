package dev.kvorum.core.consensus;

import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayDeque;

/**
 * Tracks the index up to which the Raft log is durable. When a disk write completes, the index advances over its
 * entries, except those that were truncated from the log while the write was in flight.
 */
final class LogWrites {

    private static final class Write {
        final long opId;
        long throughIndex;

        Write(long opId, long throughIndex) {
            this.opId = opId;
            this.throughIndex = throughIndex;
        }
    }

    private final ArrayDeque<Write> pending = new ArrayDeque<>();
    private long durable;

    long durable() {
        return durable;
    }

    void recover(long lastIndex) {
        durable = lastIndex;
    }

    void add(long opId, long throughIndex) {
        pending.add(new Write(opId, throughIndex));
    }

    void cutFrom(long index) {
        durable = Math.min(durable, index - 1);
        for (Write write : pending) {
            write.throughIndex = Math.min(write.throughIndex, index - 1);
        }
    }

    /**
     * Records that the disk write {@code opId} replaces the whole log by a snapshot. Entries of earlier writes no
     * longer count as durable.
     */
    void replaceAll(long opId, long throughIndex) {
        pending.clear();
        durable = 0;
        add(opId, throughIndex);
    }

    void onStored(long opId) {
        while (!pending.isEmpty() && pending.getFirst().opId <= opId) {
            durable = Math.max(durable, pending.removeFirst().throughIndex);
        }
    }

    void describe(long lastOp, WireWriter out) {
        out.putVar(durable)
                .putList(pending, write -> out.putVar(lastOp - write.opId).putVar(write.throughIndex));
    }
}
