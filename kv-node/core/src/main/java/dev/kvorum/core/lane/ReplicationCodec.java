package dev.kvorum.core.lane;

import dev.kvorum.core.lane.LeaderMessage.Ticket;
import dev.kvorum.core.lane.ReplicationMessage.Agreeing;
import dev.kvorum.core.lane.ReplicationMessage.Detail;
import dev.kvorum.core.lane.ReplicationMessage.Detour;
import dev.kvorum.core.lane.ReplicationMessage.Forward;
import dev.kvorum.core.lane.ReplicationMessage.Forwarded;
import dev.kvorum.core.lane.ReplicationMessage.NotHome;
import dev.kvorum.core.lane.ReplicationMessage.PageAnswer;
import dev.kvorum.core.lane.ReplicationMessage.PageRequest;
import dev.kvorum.core.lane.ReplicationMessage.Probe;
import dev.kvorum.core.lane.ReplicationMessage.ProbeAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadAnswer;
import dev.kvorum.core.lane.ReplicationMessage.ReadReplica;
import dev.kvorum.core.lane.ReplicationMessage.Refused;
import dev.kvorum.core.lane.ReplicationMessage.Upkeep;
import dev.kvorum.core.lane.ReplicationMessage.WriteAck;
import dev.kvorum.core.lane.ReplicationMessage.WriteReplica;
import dev.kvorum.core.lane.ReplicationMessage.Yield;
import dev.kvorum.core.lane.ReplicationMessage.Yielded;
import dev.kvorum.core.request.ClientRequest;
import dev.kvorum.core.request.RequestCodec;
import dev.kvorum.core.ring.Durability;
import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.ShardEntry;
import dev.kvorum.core.version.KvObject;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The binary form of {@link ReplicationMessage}: one byte for the kind, the id, then the fields in order. */
public final class ReplicationCodec {

    private static final int FORWARD = 1;
    private static final int FORWARDED = 2;
    private static final int WRITE_REPLICA = 3;
    private static final int WRITE_ACK = 4;
    private static final int READ_REPLICA = 5;
    private static final int READ_ANSWER = 6;
    private static final int REFUSED = 7;
    // Message kinds 8, 9, 15 to 19, 40 to 43 are defined in RepairCodec, 20 to 25, 44 and 110 in UpkeepCodec, 26 to 28
    // in AgreementCodec, 50 to 63 in LeaderCodec, and 100 in WatchCodec.
    private static final int PROBE = 10;
    private static final int PROBE_ANSWER = 11;
    private static final int PROBE_ANSWER_WITH_TIME = 49;
    private static final int NOT_HOME = 12;
    private static final int YIELD = 13;
    private static final int YIELDED = 14;
    private static final int FORWARD_WITH_TICKET = 64;
    private static final int FORWARDED_WITH_ROOM = 68;

    /** Has an interval in place of the id, and precedes the message that carries it. */
    private static final int IN_INTERVAL = 125;

    /**
     * The length of an unused list of nodes at the end of a {@code Yielded} message. The empty list is written only
     * because earlier builds fail to decode the message without it.
     */
    private static final int NO_NODES = 0;

    private ReplicationCodec() {}

