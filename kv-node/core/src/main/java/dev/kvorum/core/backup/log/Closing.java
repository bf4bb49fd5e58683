package dev.kvorum.core.backup.log;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The attempt to make a point from the end of one interval. First the nodes close the interval, and then they upload.
 *
 * @param base the newest that had completed when the attempt began
 * @param closed the nodes that have closed the interval
 * @param complete the slots of which a leader has recorded all, joined and in order
 * @param timeMs of the point; 0 until the uploads begin
 * @param sequence of the manifest; 0 if no backup needs the files, so that the nodes only discard them
 */
public record Closing(
        long interval,
        @Nullable Baseline base,
        SortedSet<NodeId> closed,
        List<SlotRange> complete,
        long timeMs,
        long sequence,
        SortedSet<NodeId> uploaded,
        Uploads uploads) {

    public Closing {
        closed = Collections.unmodifiableSortedSet(new TreeSet<>(closed));
        complete = List.copyOf(complete);
        uploaded = Collections.unmodifiableSortedSet(new TreeSet<>(uploaded));
    }

    static Closing of(long interval, @Nullable Baseline base) {
        return new Closing(interval, base, new TreeSet<>(), List.of(), 0, 0, new TreeSet<>(), Uploads.NONE);
    }

    public boolean isUploading() {
        return timeMs != 0;
    }

    public boolean awaitsUpload(NodeId node) {
        return isUploading() && closed.contains(node) && !uploaded.contains(node);
    }

    /** The first slot for which no leader has spoken; {@link Slots#COUNT} if there is none. */
    public int firstIncomplete() {
        return complete.isEmpty() || complete.getFirst().first() > 0
                ? 0
                : complete.getFirst().end();
    }

    Closing closedBy(NodeId node, List<SlotRange> slots) {
        List<SlotRange> joined = new ArrayList<>();
        Stream.concat(complete.stream(), slots.stream())
                .sorted(Comparator.comparingInt(SlotRange::first))
                .forEachOrdered(next -> {
                    SlotRange last =
                            joined.isEmpty() || joined.getLast().end() < next.first() ? next : joined.removeLast();
                    joined.add(new SlotRange(last.first(), Math.max(last.end(), next.end())));
                });
        return new Closing(interval, base, with(closed, node), joined, timeMs, sequence, uploaded, uploads);
    }

    Closing uploading(long atMs, long manifest) {
        return new Closing(interval, base, closed, List.of(), Math.max(1, atMs), manifest, uploaded, uploads);
    }

    Closing uploadedBy(NodeId node, Uploads more) {
        return new Closing(
                interval, base, closed, complete, timeMs, sequence, with(uploaded, node), uploads.plus(more));
    }

    private static SortedSet<NodeId> with(SortedSet<NodeId> nodes, NodeId one) {
        SortedSet<NodeId> more = new TreeSet<>(nodes);
        more.add(one);
        return more;
    }

    static Closing read(WireReader in) {
        return new Closing(
                in.getVar(),
                Baseline.read(in),
                Coverage.readNodes(in),
                in.getList(4, SlotRange::read),
                in.getVar(),
                in.getVar(),
                Coverage.readNodes(in),
                Uploads.read(in));
    }

    void write(WireWriter out) {
        Baseline.write(base, out.putVar(interval));
        Coverage.write(closed, out);
        out.putList(complete, slots -> slots.write(out)).putVar(timeMs).putVar(sequence);
        Coverage.write(uploaded, out);
        uploads.write(out);
    }
}
