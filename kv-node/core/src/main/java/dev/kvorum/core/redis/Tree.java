package dev.kvorum.core.redis;

import java.util.List;
import java.util.function.Consumer;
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

    void removeRange(long fromRank, long toRank);

    /** Adds an entry with an empty name, which then has this rank. */
    void insertAt(long rank, byte[] value);

    void setAt(long rank, byte[] value);
}
