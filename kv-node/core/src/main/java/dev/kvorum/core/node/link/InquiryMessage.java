package dev.kvorum.core.node.link;

import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;

/** The messages by which a node asks another about its Redis clients, such as for {@code CLIENT LIST}. */
@SuppressWarnings("ArrayRecordComponent") // messages are never compared
public sealed interface InquiryMessage {

    /** The topic says what the body means. */
    record Question(long id, int topic, byte[] body) implements InquiryMessage {}

    /** Answers the {@link Question} with this id. The body is empty if the node cannot tell. */
    record Answer(long id, byte[] body) implements InquiryMessage {}

    default void write(WireWriter out) {
        switch (this) {
            case Question(long id, int topic, byte[] body) ->
                out.putByte(1).putLong(id).putByte(topic).putBytes(body);
            case Answer(long id, byte[] body) -> out.putByte(2).putLong(id).putBytes(body);
        }
    }

    static InquiryMessage read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 1 -> new Question(in.getLong(), in.getByte(), in.getBytes());
            case 2 -> new Answer(in.getLong(), in.getBytes());
            default -> throw new MalformedException("unknown kind of inquiry message " + kind);
        };
    }
}
