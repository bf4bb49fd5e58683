package dev.kvorum.sim.check;

import dev.kvorum.core.version.Hlc;
import java.util.Collection;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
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
     * @param slowestClockMs {@link DotChecker.Terms#slowestClockMs}
     * @return the guarantee given to an earlier client that was told the same number; null if there was no such client,
     *     or if the counter was allowed to go back since
     */
    @Nullable
    Promise give(
            Issued write, Promise promise, Collection<Issued> writes, int minority, LongUnaryOperator slowestClockMs) {
        Given former = given.put(Values.countOf(write.sibling.value()), new Given(write, promise));
        boolean isRepeated = former != null
                && writes.stream()
                        .noneMatch(other -> other != write
                                && write.claim().covers(other.sibling.dot())
                                && other.winsOver(former.write())
                                && (other.askedForAtMost(minority)
                                        || isFirstAndAhead(other, former.write(), slowestClockMs)));
        actors.add(write.sibling.dot().actor());
        return former != null && isRepeated ? former.promise() : null;
    }

    /**
     * Whether a home made the increment before a majority had acknowledged any of its own, and by a clock that led by
     * more than the failover took. Only then can its timestamp beat that of the successor's write.
     */
    private boolean isFirstAndAhead(Issued increment, Issued ofSuccessor, LongUnaryOperator slowestClockMs) {
        long failedOverUs = Math.max(increment.madeUs, ofSuccessor.homeSinceUs);
        return !actors.contains(increment.sibling.dot().actor())
                && Hlc.millis(increment.sibling.hlc()) > slowestClockMs.applyAsLong(failedOverUs);
    }
}
