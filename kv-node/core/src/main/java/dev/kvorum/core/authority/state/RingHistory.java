package dev.kvorum.core.authority.state;

import dev.kvorum.core.authority.command.MovePace;
import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.change.RingChange;
import dev.kvorum.core.ring.change.RingTarget;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The ring changes and shard splits that a cluster has gone through.
 *
 * @param changes the latest {@value #MAX_KEPT} ring changes, oldest first; only the last one can be running
 * @param target the placement of shards that the running ring change shall reach
 * @param splits how often the number of shards has doubled
 * @param paces what the nodes have reported about the running ring change
 * @param silent the nodes that the leader does not hear. It keeps this list up to date only for a running ring change
 */
public record RingHistory(
        List<RingChange> changes,
        RingTarget target,
        int splits,
        SortedMap<NodeId, MovePace> paces,
        List<NodeId> silent) {

    static final RingHistory NONE = new RingHistory(List.of(), RingTarget.NONE, 0, new TreeMap<>(), List.of());
    static final int MAX_KEPT = 20;

    /** A flag in the byte of {@link #splits}: the silent nodes follow. It is never set below feature level 12. */
    private static final int HAS_SILENT = 64;

    /** Likewise for the busiest shards of the target. */
    private static final int HAS_BUSIEST = 32;

    public RingHistory {
        changes = List.copyOf(changes);
        paces = Collections.unmodifiableSortedMap(new TreeMap<>(paces));
        silent = List.copyOf(silent);
    }

    public @Nullable RingChange running() {
        return changes.isEmpty() || changes.getLast().state() != RingChange.State.RUNNING ? null : changes.getLast();
    }

    public RingHistory begun(RingChange change, RingTarget next) {
        List<RingChange> more = new ArrayList<>(changes.subList(changes.size() < MAX_KEPT ? 0 : 1, changes.size()));
        more.add(change);
        return new RingHistory(more, next, splits, new TreeMap<>(), silent);
    }

    public RingHistory ended(RingChange.State how) {
        List<RingChange> all = new ArrayList<>(changes);
        all.add(all.removeLast().with(how));
        return new RingHistory(all, RingTarget.NONE, splits, new TreeMap<>(), silent);
    }

    public RingHistory split() {
        return new RingHistory(changes, target, splits + 1, paces, silent);
    }

    public RingHistory paced(NodeId node, MovePace pace) {
        TreeMap<NodeId, MovePace> next = new TreeMap<>(paces);
        next.put(node, pace);
        return new RingHistory(changes, target, splits, next, silent);
    }

    /** For nodes that cannot report, whose last pace would slow the others down until they are back. */
    public RingHistory withoutPaces(List<NodeId> nodes) {
        TreeMap<NodeId, MovePace> heard = new TreeMap<>(paces);
        nodes.forEach(heard::remove);
        return new RingHistory(changes, target, splits, heard, silent);
    }

    public RingHistory withSilent(List<NodeId> nodes) {
        return new RingHistory(changes, target, splits, paces, nodes).withoutPaces(nodes);
    }

    /** The nodes whose clients slow the running ring change down. */
    public List<NodeId> yielding() {
        return paces.keySet().stream()
                .filter(node -> paces.get(node) != MovePace.FULL)
                .toList();
    }

    static RingHistory read(WireReader in) {
        List<RingChange> changes = in.getList(Long.BYTES, RingChange::read);
        RingTarget target = RingTarget.read(in);
        int flags = in.getByte();
        List<NodeId> silent = (flags & HAS_SILENT) == 0 ? List.of() : in.getList(NodeId.BYTES, NodeId::read);
        RingTarget ordered = (flags & HAS_BUSIEST) == 0 ? target : target.readBusiest(in);
        return new RingHistory(changes, ordered, flags & ~(HAS_SILENT | HAS_BUSIEST), readPaces(in), silent);
    }

    /** The paces fill the rest of the section, which is empty below feature level 12. */
    private static SortedMap<NodeId, MovePace> readPaces(WireReader in) {
        TreeMap<NodeId, MovePace> paces = new TreeMap<>();
        while (in.remaining() > 0) {
            paces.put(NodeId.read(in), in.getEnum(MovePace.values()));
        }
        return paces;
    }

    byte[] encode() {
        WireWriter out = new WireWriter();
        out.putList(changes, change -> change.write(out));
        target.write(out);
        out.putByte(
                splits + (silent.isEmpty() ? 0 : HAS_SILENT) + (target.busiest().isEmpty() ? 0 : HAS_BUSIEST));
        if (!silent.isEmpty()) {
            out.putList(silent, node -> node.write(out));
        }
        target.writeBusiest(out);
        paces.forEach((node, pace) -> {
            node.write(out);
            out.putEnum(pace);
        });
        return out.toBytes();
    }
}
