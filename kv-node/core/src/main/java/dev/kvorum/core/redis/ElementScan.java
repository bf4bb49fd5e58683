package dev.kvorum.core.redis;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code HSCAN}, {@code SSCAN} or {@code ZSCAN}. The cursor is the lowest hash (see {@link Elements}) that
 * was not shown yet, and elements with the same hash are shown together. So an element that stays is shown exactly
 * once.
 */
public final class ElementScan {

    /** As in Redis, a collection with up to so many elements is shown at once, whatever the count. */
    private static final int SMALL = 128;

    private static final int MAX_COUNT = 1000;
    private static final int MAX_BYTES = 256 << 10;
    private static final int STEPS_OF_PATTERN_BYTE = 256;
    private static final long END = 1L << Integer.SIZE;

    /**
     * The entries between two ranks, whose names all have this prefix before their hash.
     *
     * @param shownValue gives null for an entry that is to be left out
     */
    @SuppressWarnings("ArrayRecordComponent") // parts are never compared
    public record Part(
            Tree tree, byte[] prefix, long fromRank, long toRank, Function<byte[], @Nullable Answer> shownValue) {
        /** The rank of the first entry with this hash or a higher one. */
        private long rank(long hash) {
            return hash == END
                    ? toRank
                    : tree.rank(ByteBuffer.allocate(prefix.length + Integer.BYTES)
                            .put(prefix)
                            .putInt((int) hash)
                            .array());
        }
    }

    private final Words words;
    private final long cursor;
    private long count = 10;
    private byte[] pattern = {'*'};
    private boolean showsValues;

    private ElementScan(Words words, long cursor) {
        this.words = words;
        this.cursor = cursor;
        this.showsValues = !words.is(0, "SSCAN");
    }

    public static ElementScan of(Words words) {
        try {
            return new ElementScan(words, Long.parseUnsignedLong(words.text(2)));
        } catch (NumberFormatException _) {
            throw new CommandError("ERR invalid cursor");
        }
    }

    /** Scans the parts as one collection. No element may be in two of them. */
    public Answer run(Keyspace keyspace, List<Part> parts) {
        long size =
                parts.stream().mapToLong(part -> part.toRank - part.fromRank).sum();
        if (size == 0 || cursor < 0 || cursor >= END) {
            return Answer.array(Answer.bulk("0"), Answer.EMPTY);
        }
        readOptions();
        long fitting = MAX_BYTES / (1 + keyspace.sizeBytes(words.get(1)) / size);
        long wanted = Math.clamp(Math.min(size <= SMALL ? size : count, fitting), 1, MAX_COUNT);
        long next = END;
        for (Part part : parts) {
            next = Math.min(next, cursorAfter(part, wanted));
        }
        Map<byte[], Answer> found = new TreeMap<>(Arrays::compareUnsigned);
        boolean isLast = true;
        for (Part part : parts) {
            long end = part.rank(next);
            isLast &= end == part.toRank;
            for (Tree.Entry entry : part.tree.range(part.rank(cursor), end)) {
                Answer value = part.shownValue.apply(entry.value());
                if (value != null) {
                    found.put(Elements.member(entry.name(), part.prefix.length), value);
                }
            }
        }
        return Answer.array(Answer.bulk(Numbers.bytes(isLast ? 0 : next)), shown(keyspace, found));
    }

    private void readOptions() {
        for (int at = 3; at < words.size(); at++) {
            switch (words.option(at)) {
                case "COUNT" -> count = words.integer(++at);
                case "MATCH" -> pattern = words.get(++at);
                case "NOVALUES" -> hideValues(at, "HSCAN");
                case "NOSCORES" -> hideValues(at, "ZSCAN");
                default -> throw CommandError.syntax();
            }
            if (count < 1) {
                throw CommandError.syntax();
            }
        }
    }

    private void hideValues(int at, String command) {
        if (!words.is(0, command)) {
            throw new CommandError("ERR " + words.option(at) + " option can only be used in " + command);
        }
        showsValues = false;
    }

    /** The cursor after as many of the wanted entries as fit into one answer. */
    private long cursorAfter(Part part, long wanted) {
        long rank = part.rank(cursor);
        List<Tree.Entry> entries = part.tree.range(rank, Math.min(part.toRank, rank + wanted));
        long next = END;
        long bytes = 0;
        for (int i = 0; i < entries.size() && bytes < MAX_BYTES; i++, rank++) {
            Tree.Entry entry = entries.get(i);
            next = Integer.toUnsignedLong(ByteBuffer.wrap(entry.name()).getInt(part.prefix.length)) + 1;
            bytes += (long) entry.name().length + entry.value().length;
        }
        return rank == part.toRank ? END : next;
    }

    private Answer shown(Keyspace keyspace, Map<byte[], Answer> found) {
        keyspace.spend((long) STEPS_OF_PATTERN_BYTE * pattern.length);
        Glob glob = new Glob(pattern);
        List<Answer> shown = new ArrayList<>();
        found.forEach((name, value) -> {
            keyspace.spend((long) name.length * Glob.stepsPerByte(pattern.length));
            if (glob.matches(name)) {
                shown.add(Answer.bulk(name));
                if (showsValues) {
                    shown.add(value);
                }
            }
        });
        return Answer.array(shown);
    }
}
