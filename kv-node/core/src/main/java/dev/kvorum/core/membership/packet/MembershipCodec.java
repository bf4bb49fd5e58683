package dev.kvorum.core.membership.packet;

import dev.kvorum.core.membership.packet.MembershipMessage.Ack;
import dev.kvorum.core.membership.packet.MembershipMessage.ExchangeReply;
import dev.kvorum.core.membership.packet.MembershipMessage.ExchangeRequest;
import dev.kvorum.core.membership.packet.MembershipMessage.Gossip;
import dev.kvorum.core.membership.packet.MembershipMessage.Nack;
import dev.kvorum.core.membership.packet.MembershipMessage.Ping;
import dev.kvorum.core.membership.packet.MembershipMessage.PingRequest;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ports;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary form of membership packets. It is the same over UDP and TCP, except that the server adds a length before
 * each TCP packet. A number after a name is its size in bytes; {@code var} is a number of variable length:
 *
 * <pre>
 * packet  = version u8, cluster id text, to 20, sender rumour, kind u8, body, count var, rumour*
 * rumour  = subject 20, state u8, incarnation var, heartbeat var, score u8, name text, zone text, host text,
 *           http u16, resp u16, peer u16, membership u16, admin u16, [accuser 20, of suspects and dead only]
 * body    = sequence var (ping, ack, nack) | sequence var, target 20 (ping request) | nothing (gossip)
 *         | count var, rumour* (exchanges)
 * </pre>
 */
public final class MembershipCodec {

    /** The version of the packet format that this code writes, and the only one that it reads. */
    public static final int VERSION = 1;

    /** The most rumours that a list in a packet may hold. */
    public static final int MAX_RUMOURS = 4_096;

    /** The longest packet over TCP, in bytes. The receiver closes a connection that announces a longer one. */
    public static final int MAX_BYTES = 2 << 20;

    /**
     * The lowest limit that can be configured for the size of a datagram, in bytes. The longest possible header and the
     * longest rumour must fit into one datagram together.
     */
    public static final int LEAST_PACKET_BYTES = 1_120;

    private static final int LEAST_RUMOUR_BYTES = NodeId.BYTES + 1 + 1 + 1 + 1 + 2 + 2 + 2 + 10;

    private static final int PING = 1;
    private static final int PING_REQUEST = 2;
    private static final int ACK = 3;
    private static final int NACK = 4;
    private static final int GOSSIP = 5;
    private static final int EXCHANGE_REQUEST = 6;
    private static final int EXCHANGE_REPLY = 7;

    private MembershipCodec() {}

    public static byte[] encode(MembershipPacket packet) {
        WireWriter out = new WireWriter();
        write(packet, out);
        return out.toBytes();
    }

    /**
     * Reads a packet that fills the whole array.
     *
     * @throws MalformedException for any bytes that are not exactly one valid packet
     */
    public static MembershipPacket decode(byte[] bytes) {
        WireReader in = new WireReader(bytes);
        int version = in.getByte();
        if (version != VERSION) {
            throw new MalformedException("membership packet of version " + version + ", this node reads " + VERSION);
        }
        try {
            MembershipPacket packet = new MembershipPacket(
                    in.getText(), NodeId.read(in), readRumour(in), readMessage(in), readRumours(in));
            in.end();
            return packet;
        } catch (IllegalArgumentException outOfBounds) {
            throw new MalformedException("membership packet: " + outOfBounds.getMessage());
        }
    }

    public static int sizeBytes(MembershipPacket packet) {
        WireWriter out = new WireWriter();
        write(packet, out);
        return out.size();
    }

    public static int sizeBytes(Rumour rumour) {
        WireWriter out = new WireWriter();
        write(rumour, out);
        return out.size();
    }

    private static void write(MembershipPacket packet, WireWriter out) {
        out.putByte(VERSION).putText(packet.clusterId());
        packet.to().write(out);
        write(packet.sender(), out);
        write(packet.message(), out);
        write(packet.gossip(), out);
    }

