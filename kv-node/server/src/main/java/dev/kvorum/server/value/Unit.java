package dev.kvorum.server.value;

import dev.kvorum.core.command.Draft;
import dev.kvorum.core.command.Programs;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Refused;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The keys of one transaction: of one slot in a leader bucket, or one key of a quorum bucket. It refuses at the door
 * what the home would refuse, before that is kept in memory or forwarded.
 */
public final class Unit {

    private final CurrentRing.Bucket bucket;
    private final SequencedSet<Key> keys = new LinkedHashSet<>();
    private int steps;
    private int sizeBytes;

    public Unit(CurrentRing.Bucket bucket) {
        this.bucket = bucket;
    }

    /** Whether two keys can change atomically, given the bucket of the first. */
    public static boolean isShared(CurrentRing.Bucket bucket, Key one, Key other) {
        return bucket.isLed() ? one.slot() == other.slot() && one.bucket() == other.bucket() : one.equals(other);
    }

    public CurrentRing.Bucket bucket() {
        return bucket;
    }

    public SequencedSet<Key> keys() {
        return keys;
    }

    /** The size of the keys, values and content types of all steps. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** Counts a step, or refuses it. */
    public void add(Step step) {
        if (!keys.isEmpty() && !isShared(bucket, keys.getFirst(), step.key())) {
            throw new Refused(Problem.of(400, ErrorCode.CROSS_SLOT.word(), remedy(step.key())));
        }
        int bytes = step.key().bytes().length
                + (int) step.operation().sizeBytes()
                + (step.operation().plain() instanceof Operation.Put put
                        ? put.contentType().length()
                        : 0);
        boolean exceedsKeys = keys.size() == Programs.KEYS_MOST && !keys.contains(step.key());
        if (exceedsKeys || steps == Programs.STEPS_MOST || sizeBytes + bytes > Draft.MOST_BYTES) {
            throw tooLarge();
        }
        keys.add(step.key());
        steps++;
        sizeBytes += bytes;
    }

    public static Refused tooLarge() {
        return Refused.tooLarge(
                ErrorCode.VALUE_TOO_LARGE,
                "a transaction has at most " + Programs.KEYS_MOST + " keys, " + Programs.STEPS_MOST + " operations and "
                        + Draft.MOST_BYTES + " bytes; split it");
    }

    private String remedy(Key stranger) {
        if (stranger.baseBucket() != bucket.number()) {
            return "the keys of a transaction must be in one bucket; send a transaction for each";
        }
        return bucket.isLed()
                ? "the keys of a transaction must be in one slot; give them the same {hash tag},"
                        + " or use a bucket with oneSlot: true"
                : "a transaction in quorum bucket " + bucket.name() + " has one key; do without a transaction,"
                        + " or use a bucket with mode: leader and keys with the same {hash tag}, or with oneSlot: true";
    }
}
