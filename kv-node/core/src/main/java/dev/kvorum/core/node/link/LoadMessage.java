package dev.kvorum.core.node.link;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/** The messages by which the node that plans a ring change learns which shards are the busiest. */
public sealed interface LoadMessage {

    /** Asks for the requests that clients have sent to the receiver in about the last minute. */
    record Question(long id) implements LoadMessage {}

    /** Answers the {@link Question} with this id, with one number for each shard of the sender's ring. */
    record Requests(long id, List<Long> byShard) implements LoadMessage {
        public Requests {
            byShard = List.copyOf(byShard);
        }
    }

    default void write(WireWriter out) {
        switch (this) {
            case Question(long id) -> out.putByte(1).putVar(id);
            case Requests(long id, List<Long> byShard) ->
                out.putByte(2).putVar(id).putList(byShard, out::putVar);
        }
    }

    static LoadMessage read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 1 -> new Question(in.getVar());
            case 2 -> new Requests(in.getVar(), in.getList(1, WireReader::getVar));
            default -> throw new MalformedException("unknown kind of load message " + kind);
        };
    }
}