    private static void write(MembershipMessage message, WireWriter out) {
        switch (message) {
            case Ping(long sequence) -> out.putByte(PING).putVar(sequence);
            case PingRequest(long sequence, NodeId target) -> {
                out.putByte(PING_REQUEST).putVar(sequence);
                target.write(out);
            }
            case Ack(long sequence) -> out.putByte(ACK).putVar(sequence);
            case Nack(long sequence) -> out.putByte(NACK).putVar(sequence);
            case Gossip() -> out.putByte(GOSSIP);
            case ExchangeRequest(List<Rumour> members) -> write(members, out.putByte(EXCHANGE_REQUEST));
            case ExchangeReply(List<Rumour> members) -> write(members, out.putByte(EXCHANGE_REPLY));
        }
    }

    private static MembershipMessage readMessage(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case PING -> new Ping(in.getVar());
            case PING_REQUEST -> new PingRequest(in.getVar(), NodeId.read(in));
            case ACK -> new Ack(in.getVar());
            case NACK -> new Nack(in.getVar());
            case GOSSIP -> new Gossip();
            case EXCHANGE_REQUEST -> new ExchangeRequest(readRumours(in));
            case EXCHANGE_REPLY -> new ExchangeReply(readRumours(in));
            default -> throw new MalformedException("unknown membership message kind " + kind);
        };
    }

    private static void write(List<Rumour> rumours, WireWriter out) {
        out.putVar(rumours.size());
        for (Rumour rumour : rumours) {
            write(rumour, out);
        }
    }

    private static List<Rumour> readRumours(WireReader in) {
        int count = in.getCount(LEAST_RUMOUR_BYTES);
        if (count > MAX_RUMOURS) {
            throw new MalformedException(count + " rumours in one packet, at most " + MAX_RUMOURS + " are read");
        }
        List<Rumour> rumours = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            rumours.add(readRumour(in));
        }
        return rumours;
    }

    private static void write(Rumour rumour, WireWriter out) {
        rumour.subject().write(out);
        out.putByte(code(rumour.state()));
        Vitals vitals = rumour.vitals();
        out.putVar(vitals.incarnation()).putVar(vitals.heartbeat()).putByte(vitals.score());
        write(rumour.profile(), out);
        if (accusationFollows(rumour.state())) {
            rumour.accuser().write(out);
        }
    }

    private static Rumour readRumour(WireReader in) {
        NodeId subject = NodeId.read(in);
        MemberState state = readState(in);
        Vitals vitals = new Vitals(in.getVar(), in.getVar(), in.getByte());
        Profile profile = readProfile(in);
        NodeId accuser = accusationFollows(state) ? NodeId.read(in) : subject;
        return new Rumour(subject, profile, state, vitals, accuser);
    }

    private static void write(Profile profile, WireWriter out) {
        out.putText(profile.name()).putText(profile.zone()).putText(profile.host());
        Ports ports = profile.ports();
        out.putShort(ports.http()).putShort(ports.resp()).putShort(ports.peer());
        out.putShort(ports.membership()).putShort(ports.admin());
    }

    private static Profile readProfile(WireReader in) {
        return new Profile(
                in.getText(),
                in.getText(),
                in.getText(),
                new Ports(in.getShort(), in.getShort(), in.getShort(), in.getShort(), in.getShort()));
    }

    private static int code(MemberState state) {
        return switch (state) {
            case ALIVE -> 0;
            case SUSPECT -> 1;
            case DEAD -> 2;
            case LEFT -> 3;
        };
    }

    private static MemberState readState(WireReader in) {
        int code = in.getByte();
        return switch (code) {
            case 0 -> MemberState.ALIVE;
            case 1 -> MemberState.SUSPECT;
            case 2 -> MemberState.DEAD;
            case 3 -> MemberState.LEFT;
            default -> throw new MalformedException("unknown member state " + code);
        };
    }

    private static boolean accusationFollows(MemberState state) {
        return state == MemberState.SUSPECT || state == MemberState.DEAD;
    }
}
