package dev.kvorum.cli.value;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares two values of one kind in bounded memory: named elements by name, the parts of streams in their order, and
 * lists and strings by position.
 *
 * @param toleranceMs how far two delivery times of a pending entry may be apart. A large stream tells only how long
 *     ago they were.
 */
public record Difference(Elements before, Elements after, long toleranceMs) {

    private static final int MAX_PORTION_BYTES = 4 << 20;

    /** Learns of the elements, in the order of the values. */
    public interface Sink {

        /** One of the two is null if the other value has no such element. */
        void differs(@Nullable Element before, @Nullable Element after);

        default void same(Element element) {}
    }

    private static final class Slot {
        final Element element;
        boolean isMatched;

        Slot(Element element) {
            this.element = element;
        }
    }

    public static boolean isSameExpiry(long oneMs, long otherMs, long toleranceMs) {
        return (oneMs == Pair.NEVER) == (otherMs == Pair.NEVER)
                && Math.abs(Math.min(oneMs, Pair.LATEST_MS) - Math.min(otherMs, Pair.LATEST_MS)) <= toleranceMs;
    }

    public void tell(Sink sink) {
        if (!after.kind().isNamed()) {
            inOrder(sink);
        } else if (before.isInFile() || after.isInFile()) {
            byPartition(sink);
        } else {
            byName(before.iterator(), after.iterator(), _ -> true, sink);
        }
    }

    private void byPartition(Sink sink) {
        Spool old = before.spill();
        Spool now = after.spill();
        for (int partition = 0; partition < now.partitions(); partition++) {
            long portions = 1 + now.sizeBytes(partition) / MAX_PORTION_BYTES;
            for (long portion = 0; portion < portions; portion++) {
                long wanted = portion;
                Predicate<Element> belongs = portions == 1
                        ? _ -> true
                        : element -> (((Elements.hash(element) & 0xFFFFFF) * portions) >>> 24) == wanted;
                byName(old.from(partition, 0), now.from(partition, 0), belongs, sink);
            }
        }
    }

    private void byName(Iterator<Element> old, Iterator<Element> now, Predicate<Element> belongs, Sink sink) {
        Map<Bytes, Slot> slots = new LinkedHashMap<>();
        now.forEachRemaining(element -> {
            if (belongs.test(element)) {
                slots.put(new Bytes(element.name()), new Slot(element));
            }
        });
        old.forEachRemaining(element -> {
            if (belongs.test(element)) {
                Slot slot = slots.get(new Bytes(element.name()));
                if (slot == null) {
                    sink.differs(element, null);
                } else {
                    slot.isMatched = true;
                    compare(element, slot.element, sink);
                }
            }
        });
        for (Slot slot : slots.values()) {
            if (!slot.isMatched) {
                sink.differs(null, slot.element);
            }
        }
    }

    private void inOrder(Sink sink) {
        Iterator<Element> olds = before.iterator();
        Iterator<Element> nows = after.iterator();
        Element old = next(olds);
        Element now = next(nows);
        while (old != null || now != null) {
            int order = old == null ? 1 : now == null ? -1 : order(old, now);
            if (order == 0 && old != null && now != null) {
                compare(old, now, sink);
            } else {
                sink.differs(order < 0 ? old : null, order > 0 ? now : null);
            }
            old = order <= 0 ? next(olds) : old;
            now = order >= 0 ? next(nows) : now;
        }
    }

    private int order(Element old, Element now) {
        return after.kind() != Kind.STREAM || old.equals(now)
                ? 0
                : StreamPart.compare(StreamPart.of(old), StreamPart.of(now));
    }

    private static @Nullable Element next(Iterator<Element> elements) {
        return elements.hasNext() ? elements.next() : null;
    }

    private void compare(Element old, Element now, Sink sink) {
        if (old.equals(now) || meansTheSame(old, now)) {
            sink.same(now);
        } else {
            sink.differs(old, now);
        }
    }

    private boolean meansTheSame(Element old, Element now) {
        return switch (after.kind()) {
            case STRING, LIBRARY, LIST, SET -> false;
            // Servers print the same number with different digits.
            case ZSET -> old.score() == now.score();
            case HASH ->
                Arrays.equals(old.value(), now.value()) && isSameExpiry(old.expiresAtMs(), now.expiresAtMs(), 0);
            case STREAM -> meansTheSame(StreamPart.of(old), StreamPart.of(now));
        };
    }

    private boolean meansTheSame(StreamPart old, StreamPart now) {
        if (old instanceof StreamPart.Counters one && now instanceof StreamPart.Counters other) {
            return one.lastId().equals(other.lastId()) && other.entriesAdded() == StreamPart.UNKNOWN;
        }
        return old instanceof StreamPart.Pending one
                && now instanceof StreamPart.Pending other
                && one.consumer().equals(other.consumer())
                && one.deliveries() == other.deliveries()
                && Math.abs(one.deliveredAtMs() - other.deliveredAtMs()) <= toleranceMs;
    }
}
