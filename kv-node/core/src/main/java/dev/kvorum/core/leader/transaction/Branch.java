package dev.kvorum.core.leader.transaction;

import dev.kvorum.core.leader.journal.Held;
import dev.kvorum.core.leader.request.LeaderRequest;
import dev.kvorum.core.request.AttemptId;
import dev.kvorum.core.request.KeyFilter;
import dev.kvorum.core.ring.Key;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one attempt has at one participant: locks, and once it is prepared, intents. */
final class Branch {

    final AttemptId attempt;

    /** Any key of its bucket. */
    final Key inBucket;

    final long stamp;
    final long ageMs;
    final boolean isShared;
    final Set<Key> locked = new LinkedHashSet<>(4);

    /** The filters whose ranges it has locked. */
    final List<KeyFilter> ranges = new ArrayList<>(0);

    /** The number whose keys it has locked to clear them, if it has. */
    OptionalInt cleared = OptionalInt.empty();

    final List<Intent> intents = new ArrayList<>(0);

    /** The objects that stay in memory, so that the commit needs no look-up, and can write patches. */
    final List<Held> pinned = new ArrayList<>(0);

    long pinnedBytes;

    /** The withheld strings of its intents that the commit has renewed so far. */
    final Set<Key> renewed = new LinkedHashSet<>(0);

    /** The round of the latest change that it has shown. */
    long shownRound;

    /** The round of its intents. */
    long preparedRound;

    /** The intervals of the change log: the earliest to which the decision may belong, and that to which it does. */
    long preparedIn;

    long decidedIn;

    /** Whether the attempt needs no further lock anywhere, so that waiting for it cannot deadlock. */
    boolean hasAllLocks;

    /** Whether its locks cover a whole database, so that many wait for them. */
    boolean isWhole;

    /** Whether it has asked for the flush that a count or a pin needs. */
    boolean hasFlushed;

    boolean isAskedToVote;
    boolean hasEnded;

    /** When the coordinator was last heard of; {@link Long#MAX_VALUE} while it is being asked. */
    long heardMs;

    /** Whether the coordinator has last said that the attempt is a long one. */
    boolean isLong;

    /** Whether it has intents, and the last question to its coordinator got no answer. */
    boolean isInDoubt;

    /** Its last request for locks. */
    @Nullable
    LeaderRequest locking;

    long lockingSinceMs;

    /** The earliest expiry among the keys of its ranges. */
    long firstListedEndMs = Long.MAX_VALUE;

    Branch(AttemptId attempt, Key inBucket, long stamp, long ageMs, boolean isShared) {
        this.attempt = attempt;
        this.inBucket = inBucket;
        this.stamp = stamp;
        this.ageMs = ageMs;
        this.isShared = isShared;
    }

    boolean hasInRange(Key key) {
        return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.hasInRange(key));
    }

    /** Whether it clears any of the keys with this number, which may cover all databases. */
    boolean clearsIn(int bucket) {
        return cleared.isPresent()
                && (Key.covers(cleared.getAsInt(), bucket) || Key.covers(bucket, cleared.getAsInt()));
    }

    boolean isYoungerThan(long otherAgeMs, long otherNumber) {
        return ageMs != otherAgeMs ? ageMs > otherAgeMs : attempt.number() > otherNumber;
    }
}
