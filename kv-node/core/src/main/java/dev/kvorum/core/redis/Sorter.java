package dev.kvorum.core.redis;

import dev.kvorum.core.redis.Tree.Entry;
import dev.kvorum.core.wire.WireReader;
import dev.kvorum.core.wire.WireWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Sorts any number of entries in bounded memory: sorted runs go to a scratch file, and are then merged. */
public final class Sorter {

    /** By name, and then by value. */
    public static final Comparator<Entry> BY_BYTES = (one, other) -> {
        int order = Arrays.compareUnsigned(one.name(), other.name());
        return order != 0 ? order : Arrays.compareUnsigned(one.value(), other.value());
    };

    /** About the heap for an entry without its bytes. */
    private static final int ENTRY_BYTES = 72;

    private static final int MAX_BLOCK_BYTES = 32 << 10;

    private final Comparator<Entry> order;
    private final long bufferBytes;
    private final Supplier<Scratch> scratch;
    private final LongConsumer memory;
    private final List<Entry> buffer = new ArrayList<>();
    private final ArrayDeque<Run> runs = new ArrayDeque<>(0);
    private long heldBytes;
    private long size;

    /**
     * Creates an empty sorter.
     *
     * @param scratch is asked only once the entries take more than {@code bufferBytes}
     * @param memory is told of the heap that the sorter takes or frees
     */
    public Sorter(Comparator<Entry> order, long bufferBytes, Supplier<Scratch> scratch, LongConsumer memory) {
        this.order = order;
        this.bufferBytes = bufferBytes;
        this.scratch = scratch;
        this.memory = memory;
    }

    public long size() {
        return size;
    }

    public void add(byte[] name, byte[] value) {
        size++;
        buffer.add(new Entry(name, value));
        hold(heldBytes + ENTRY_BYTES + name.length + value.length);
        if (heldBytes > bufferBytes) {
            writeRun();
        }
    }

    /** Gives the sink all entries in their order. The sorter cannot be used afterwards. */
    public void drain(Consumer<Entry> sink) {
        if (runs.isEmpty()) {
            drainBuffer(sink);
            return;
        }
        writeRun();
        List<Run> group = nextGroup();
        for (; !runs.isEmpty(); group = nextGroup()) {
            Run merged = new Run();
            merge(group, merged::add);
            runs.add(merged.ended());
        }
        merge(group, sink);
        hold(0);
    }

    /**
     * Gives the sink the entries of each name together, for an order that begins with the name. They share its array.
     */
    public void drainByName(Consumer<List<Entry>> sink) {
        List<Entry> same = new ArrayList<>();
        drain(entry -> {
            if (!same.isEmpty() && !Arrays.equals(same.getFirst().name(), entry.name())) {
                sink.accept(same);
                same.clear();
            }
            same.add(same.isEmpty() ? entry : new Entry(same.getFirst().name(), entry.value()));
        });
        if (!same.isEmpty()) {
            sink.accept(same);
        }
    }

    private void drainBuffer(Consumer<Entry> sink) {
        buffer.sort(order);
        buffer.forEach(sink);
        buffer.clear();
        hold(0);
    }

    private void writeRun() {
        Run run = new Run();
        drainBuffer(run::add);
        runs.add(run.ended());
    }

    /** As many runs as the buffer can merge at once, and at least two. */
    private List<Run> nextGroup() {
        List<Run> group = new ArrayList<>();
        long bytes = 0;
        while (!runs.isEmpty() && (group.size() < 2 || bytes + runs.element().readingBytes <= bufferBytes)) {
            bytes += runs.element().readingBytes;
            group.add(runs.remove());
        }
        hold(bytes);
        return group;
    }

    private void merge(List<Run> group, Consumer<Entry> sink) {
        PriorityQueue<Head> heads = new PriorityQueue<>((one, other) -> order.compare(one.entry, other.entry));
        group.forEach(run -> run.offerNext(heads));
        for (Head head = heads.poll(); head != null; head = heads.poll()) {
            sink.accept(head.entry);
            head.run.offerNext(heads);
        }
    }

    private void hold(long bytes) {
        long more = bytes - heldBytes;
        heldBytes = bytes;
        memory.accept(more);
    }

    private record Head(Entry entry, Run run) {}

    /** Sorted entries in the scratch file, which are first written and then read. */
    private final class Run {

        /** The heap for the largest block and an entry from it. */
        long readingBytes;

        private final ArrayDeque<Scratch.Extent> blocks = new ArrayDeque<>();
        private WireWriter unwritten = new WireWriter();
        private WireReader unread = new WireReader(new byte[0]);

        void add(Entry entry) {
            if (unwritten.putBytes(entry.name()).putBytes(entry.value()).size()
                    >= Math.min(MAX_BLOCK_BYTES, bufferBytes / 16)) {
                ended();
            }
        }

        Run ended() {
            if (unwritten.size() > 0) {
                readingBytes = Math.max(readingBytes, 2L * unwritten.size());
                blocks.add(scratch.get().append(unwritten.toBytes()));
                unwritten = new WireWriter();
            }
            return this;
        }

        void offerNext(PriorityQueue<Head> heads) {
            if (unread.remaining() == 0) {
                unread = new WireReader(
                        blocks.isEmpty() ? new byte[0] : scratch.get().read(blocks.remove()));
            }
            if (unread.remaining() > 0) {
                heads.add(new Head(new Entry(unread.getBytes(), unread.getBytes()), this));
            }
        }
    }
}
