package dev.kvorum.core.node.outlier;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A ping, an answer or both, on the membership port. Datagrams show a loss directly, and do not wait behind replicated
 * writes or TCP's retransmissions.
 *
 * @param ping counts the pings to one node, from 1; {@link #NONE} if the packet only answers
 * @param answer the number of the ping that it answers, or {@link #NONE}
 * @param heldMs for how long that answer has waited for a ping to travel with
 */
public record OutlierPacket(Route route, long ping, long answer, int heldMs, Report report) {

    public static final long NONE = 0;

    /** No packet of membership begins with this byte. */
    private static final byte MAGIC = 'O';

    private static final int NAMED_PING = 0;
    private static final int NAMED_ANSWER = 1;
    private static final int TAGGED = 2;

    /** Says from whom and for whom a packet is, so that no node answers for the former owner of its address. */
    public sealed interface Route {}

    /** The form below {@code Feature.QUIET_LINKS}. Such a packet is either a ping, or an answer that was not held. */
    public record Named(NodeId from, NodeId to) implements Route {}

    /** A hash of both ids, which would be most of the packet. */
    public record Tag(long hash) implements Route {
        private static final long ODD = 0x9E3779B97F4A7C15L;

        static Tag of(NodeId from, NodeId to) {
            long hash = 0;
            for (long part : new long[] {from.high(), from.middle(), from.low(), to.high(), to.middle(), to.low()}) {
                hash = Long.rotateLeft((hash + part) * ODD, Integer.SIZE);
            }
            return new Tag(hash);
        }
    }

    /** How far other nodes can rely on the sender. */
    public enum Fitness {
        WELL,
        /** It has stepped back, or would if it could be spared. */
        SLOW,
        /** It starts, stops, catches up or has a full disk. */
        ABSENT
    }

    /**
     * What the sender says of itself.
     *
     * @param cause why it has stepped back; null if it has not
     */
    public record Report(
            Figures figures, Fitness fitness, @Nullable Symptom cause) {

        /** Whether the sender is far from stepping back. */
        boolean isCalm() {
            return fitness == Fitness.WELL
                    && Arrays.stream(Symptom.values()).allMatch(symptom -> 2L * figures.of(symptom) <= symptom.limit);
        }
    }

    public static boolean begins(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == MAGIC;
    }

    public byte[] encode() {
        WireWriter out = new WireWriter(80).putByte(MAGIC);
        switch (route) {
            case Named(NodeId from, NodeId to) -> {
                from.write(out.putByte(ping == NONE ? NAMED_ANSWER : NAMED_PING));
                to.write(out);
                out.putVar(ping == NONE ? answer : ping);
            }
            case Tag(long hash) ->
                out.putByte(TAGGED).putLong(hash).putVar(ping).putVar(answer).putVar(heldMs);
        }
        Figures figures = report.figures;
        out.putVar(figures.lagMs()).putVar(figures.diskMs()).putVar(figures.lostPings());
        out.putVar(figures.delayMs()).putVar(figures.millicores()).putVar(figures.peakMillicores());
        out.putEnum(report.fitness).putByte(report.cause == null ? 0 : 1);
        return (report.cause == null ? out : out.putEnum(report.cause)).toBytes();
    }

    /** Reads bytes for which {@link #begins} holds, or throws {@code MalformedException}. */
    public static OutlierPacket decode(byte[] bytes) {
        var in = new WireReader(bytes, 1, bytes.length - 1);
        int kind = in.getByte();
        return switch (kind) {
            case NAMED_PING -> new OutlierPacket(readNames(in), in.getVar(), NONE, 0, readReport(in));
            case NAMED_ANSWER -> new OutlierPacket(readNames(in), NONE, in.getVar(), 0, readReport(in));
            case TAGGED ->
                new OutlierPacket(new Tag(in.getLong()), in.getVar(), in.getVar(), figure(in), readReport(in));
            default -> throw new MalformedException("unknown kind of ping " + kind);
        };
    }

    private static Named readNames(WireReader in) {
        return new Named(NodeId.read(in), NodeId.read(in));
    }

    private static Report readReport(WireReader in) {
        var figures = new Figures(figure(in), figure(in), figure(in), figure(in), figure(in), figure(in));
        Fitness fitness = in.getEnum(Fitness.values());
        Symptom cause = in.getByte() == 0 ? null : in.getEnum(Symptom.values());
        return new Report(figures, fitness, cause);
    }

    private static int figure(WireReader in) {
        return Math.clamp(in.getVar(), 0, Integer.MAX_VALUE);
    }
}
