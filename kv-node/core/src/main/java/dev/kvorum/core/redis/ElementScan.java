package dev.kvorum.core.redis;

import dev.kvorum.core.resp.Answer;
import dev.kvorum.core.resp.CommandError;
import dev.kvorum.core.resp.Numbers;
import dev.kvorum.core.resp.Words;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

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

    /** Scans the entries between two ranks, whose names all have this prefix before their hash. */
    public Answer run(
            Keyspace keyspace,
            Tree tree,
            byte[] prefix,
            long fromRank,
            long toRank,
            Function<byte[], Answer> shownValue) {
        if (fromRank == toRank || cursor < 0 || cursor >= END) {
            return Answer.array(Answer.bulk("0"), Answer.EMPTY);
        }
        readOptions();
        long size = toRank - fromRank;
        long fitting = MAX_BYTES / (1 + keyspace.sizeBytes(words.get(1)) / size);
        long wanted = Math.clamp(Math.min(size <= SMALL ? size : count, fitting), 1, MAX_COUNT);
        long first = rank(tree, prefix, cursor);
        long next = cursorAfter(tree.range(first, Math.min(toRank, first + wanted)), prefix.length);
        long end = next == END ? toRank : rank(tree, prefix, next);
        List<Tree.Entry> found = Elements.plain(tree.range(first, end), prefix.length);
        return Answer.array(Answer.bulk(Numbers.bytes(end == toRank ? 0 : next)), shown(keyspace, found, shownValue));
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

    private static long rank(Tree tree, byte[] prefix, long hash) {
        return tree.rank(ByteBuffer.allocate(prefix.length + Integer.BYTES)
                .put(prefix)
                .putInt((int) hash)
                .array());
    }

    /** The cursor after as many of the entries as fit into one answer. */
    private static long cursorAfter(List<Tree.Entry> entries, int prefixBytes) {
        long next = END;
        long bytes = 0;
        for (int i = 0; i < entries.size() && bytes < MAX_BYTES; i++) {
            Tree.Entry entry = entries.get(i);
            next = Integer.toUnsignedLong(ByteBuffer.wrap(entry.name()).getInt(prefixBytes)) + 1;
            bytes += (long) entry.name().length + entry.value().length;
        }
        return next;
    }

    private Answer shown(Keyspace keyspace, List<Tree.Entry> entries, Function<byte[], Answer> shownValue) {
        keyspace.spend((long) STEPS_OF_PATTERN_BYTE * pattern.length);
        Glob glob = new Glob(pattern);
        List<Answer> shown = new ArrayList<>();
        for (Tree.Entry entry : entries) {
            keyspace.spend((long) entry.name().length * Glob.stepsPerByte(pattern.length));
            if (glob.matches(entry.name())) {
                shown.add(Answer.bulk(entry.name()));
                if (showsValues) {
                    shown.add(shownValue.apply(entry.value()));
                }
            }
        }
        return Answer.array(shown);
    }
}
