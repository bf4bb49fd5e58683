package dev.kvorum.cli.value;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The elements of one value. Up to 1 MiB they stay in memory, and beyond that they move to a temporary file. There,
 * named elements are divided into partitions by their CRC-32. So two values can be compared partition by partition, and
 * a bucket, which orders names by the same hash, gets them nearly in its own order.
 *
 * <p>A name can occur twice, because a scan may repeat it; the last one counts. For one thread at a time.
 */
public final class Elements implements Iterable<Element>, AutoCloseable {

    private static final int MAX_HELD_BYTES = 1 << 20;
    private static final int PARTITIONS = 256;

    private final Kind kind;
    private final List<Element> held = new ArrayList<>();
    private @Nullable Spool spool;
    private long count;
    private long bytes;
    private long sizeBytes;

    public Elements(Kind kind) {
        this.kind = kind;
    }

    /** Keeps the elements in memory whatever their size, so the result need not be closed. */
    public static Elements of(Kind kind, List<Element> elements) {
        Elements all = new Elements(kind);
        all.held.addAll(elements);
        elements.forEach(all::account);
        return all;
    }

    public void add(Element element) {
        account(element);
        if (spool != null) {
            spool.add(partitionOf(element), element);
        } else {
            held.add(element);
            if (sizeBytes > MAX_HELD_BYTES) {
                spill();
            }
        }
    }

    private void account(Element element) {
        count++;
        bytes += element.bytes();
        sizeBytes += element.sizeBytes();
    }

    /** Gives up the memory that the elements take. */
    public void moveToFile() {
        spill().flush();
    }

    Spool spill() {
        if (spool == null) {
            spool = new Spool(kind.isNamed() ? PARTITIONS : 1);
            for (Element element : held) {
                spool.add(partitionOf(element), element);
            }
            held.clear();
        }
        return spool;
    }

    private int partitionOf(Element element) {
        return kind.isNamed() ? (int) (hash(element) >>> 24) : 0;
    }

    static long hash(Element element) {
        CRC32 crc = new CRC32();
        crc.update(element.name());
        return crc.getValue();
    }

    public Kind kind() {
        return kind;
    }

    public long count() {
        return count;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    public boolean isInFile() {
        return spool != null;
    }

    /** The bytes of all words, which for a string is its length. */
    public long bytes() {
        return bytes;
    }

    /** The sum of {@link Element#sizeBytes}. */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** A string's slices in one array. */
    public byte[] joined() {
        if (held.size() == 1) {
            return held.getFirst().name();
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream(Math.toIntExact(bytes));
        forEach(slice -> all.writeBytes(slice.name()));
        return all.toByteArray();
    }

    @Override
    public Iterator<Element> iterator() {
        return spool == null ? held.iterator() : spool.all();
    }

    /** A list's elements from this index on. */
    public Iterator<Element> from(long index) {
        return spool == null ? held.listIterator((int) index) : spool.from(0, index);
    }

    /** Gives the sink a list's elements before this index, the last one first. */
    public void backwards(long index, Consumer<Element> sink) {
        if (spool == null) {
            held.subList(0, (int) index).reversed().forEach(sink);
        } else {
            spool.backwards(index, sink);
        }
    }

    public void removeIf(Predicate<Element> test) {
        Iterator<Element> all = spool == null ? List.copyOf(held).iterator() : spool.all();
        try (Spool _ = spool) {
            spool = null;
            clear();
            all.forEachRemaining(element -> {
                if (!test.test(element)) {
                    add(element);
                }
            });
        }
    }

    /** Leaves an empty value, which can be filled again. */
    public void clear() {
        close();
        spool = null;
        held.clear();
        count = 0;
        bytes = 0;
        sizeBytes = 0;
    }

    @Override
    public void close() {
        if (spool != null) {
            spool.close();
        }
    }
}
