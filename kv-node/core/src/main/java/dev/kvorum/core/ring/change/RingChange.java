package dev.kvorum.core.ring.change;

import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Locale;

/**
 * A change of the nodes that hold the shards, or of their weights; it is running or has ended.
 *
 * @param id 16 hex digits: a hash of the cluster's id, the epoch on which the change was planned, and {@code to}
 * @param askedAtMs wall clock of the node that took the request, in milliseconds since 1970
 * @param from the nodes and weights before this change and any unfinished ones that it replaced; cancelling leads back
 *     to them
 * @param to the nodes that shall hold the shards, and their weights
 * @param moves how many replicas had to move when the change began
 */
public record RingChange(String id, long askedAtMs, Weights from, Weights to, int moves, State state) {

    /** Whether a ring change is running, or how it ended. Stored by ordinal, so constants may only be appended. */
    public enum State {
        RUNNING,
        DONE,
        /** Before this ring change finished, it was replaced by one to other nodes or weights. */
        SUPERSEDED,
        /** Before this ring change finished, it was replaced by one that moves the shards back to the former nodes. */
        CANCELLED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public RingChange with(State next) {
        return new RingChange(id, askedAtMs, from, to, moves, next);
    }

    public static RingChange read(WireReader in) {
        return new RingChange(
                in.getText(),
                in.getLong(),
                Weights.read(in),
                Weights.read(in),
                in.getInt(),
                in.getEnum(State.values()));
    }

    public void write(WireWriter out) {
        from.write(out.putText(id).putLong(askedAtMs));
        to.write(out);
        out.putInt(moves).putEnum(state);
    }
}
