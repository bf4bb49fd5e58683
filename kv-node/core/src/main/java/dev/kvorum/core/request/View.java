package dev.kvorum.core.request;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.List;

/**
 * A database as it was at one moment, which the leaders of that moment keep for a while.
 *
 * @param id the attempt that has pinned it
 * @param nowMs the time by which its values expire
 * @param parts in the order of their slots
 */
public record View(AttemptId id, long nowMs, List<Part> parts) {

    /** A part is released when nobody has asked about it for so long. */
    public static final int LEASE_MS = 30_000;

    /** The slots of one shard, and the node that keeps them. */
    public record Part(SlotRange slots, NodeId holder) {

        public static Part read(WireReader in) {
            return new Part(SlotRange.read(in), NodeId.read(in));
        }

        public void write(WireWriter out) {
            slots.write(out);
            holder.write(out);
        }
    }

    public static View read(WireReader in) {
        return new View(AttemptId.read(in), in.getVar(), in.getList(4, Part::read));
    }

    public byte[] toBytes() {
        WireWriter out = id.write(new WireWriter()).putVar(nowMs);
        out.putList(parts, part -> part.write(out));
        return out.toBytes();
    }
}
