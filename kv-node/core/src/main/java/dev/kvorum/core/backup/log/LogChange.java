package dev.kvorum.core.backup.log;

import dev.kvorum.core.backup.job.Setback;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * A change of the {@link ChangeLog}. One that comes twice or too late changes nothing that matters, except for a {@link
 * Configure} that another has overtaken. That breaks the log once more, until the leader has repeated the newer one.
 */
public sealed interface LogChange {

    record Configure(LogSettings settings) implements LogChange {}

    /**
     * All lanes of the node record under this session. It has none of its earlier records.
     *
     * @param replaces the session that the state had for the node, or 0. The command does nothing if the state has
     *     another by now. A late copy would otherwise end that one, and the node would count as lacking
     */
    record Join(NodeId node, long session, long replaces) implements LogChange {

        /** Stands for the session to replace in stored commands that name none. */
        public static final long ANY = -1;
    }

    /** Opens the interval after this one, and begins to close this one. */
    record Begin(long interval) implements LogChange {}

    /** The node has closed the interval, and its leaders have recorded all of it in these slots. */
    record Closed(long interval, NodeId node, long session, List<SlotRange> complete) implements LogChange {
        public Closed {
            complete = List.copyOf(complete);
        }
    }

    /**
     * Waits for no further node. The uploads begin if those that have closed are enough.
     *
     * @param closed how many nodes had closed at that time. One that overtakes the command may have later changes
     */
    record Proceed(long interval, long atMs, int closed) implements LogChange {}

    record Uploaded(long interval, NodeId node, Uploads uploads) implements LogChange {}

    /** Gives the attempt up. The nodes keep their records for the next. */
    record Abandon(long interval, Setback why) implements LogChange {}

    /** Names what holds up this interval's uploads or manifest. */
    record Complain(long interval, Setback setback) implements LogChange {}

    /** The manifest is in the store. */
    record Written(long sequence) implements LogChange {}

    default void write(WireWriter out) {
        switch (this) {
            case Configure(var settings) -> settings.write(out.putByte(0));
            case Join(var node, long session, long replaces)
            when replaces == Join.ANY -> node.write(out.putByte(1).putLong(session));
            case Join(var node, long session, long replaces) ->
                node.write(out.putByte(9).putLong(session).putLong(replaces));
            case Begin(long interval) -> out.putByte(2).putVar(interval);
            case Closed(long interval, var node, long session, var complete) -> {
                node.write(out.putByte(3).putVar(interval));
                out.putLong(session).putList(complete, slots -> slots.write(out));
            }
            case Proceed(long interval, long atMs, int closed) ->
                out.putByte(4).putVar(interval).putVar(atMs).putInt(closed);
            case Uploaded(long interval, var node, var uploads) -> {
                node.write(out.putByte(5).putVar(interval));
                uploads.write(out);
            }
            case Abandon(long interval, var why) -> why.write(out.putByte(6).putVar(interval));
            case Complain(long interval, var why) -> why.write(out.putByte(7).putVar(interval));
            case Written(long sequence) -> out.putByte(8).putVar(sequence);
        }
    }

    static LogChange read(WireReader in) {
        int kind = in.getByte();
        return switch (kind) {
            case 0 -> new Configure(LogSettings.read(in));
            case 1, 9 -> {
                long session = in.getLong();
                long replaces = kind == 1 ? Join.ANY : in.getLong();
                yield new Join(NodeId.read(in), session, replaces);
            }
            case 2 -> new Begin(in.getVar());
            case 3 -> new Closed(in.getVar(), NodeId.read(in), in.getLong(), in.getList(4, SlotRange::read));
            case 4 -> new Proceed(in.getVar(), in.getVar(), in.getInt());
            case 5 -> new Uploaded(in.getVar(), NodeId.read(in), Uploads.read(in));
            case 6 -> new Abandon(in.getVar(), Setback.read(in));
            case 7 -> new Complain(in.getVar(), Setback.read(in));
            case 8 -> new Written(in.getVar());
            default -> throw new MalformedException("unknown change of the change log " + kind);
        };
    }
}
