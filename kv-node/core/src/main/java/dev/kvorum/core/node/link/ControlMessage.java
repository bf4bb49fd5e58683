package dev.kvorum.core.node.link;

import dev.kvorum.core.authority.AuthorityCodec;
import dev.kvorum.core.authority.AuthorityMessage;
import dev.kvorum.core.authority.Greeting;
import dev.kvorum.core.consensus.packet.ConsensusCodec;
import dev.kvorum.core.consensus.packet.ConsensusPacket;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * A message between the control threads of two nodes, which run membership and the authority. Each message is sent in a
 * frame of its own ({@link Frames}).
 */
public sealed interface ControlMessage {

    /** The version of the binary form of these messages. */
    int VERSION = 1;

    /**
     * The first message that each side of a connection sends. It names the sender's cluster, volume and ring, so that
     * the receiver can decide whether to accept it.
     */
    record Hello(Greeting greeting) implements ControlMessage {}

    /**
     * Tells a connecting node why its {@link Hello} was rejected, so that it can log the reason. Then the connection is
     * closed.
     */
    record TurnedAway(String why) implements ControlMessage {}

    /** A Raft packet of the authority's log. */
    record LogPacket(ConsensusPacket packet) implements ControlMessage {}

    /** A message between two nodes' parts of the authority, such as a command that is forwarded to the leader. */
    record Command(AuthorityMessage message) implements ControlMessage {}

    /**
     * Tells a node that it was retired. It no longer receives the Raft log, so it may never see the log entry that says
     * so.
     */
    record Retired(NodeId node) implements ControlMessage {}

    /**
     * Lists the nodes in the sender's ring. Sent to a node whose ring is older, and so may not contain the current Raft
     * leader.
     */
    record Neighbours(List<RingNode> nodes) implements ControlMessage {
        private static Neighbours read(WireReader in) {
            try {
                return new Neighbours(in.getList(NodeId.BYTES, RingNode::read));
            } catch (IllegalArgumentException invalid) {
                throw new MalformedException("neighbours: " + invalid.getMessage());
            }
        }
    }

    /** A request for one page of a shard's keys, or its answer; used to list the keys of the whole cluster. */
    record Scan(ScanMessage message) implements ControlMessage {}

    /** A question for a node's recent requests by shard, or its answer. Needs feature level 12. */
    record Load(LoadMessage message) implements ControlMessage {}

    /** A question about a node's Redis clients, or its answer. Needs feature level 15. */
    record Inquiry(InquiryMessage message) implements ControlMessage {}

    /** Asks for a node's {@link Address}. A receiver that knows none does not answer. Needs feature level 19. */
    record AddressRequest(NodeId node) implements ControlMessage {}

    /** Suggests an IP address for a node, which the receiver checks before it uses it. Needs feature level 19. */
    record Address(NodeId node, String address) implements ControlMessage {}

    default void write(WireWriter out) {
        out.putByte(VERSION);
        switch (this) {
            case Hello(Greeting greeting) -> greeting.write(out.putByte(1));
            case TurnedAway(String why) -> out.putByte(2).putText(why);
            case LogPacket(ConsensusPacket packet) -> out.putByte(3).putBytes(ConsensusCodec.encode(packet));
            case Command(AuthorityMessage message) -> out.putByte(4).putBytes(AuthorityCodec.encode(message));
            case Scan(ScanMessage message) -> message.write(out.putByte(7));
            case Load(LoadMessage message) -> message.write(out.putByte(8));
            case Inquiry(InquiryMessage message) -> message.write(out.putByte(9));
            case AddressRequest(NodeId node) -> node.write(out.putByte(10));
            case Address(NodeId node, String address) -> {
                node.write(out.putByte(11));
                out.putText(address);
            }
            case Retired(NodeId node) -> node.write(out.putByte(5));
            case Neighbours(List<RingNode> nodes) -> out.putByte(6).putList(nodes, node -> node.write(out));
        }
    }

    /**
     * Reads a message that {@link #write} wrote.
     *
     * @throws MalformedException if the bytes are anything else
     */
    static ControlMessage read(WireReader in) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new MalformedException("version " + version + " of control messages, " + VERSION + " is spoken here");
        }
        int kind = in.getByte();
        ControlMessage message = switch (kind) {
            case 1 -> new Hello(Greeting.read(in));
            case 2 -> new TurnedAway(in.getText());
            case 3 -> new LogPacket(ConsensusCodec.decode(in.getBytes()));
            case 4 -> new Command(AuthorityCodec.decode(in.getBytes()));
            case 5 -> new Retired(NodeId.read(in));
            case 6 -> Neighbours.read(in);
            case 7 -> new Scan(ScanMessage.read(in));
            case 8 -> new Load(LoadMessage.read(in));
            case 9 -> new Inquiry(InquiryMessage.read(in));
            case 10 -> new AddressRequest(NodeId.read(in));
            case 11 -> new Address(NodeId.read(in), in.getText());
            default -> throw new MalformedException("unknown kind of control message " + kind);
        };
        in.end();
        return message;
    }
}
