package dev.kvorum.core.redis;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The elements of one collection: entries sorted by their names as unsigned bytes, and counted, so that each has a rank
 * from 0. A list has empty names and uses only ranks. A key whose tree is empty after a command is deleted. Nobody
 * changes the arrays that go in or come out. Any method may throw {@link NotLoaded} or {@link LimitPassed}.
 */
public interface Tree {

    /** One entry of a tree. */
    @SuppressWarnings("ArrayRecordComponent") // entries are never compared
    record Entry(byte[] name, byte[] value) {}

    long size();

    /** Tries a read for each item, so that the pages for all of them are loaded together, not in one run each. */
    default <T> void loadFor(List<T> items, Consumer<T> read) {
        boolean lacksPages = false;
        for (T item : items.size() > 1 && size() > 0 ? items : List.<T>of()) {
            try {
                read.accept(item);
            } catch (NotLoaded _) {
                lacksPages = true;
            }
        }
        if (lacksPages) {
            throw new NotLoaded();
        }
    }

    /**
     * After a {@link NotLoaded}: for how many further elements the command should ask, because a script seems to take
     * them one by one, with a rerun for each. Mostly 0.
     */
    default int takeLookAhead() {
        return 0;
    }

    byte @Nullable [] get(byte[] name);

    /** Returns the former value, or null if the name is new. */
    byte @Nullable [] put(byte[] name, byte[] value);

    /** Returns the former value, or null if there was none. */
    byte @Nullable [] remove(byte[] name);

    /** How many entries have a lower name. The name itself need not exist. */
    long rank(byte[] name);

    /**
     * The entries from one rank to just before the other, both within 0 and the size. Later changes leave the list as
     * it is.
     */
    List<Entry> range(long fromRank, long toRank);

    /** The first entries of a range that is not empty: all, or as many as keep the program's memory bounded. */
    List<Entry> firstOf(long fromRank, long toRank);

    /** The same for the last entries. They are in ascending order too. */
    List<Entry> lastOf(long fromRank, long toRank);

    /** Shows a range of any size in portions. The tree must not change meanwhile. */
    default void eachPortion(long fromRank, long toRank, Consumer<List<Entry>> sink) {
        for (long rank = fromRank; rank < toRank; ) {
            List<Entry> portion = firstOf(rank, toRank);
            sink.accept(portion);
            rank += portion.size();
        }
    }

    default void each(long fromRank, long toRank, Consumer<Entry> sink) {
        eachPortion(fromRank, toRank, portion -> portion.forEach(sink));
    }

    void removeRange(long fromRank, long toRank);

    /** Asks the test once about each entry of the range, in their order, and removes those that it chooses. */
    void removeIf(long fromRank, long toRank, Predicate<Entry> test);

    /** Adds an entry with an empty name, which then has this rank. */
    void insertAt(long rank, byte[] value);

    /** Adds entries whose names are sorted, and all belong at this rank. That costs far less than a put for each. */
    void insertAllAt(long rank, List<Entry> entries);

    void setAt(long rank, byte[] value);
}