    public static void write(ReplicationMessage message, WireWriter out) {
        if (message.carriedInterval() != 0) {
            out.putByte(IN_INTERVAL).putVar(message.carriedInterval());
        }
        switch (message) {
            case Forward forward -> writeForward(forward, out);
            case Forwarded forwarded ->
                RequestCodec.write(
                        forwarded.reply(), begin(forwarded.hasRoom() ? FORWARDED_WITH_ROOM : FORWARDED, message, out));
            case WriteReplica write -> writeReplica(write, begin(WRITE_REPLICA, message, out));
            case WriteAck ack -> begin(WRITE_ACK, message, out).putVar(ack.epoch());
            case ReadReplica read -> writeRead(read, begin(READ_REPLICA, message, out));
            case LeaderMessage led -> LeaderCodec.write(led, out);
            case Agreeing agreeing -> AgreementCodec.write(agreeing, out);
            case ReadAnswer answer -> writeAnswer(answer, begin(READ_ANSWER, message, out));
            case Refused refused -> {
                begin(REFUSED, message, out).putEnum(refused.reason());
                writeEntry(refused.newer(), out);
            }
            case NotHome elsewhere -> elsewhere.home().write(begin(NOT_HOME, message, out));
            case Yield question ->
                begin(YIELD, message, out).putVar(question.epoch()).putVar(question.shard());
            case Yielded yielded ->
                begin(YIELDED, message, out).putVar(yielded.shard()).putVar(NO_NODES);
            case Probe probe -> writeState(begin(PROBE, message, out), probe.standing(), probe.pace(), probe.wallMs());
            case ProbeAnswer answer -> write(answer, out);
            case PageRequest request -> RepairCodec.write(request, out);
            case PageAnswer page -> RepairCodec.write(page, out);
            case Upkeep upkeep -> UpkeepCodec.write(upkeep, out);
        }
    }

    private static void writeForward(Forward forward, WireWriter out) {
        Ticket ticket = forward.ticket();
        begin(ticket == null ? FORWARD : FORWARD_WITH_TICKET, forward, out)
                .putLong(forward.session())
                .putVar(forward.number())
                .putEnum(forward.detour());
        RequestCodec.write(forward.request(), out);
        if (ticket != null) {
            LeaderCodec.writeTicket(ticket, out);
        }
    }

    private static void writeAnswer(ReadAnswer answer, WireWriter out) {
        writeObject(answer.object(), out.putVar(answer.epoch()).putLong(answer.digest()));
    }

    static void writeRead(ReadReplica read, WireWriter out) {
        read.key().write(out.putVar(read.epoch()));
        out.putEnum(read.detail()).putVar(read.remainingMs());
    }

    static void writeReplica(WriteReplica write, WireWriter out) {
        writeWithoutObject(write, out).putBytes(write.object().encode());
    }

    static WireWriter writeWithoutObject(WriteReplica write, WireWriter out) {
        write.key().write(out.putVar(write.epoch()));
        return out.putEnum(write.durability()).putVar(write.remainingMs());
    }

    /**
     * Reads one message.
     *
     * @throws MalformedException if the bytes are not a valid message
     */
    public static ReplicationMessage read(WireReader in) {
        int kind = in.getByte();
        if (kind != IN_INTERVAL) {
            return read(kind, in);
        }
        long interval = in.getVar();
        return switch (read(in.getByte(), in)) {
            case Forward it ->
                new Forward(it.id(), it.session(), it.number(), it.detour(), it.request(), it.ticket(), interval);
            case Forwarded it -> new Forwarded(it.id(), it.reply(), it.hasRoom(), interval);
            case LeaderMessage.Verdict it ->
                new LeaderMessage.Verdict(it.id(), it.asker(), it.term(), it.reply(), interval);
            default -> throw new MalformedException("this kind of message carries no interval");
        };
    }

    private static ReplicationMessage read(int kind, WireReader in) {
        long id = in.getLong();
        return switch (kind) {
            case FORWARD, FORWARD_WITH_TICKET -> readForward(kind, id, in);
            case FORWARDED, FORWARDED_WITH_ROOM -> new Forwarded(id, RequestCodec.readReply(in), kind != FORWARDED);
            case WRITE_REPLICA -> readWriteReplica(id, in);
            case WRITE_ACK -> new WriteAck(id, in.getVar());
            case READ_REPLICA -> readReadReplica(id, in);
            case READ_ANSWER -> {
                long epoch = in.getVar();
                long digest = in.getLong();
                yield new ReadAnswer(id, epoch, digest, readObject(in));
            }
            case REFUSED -> {
                Refused.Reason reason = in.getEnum(Refused.Reason.values());
                yield new Refused(id, reason, readEntry(in));
            }
            case NOT_HOME -> new NotHome(id, NodeId.read(in));
            case YIELD -> new Yield(id, in.getVar(), (int) in.getVar());
            case YIELDED -> readYielded(id, in);
            case PROBE -> new Probe(id, in.getEnum(Standing.values()), in.getEnum(Pace.values()), in.getLong());
            case PROBE_ANSWER ->
                new ProbeAnswer(id, in.getEnum(Standing.values()), in.getEnum(Pace.values()), in.getLong());
            case PROBE_ANSWER_WITH_TIME ->
                new ProbeAnswer(
                        id, in.getEnum(Standing.values()), in.getEnum(Pace.values()), in.getLong(), in.getLong());
            default -> AgreementCodec.read(kind, id, in);
        };
    }

