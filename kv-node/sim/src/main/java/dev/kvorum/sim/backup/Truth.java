package dev.kvorum.sim.backup;

import dev.kvorum.core.ring.Key;
import dev.kvorum.sim.check.QuorumPointChecker;
import dev.kvorum.sim.transactions.TransactionRun;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * What the rest of a run knows about its clients' requests, against which restored points are checked.
 *
 * @param excusedUntilUs the virtual time up to which an accepted loss may have taken writes of a key
 * @param latestClockMs the latest time by which any node may have taken a value for expired
 */
public record Truth(
        QuorumPointChecker quorum,
        TransactionRun transactions,
        ToLongFunction<Key> excusedUntilUs,
        LongSupplier latestClockMs) {}
