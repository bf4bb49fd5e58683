package dev.kvorum.core.ring.change;

import dev.kvorum.core.ring.Checks;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The move of one replica of a shard from one node to another. A shard has one move at a time.
 *
 * @param source the node that leaves the replica set
 * @param target the node that takes its place
 * @param bytesPerSecond the highest rate at which the target copies the shard. Streams share it: it is then the limit
 *     for all of a node's moves together
 */
public record Move(NodeId source, NodeId target, Stage stage, long bytesPerSecond) {

    /** How far a move has got. Stored by ordinal, so constants may only be appended. */
    public enum Stage {
        /** Writes go to the old and the new replica set, reads to the old one. The target copies the shard. */
        COPYING,
        /** Writes go to both replica sets, reads to the new one. */
        SWITCHING,
        /** Only the new replica set is used. The source deletes its data of the shard. */
        CLEANING,
        /** The move was given up, and only the old replica set is used. The target deletes what it has copied. */
        CANCELLING;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Move {
        Checks.require(!source.equals(target), "target of a move", target, "name another node than the source");
        Checks.requireRange("rate of a move", bytesPerSecond, 1, Long.MAX_VALUE);
    }

    /**
     * The node that must now delete its copy of the shard: the source after a finished move, the target after a
     * cancelled one. Null while both still take writes.
     */
    public @Nullable NodeId leaver() {
        return switch (stage) {
            case COPYING, SWITCHING -> null;
            case CLEANING -> source;
            case CANCELLING -> target;
        };
    }

    public boolean involves(NodeId node) {
        return source.equals(node) || target.equals(node);
    }

    public Move withRate(long nextBytesPerSecond) {
        return new Move(source, target, stage, nextBytesPerSecond);
    }

    Move at(Stage next) {
        return new Move(source, target, next, bytesPerSecond);
    }

    public static Move read(WireReader in) {
        return new Move(NodeId.read(in), NodeId.read(in), in.getEnum(Stage.values()), in.getVar());
    }

    public void write(WireWriter out) {
        source.write(out);
        target.write(out);
        out.putEnum(stage).putVar(bytesPerSecond);
    }
}
