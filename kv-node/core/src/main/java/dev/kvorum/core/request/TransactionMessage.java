package dev.kvorum.core.request;

import dev.kvorum.core.ring.Key;
import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.core.version.KvObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one leader asks of another for a transaction across slots. Each may be lost, late or repeated. The rules are in
 * {@code docs/internals/transactions.md}.
 */
public sealed interface TransactionMessage {

    AttemptId attempt();

    /** The keys that it reads or changes. */
    default Collection<Key> keys() {
        return List.of();
    }

    default long sizeBytes() {
        return 0;
    }

    /**
     * Locks keys and reads them. Pages are only read, because their key's lock covers them.
     *
     * @param slots those of the shard, as the coordinator knows it
     * @param stamp that of the attempt's earlier locks in this shard; 0 if there are none
     * @param withheld so many of the first keys only get a new expiry, so the answer leaves their large strings out
     */
    record Lock(
            AttemptId attempt, SlotRange slots, long stamp, long ageMs, boolean isShared, List<Key> keys, int withheld)
            implements TransactionMessage {

        public Lock(AttemptId attempt, SlotRange slots, long stamp, long ageMs, boolean isShared, List<Key> keys) {
            this(attempt, slots, stamp, ageMs, isShared, keys, 0);
        }

        @Override
        public long sizeBytes() {
            long bytes = 0;
            for (Key key : keys) {
                bytes += key.bytes().length;
            }
            return bytes;
        }
    }

    /**
     * Locks the range of a filter in the shard, and reads one page of its keys (rule T18).
     *
     * @param lock has no keys
     * @param time the coordinator's for the first page, and for the others that of the first page's answer
     * @param from the page's first key, or a hidden key in the slot before it; null for the start of the shard
     */
    record ListKeys(
            Lock lock,
            KeyFilter filter,
            long time,
            @Nullable Key from) implements TransactionMessage {

        @Override
        public AttemptId attempt() {
            return lock.attempt();
        }
    }

    /**
     * Asks whether a {@link LockDatabase} would get its lock soon, and locks nothing (rule W1).
     *
     * @param bucket as in {@link Key#bucket}, or the number that covers all databases
     */
    record Survey(Lock lock, int bucket, WholeCommand command) implements TransactionMessage {

        @Override
        public AttemptId attempt() {
            return lock.attempt();
        }
    }

    /**
     * Locks all keys with this number in the shard, and counts or pins them if the command says so.
     *
     * @param lock has no keys
     * @param readers how many clients will read the pin, and release it
     */
    record LockDatabase(Lock lock, int bucket, WholeCommand command, int readers) implements TransactionMessage {

        @Override
        public AttemptId attempt() {
            return lock.attempt();
        }
    }

    /** Stores an anchor and pages below it at once, and locks the anchor (rule T19). */
    record WritePages(AttemptId attempt, long stamp, Map<Key, KvObject> objects) implements TransactionMessage {

        @Override
        public long sizeBytes() {
            return Changes.sizeBytes(objects);
        }
    }

    /**
     * Asks for the participant's vote.
     *
     * @param time the coordinator's time after the run
     * @param keepsOwnSlot whether the locks in the coordinator's slot stay until the decision
     */
    record Prepare(
            AttemptId attempt, long stamp, long time, Growth growth, boolean keepsOwnSlot, Map<Key, KvObject> changes)
            implements TransactionMessage {

        @Override
        public Collection<Key> keys() {
            return changes.keySet();
        }

        @Override
        public long sizeBytes() {
            return Changes.sizeBytes(changes);
        }
    }

    /**
     * Replaces the attempt's intents by their objects.
     *
     * @param interval of the change log, to which the decision belongs
     * @param isAdopted whether it may also belong to an earlier one, because an earlier term has made it
     */
    record Commit(AttemptId attempt, long interval, boolean isAdopted) implements TransactionMessage {}

    /** Drops the attempt's locks and intents. */
    record Abort(AttemptId attempt) implements TransactionMessage {}

    /** Asks the coordinator's slot whether the attempt can still commit. */
    record Ask(AttemptId attempt) implements TransactionMessage {}
}
