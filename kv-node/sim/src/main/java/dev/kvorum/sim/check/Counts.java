package dev.kvorum.sim.check;

import java.util.Collection;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The numbers of one counter that were given to clients whose increments a majority acknowledged. */
final class Counts {

    private record Given(Issued write, Promise promise) {}

    private final TreeMap<Long, Given> given = new TreeMap<>();
    private final TreeSet<Long> actors = new TreeSet<>();

    /**
     * Called when a client is told the number that {@code write} stored.
     *
     * @param writes all writes of the key
     * @param minority the most replicas that are no majority
     * @return the guarantee given to an earlier client that was told the same number; null if there was no such client,
     *     or if the counter was allowed to go back since
     */
    @Nullable
    Promise give(Issued write, Promise promise, Collection<Issued> writes, int minority) {
        Given former = given.put(Values.countOf(write.sibling.value()), new Given(write, promise));
        boolean isRepeated = former != null
                && writes.stream()
                        .noneMatch(other -> other != write
                                && write.claim().covers(other.sibling.dot())
                                && other.winsOver(former.write())
                                && isStampedByClock(other, minority));
        actors.add(write.sibling.dot().actor());
        return former != null && isRepeated ? former.promise() : null;
    }

    /**
     * Whether the timestamp of an increment may come from its home's clock instead of following the value. That holds
     * for one that asks for no majority, and for the first ones of a home until a majority has acknowledged any.
     */
    private boolean isStampedByClock(Issued increment, int minority) {
        return increment.askedForAtMost(minority)
                || !actors.contains(increment.sibling.dot().actor());
    }
}