    private static Yielded readYielded(long id, WireReader in) {
        int shard = (int) in.getVar();
        readNodes(in, in.getCount(NodeId.BYTES));
        return new Yielded(id, shard);
    }

    private static Forward readForward(int kind, long id, WireReader in) {
        long session = in.getLong();
        long number = in.getVar();
        Detour detour = in.getEnum(Detour.values());
        ClientRequest request = RequestCodec.readRequest(in);
        Ticket ticket = kind == FORWARD ? null : LeaderCodec.readTicket(id, session, in);
        return new Forward(id, session, number, detour, request, ticket);
    }

    static ReadReplica readReadReplica(long id, WireReader in) {
        return new ReadReplica(id, in.getVar(), Key.read(in), in.getEnum(Detail.values()), (int) in.getVar());
    }

    static WriteReplica readWriteReplica(long id, WireReader in) {
        return readWriteReplica(id, in, rest -> KvObject.decode(rest.getBytes()));
    }

    static WriteReplica readWriteReplica(long id, WireReader in, Function<WireReader, KvObject> object) {
        long epoch = in.getVar();
        Key key = Key.read(in);
        Durability durability = in.getEnum(Durability.values());
        int remainingMs = (int) in.getVar();
        return new WriteReplica(id, epoch, key, object.apply(in), durability, remainingMs);
    }

    private static WireWriter begin(int kind, ReplicationMessage message, WireWriter out) {
        return out.putByte(kind).putLong(message.id());
    }

    private static void write(ProbeAnswer answer, WireWriter out) {
        boolean hasBoth = answer.usedMs() != 0;
        begin(hasBoth ? PROBE_ANSWER_WITH_TIME : PROBE_ANSWER, answer, out);
        writeState(out, answer.standing(), answer.pace(), answer.wallMs());
        if (hasBoth) {
            out.putLong(answer.usedMs());
        }
    }

    private static void writeState(WireWriter out, Standing standing, Pace pace, long wallMs) {
        out.putEnum(standing).putEnum(pace).putLong(wallMs);
    }

    static void writeObject(@Nullable KvObject object, WireWriter out) {
        out.putByte(object == null ? 0 : 1);
        if (object != null) {
            out.putBytes(object.encode());
        }
    }

    static @Nullable KvObject readObject(WireReader in) {
        return in.getByte() == 0 ? null : KvObject.decode(in.getBytes());
    }

    private static void writeEntry(@Nullable ShardEntry entry, WireWriter out) {
        out.putVar(entry == null ? 0 : entry.replicas().size());
        if (entry != null) {
            out.putVar(entry.shard()).putVar(entry.epoch());
            entry.replicas().forEach(node -> node.write(out));
        }
    }

    private static List<NodeId> readNodes(WireReader in, int count) {
        List<NodeId> nodes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            nodes.add(NodeId.read(in));
        }
        return nodes;
    }

    private static @Nullable ShardEntry readEntry(WireReader in) {
        int count = in.getCount(NodeId.BYTES);
        if (count == 0) {
            return null;
        }
        int shard = (int) in.getVar();
        long epoch = in.getVar();
        List<NodeId> replicas = readNodes(in, count);
        if (replicas.stream().distinct().count() != count) {
            throw new MalformedException("shard " + shard + " with a replica twice");
        }
        return new ShardEntry(shard, epoch, replicas);
    }
}
