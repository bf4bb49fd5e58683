package dev.kvorum.core.authority.state;

import dev.kvorum.core.authority.command.NodeState;
import dev.kvorum.core.authority.command.Texts;
import dev.kvorum.core.authority.command.VolumeId;
import dev.kvorum.core.authority.command.VolumeStart;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.RingNode;
import dev.kvorum.core.wire.MalformedException;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The record that the authority keeps about one node.
 *
 * @param registered the latest process start that the node has registered; null before the first
 * @param featureLevel the highest level that the node's build supported at its latest start; 0 before the first
 * @param seat the volume id in the node's {@link Seat}; null while it has none
 * @param former the last {@value #MAX_FORMER} volumes that the node used before; they are never accepted again
 */
public record NodeEntry(
        RingNode node,
        NodeState state,
        @Nullable VolumeStart registered,
        @Nullable VolumeId seat,
        int featureLevel,
        List<VolumeId> former) {

    static final int MAX_FORMER = 256;

    public NodeEntry {
        former = List.copyOf(former);
    }

    public static NodeEntry expected(RingNode node) {
        return new NodeEntry(node, NodeState.EXPECTED, null, Seat.FOUNDING, 0, List.of());
    }

    public NodeId id() {
        return node.id();
    }

    /**
     * Whether the node was neither declared lost nor retired. Only then may other nodes rely on its data,
     * acknowledgements and messages.
     */
    public boolean isCurrent() {
        return state != NodeState.LOST && state != NodeState.RETIRED;
    }

    /** Whether {@code volume} is the one with which this node is registered. */
    public boolean isOn(VolumeId volume) {
        return registered != null && registered.volume().equals(volume);
    }

    public NodeEntry with(NodeState next) {
        return new NodeEntry(node, next, registered, seat, featureLevel, former);
    }

    public NodeEntry at(RingNode place) {
        return new NodeEntry(place, state, registered, seat, featureLevel, former);
    }

    public NodeEntry started(VolumeStart start, int level) {
        return new NodeEntry(node, state, start, seat == null ? start.volume() : seat, level, former);
    }

    /**
     * A copy of this record without a registered volume. The id of the previous one is added to {@code former}, so that
     * it is never accepted again.
     */
    public NodeEntry withoutVolume() {
        if (registered == null) {
            return new NodeEntry(node, state, null, null, featureLevel, former);
        }
        List<VolumeId> gone = new ArrayList<>(former);
        gone.add(registered.volume());
        List<VolumeId> latest = gone.subList(Math.max(0, gone.size() - MAX_FORMER), gone.size());
        return new NodeEntry(node, state, null, null, featureLevel, latest);
    }

    static NodeEntry read(WireReader in) {
        RingNode node = RingNode.read(in);
        NodeState state = in.getEnum(NodeState.values());
        VolumeStart registered = in.getByte() == 0 ? null : VolumeStart.read(in);
        VolumeId seat = in.getByte() == 0 ? null : VolumeId.read(in);
        int featureLevel = Texts.smallNumber(in);
        List<VolumeId> former = in.getList(VolumeId.BYTES, VolumeId::read);
        if (former.size() > MAX_FORMER) {
            throw new MalformedException("node " + node.name() + " has " + former.size() + " former volumes");
        }
        return new NodeEntry(node, state, registered, seat, featureLevel, former);
    }

    void write(WireWriter out) {
        node.write(out);
        out.putEnum(state).putByte(registered == null ? 0 : 1);
        if (registered != null) {
            registered.write(out);
        }
        out.putByte(seat == null ? 0 : 1);
        if (seat != null) {
            seat.write(out);
        }
        out.putVar(featureLevel).putList(former, volume -> volume.write(out));
    }
}
