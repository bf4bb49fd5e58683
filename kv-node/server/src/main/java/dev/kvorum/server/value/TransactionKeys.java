package dev.kvorum.server.value;

import dev.kvorum.core.command.Bounds;
import dev.kvorum.core.request.ErrorCode;
import dev.kvorum.core.request.Operation;
import dev.kvorum.core.request.SharedTexts;
import dev.kvorum.core.request.Step;
import dev.kvorum.core.ring.Key;
import dev.kvorum.server.door.CurrentRing;
import dev.kvorum.server.json.Problem;
import dev.kvorum.server.web.Refused;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The keys of one transaction: of one slot in a leader bucket, any with {@code crossSlot}, or one key of a quorum
 * bucket. It refuses at the door what the home would refuse, before that is kept in memory or forwarded.
 */
public final class TransactionKeys {

    private static final int WORD_BYTES = 24;
    private static final int OBJECT_BYTES = 96;

    /** So many fit into the memory of the smallest node. */
    private static final int MAX_PART_KEYS = 25_000;

    private final CurrentRing.Bucket bucket;
    private final Bounds bounds;
    private final SequencedSet<Key> keys = new LinkedHashSet<>();
    private final SharedTexts texts = new SharedTexts();
    private int steps;
    private int words;
    private int sizeBytes;

    public TransactionKeys(CurrentRing.Bucket bucket) {
        this.bucket = bucket;
        this.bounds = bucket.bounds();
    }

    /** Whether two keys can change atomically, given the bucket of the first. */
    public static boolean isShared(CurrentRing.Bucket bucket, Key one, Key other) {
        return bucket.isLed()
                ? (bucket.crossSlot() || one.slot() == other.slot()) && one.baseBucket() == other.baseBucket()
                : one.equals(other);
    }

    public CurrentRing.Bucket bucket() {
        return bucket;
    }

    public SequencedSet<Key> keys() {
        return keys;
    }

    /** About the memory that the keys, values and words of all steps take. */
    public long heapBytes() {
        return sizeBytes + (long) WORD_BYTES * words;
    }

    /** Counts a step, or refuses it. */
    public void add(Step step) {
        add(step, "");
    }

    /** Counts a step of a {@code MULTI} without {@code WATCH}, which may span units if the bucket allows that. */
    public void addUnwatched(Step step) {
        if (bucket.splitTransactions()) {
            requireOneUnit(step);
            count(step);
        } else {
            add(step, "; with splitTransactions: true it runs in parts, which is not atomic");
        }
    }

    private void add(Step step, String otherRemedy) {
        requireOneUnit(step);
        if (!keys.isEmpty() && !step.namedKeys().isEmpty() && !isShared(bucket, keys.getFirst(), step.key())) {
            throw crossSlot(remedy("transaction") + otherRemedy);
        }
        count(step);
    }

    private void requireOneUnit(Step step) {
        if (step.key().baseBucket() != bucket.number()) {
            throw crossSlot("the keys of a transaction must be in one bucket; send a transaction for each");
        }
        for (Key key : step.namedKeys()) {
            if (!isShared(bucket, step.key(), key)) {
                throw crossSlot(remedy("command"));
            }
        }
    }

    private static Refused crossSlot(String remedy) {
        return new Refused(Problem.of(400, ErrorCode.CROSS_SLOT.word(), remedy));
    }

    /** Whether a step on one key is sure to stay within these limits, or is the first. */
    public boolean hasRoomFor(Step step, Bounds limits) {
        long overheadBytes = limits.isWide() ? (steps + 1L) * OBJECT_BYTES : 0;
        return steps == 0
                || (steps < Math.min(limits.keys(), MAX_PART_KEYS)
                        && sizeBytes + bytesOf(step) + overheadBytes <= limits.changeBytes());
    }

    private static int bytesOf(Step step) {
        return step.key().bytes().length
                + (int) step.operation().sizeBytes()
                + (step.operation().plain() instanceof Operation.Put put
                        ? put.contentType().length()
                        : 0);
    }

    private void count(Step step) {
        int bytes = bytesOf(step) - texts.repeatedBytes(step.operation());
        keys.addAll(step.namedKeys());
        if (keys.size() > bounds.keys() || steps == bounds.steps() || sizeBytes + bytes > bounds.changeBytes()) {
            throw tooLarge(bounds);
        }
        words += step.operation() instanceof Operation.Call call ? call.words().size() : 0;
        steps++;
        sizeBytes += bytes;
    }

    public static Refused tooLarge(Bounds bounds) {
        return Refused.tooLarge(
                ErrorCode.VALUE_TOO_LARGE,
                "a command or transaction has at most " + bounds.keys() + " keys, " + bounds.steps()
                        + " operations and " + bounds.changeBytes() + " bytes; split it");
    }

    private String remedy(String what) {
        return bucket.isLed()
                ? "the keys of a " + what + " must be in one slot; give them the same {hash tag},"
                        + " or use a bucket with crossSlot: true or oneSlot: true"
                : "a " + what + " in quorum bucket " + bucket.name() + " has one key; send one for each key,"
                        + " or use a bucket with mode: leader and keys with the same {hash tag},"
                        + " or with crossSlot: true or oneSlot: true";
    }
}
