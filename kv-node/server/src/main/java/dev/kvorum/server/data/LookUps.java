package dev.kvorum.server.data;

import dev.kvorum.core.ring.Key;
import dev.kvorum.storage.Read;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Looks up the keys that one event loop's object cache lacks. The misses of a turn go to another thread as one batch,
 * and come back together. On a slow disk they go as several batches, so that their waits overlap.
 *
 * <p>While few keys need the disk, the loop first asks RocksDB's memory, where Bloom filters answer for absent keys at
 * once. A try that fails costs more than half as much as the look-up itself. So the tries of a turn end unless most of
 * them succeed, and there are none while the batches are full of stored keys.
 */
final class LookUps {

    /** A batch should take at most this long, because each of its keys waits for all the others. */
    private static final long BATCH_NANOS = 2_000_000;

    private static final int MAX_BATCH_KEYS = 64;

    /** The store bounds the bytes of a batch, so this bounds the values that no lane has charged yet. */
    private static final int MAX_BATCHES = 16;

    /** Even to tell that a value is large, RocksDB holds it in its own memory. */
    private static final int MAX_BATCHES_BESIDE_LARGE = 2;

    /** After a batch that found this many keys, the loop does not try RocksDB's memory. */
    private static final int MANY_FOUND = 3;

    /** A failed try wastes about as much time as this many successful ones save. */
    private static final int FAILURE_COST = 4;

    private static final int MAX_CREDIT = 4 * FAILURE_COST;

    /**
     * A key that the object cache lacks.
     *
     * @param ticket the object cache's ticket for the key, taken before the look-up
     * @param mayBeLarge whether the store shall answer {@link Read.Large} in place of a large value
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Miss(long loadId, Key key, byte[] storedKey, int ticket, boolean mayBeLarge) {}

    /** The answers for a batch, in its order, and how long the store took for them. */
    record Answers(List<Read> reads, long nanos) {}

    /** The store, as an event loop reaches it. Calls back on that loop. */
    interface Store {
        /** Never waits for the disk, and may answer {@link Read.NeedsIo} instead. */
        Read fromMemory(Key key);

        /** Answers {@link Read.NeedsIo} for the keys that it has left out because the values are large. */
        void fromDisk(List<Miss> batch, Consumer<Answers> then);

        /** Runs the task when the loop has handled the inputs that wait now. */
        void afterTurn(Runnable task);
    }

    private final Store store;
    private final BiConsumer<Miss, Read> listener;
    private final ArrayDeque<Miss> misses = new ArrayDeque<>();

    /** The keys whose values have proved large. They are read one at a time, and the first is being read. */
    private final ArrayDeque<Miss> large = new ArrayDeque<>();

    private int batchesInFlight;
    private boolean triesMemory = true;
    private int mostKeys = MAX_BATCH_KEYS;

    /**
     * What recent tries have saved, less what they have wasted. It outlasts the false alarms of Bloom filters. A debt
     * ends the tries for a few batches, or until one finds no key.
     */
    private int credit;

    /** @param listener gets the answer for each miss once, possibly before {@link #begin} returns */
    LookUps(Store store, BiConsumer<Miss, Read> listener) {
        this.store = store;
        this.listener = listener;
    }

    void begin(Miss miss) {
        if (triesMemory && (misses.isEmpty() ? credit >= 0 : credit > 0) && isAnsweredFromMemory(miss)) {
            return;
        }
        if (misses.isEmpty()) {
            store.afterTurn(this::send);
        }
        misses.add(miss);
    }

    private boolean isAnsweredFromMemory(Miss miss) {
        Read read = store.fromMemory(miss.key());
        if (read instanceof Read.NeedsIo) {
            credit -= FAILURE_COST;
            return false;
        }
        credit = Math.min(MAX_CREDIT, credit + 1);
        listener.accept(miss, read);
        return true;
    }

    private void send() {
        while (!misses.isEmpty() && batchesInFlight < (large.isEmpty() ? MAX_BATCHES : MAX_BATCHES_BESIDE_LARGE)) {
            int size = misses.size() / Math.ceilDiv(misses.size(), mostKeys);
            List<Miss> batch = new ArrayList<>(size);
            while (batch.size() < size) {
                batch.add(misses.remove());
            }
            batchesInFlight++;
            store.fromDisk(batch, answers -> onAnswers(batch, answers));
        }
    }

    private void onAnswers(List<Miss> batch, Answers answers) {
        resize(answers.nanos() / batch.size());
        boolean wereAllBusy = batchesInFlight-- == MAX_BATCHES || !large.isEmpty();
        int unread = 0;
        int found = 0;
        for (int i = 0; i < batch.size(); i++) {
            Read read = answers.reads().get(i);
            found += read instanceof Read.Found ? 1 : 0;
            if (read instanceof Read.NeedsIo) {
                unread++;
                misses.addFirst(batch.get(i));
            } else if (read instanceof Read.Large) {
                addLarge(batch.get(i));
            } else {
                listener.accept(batch.get(i), read);
            }
        }
        if (unread > 0) {
            mostKeys = Math.clamp(batch.size() - (long) unread, 1, mostKeys);
        }
        if (wereAllBusy || unread > 0) {
            send();
        }
        triesMemory = found < MANY_FOUND;
        if (credit < 0) {
            credit = found == 0 ? 0 : credit + 1;
        }
    }

    private void addLarge(Miss miss) {
        large.add(new Miss(miss.loadId, miss.key, miss.storedKey, miss.ticket, false));
        if (large.size() == 1) {
            readLarge();
        }
    }

    private void readLarge() {
        store.fromDisk(List.of(large.element()), answers -> {
            Miss done = large.remove();
            if (large.isEmpty()) {
                send();
            } else {
                readLarge();
            }
            listener.accept(done, answers.reads().getFirst());
        });
    }

    /**
     * Changes the size of batches by one step, however long this one took. On a busy processor a thread sometimes
     * waits for milliseconds, and an average would take that for a slow disk.
     */
    private void resize(long nanosPerKey) {
        boolean isSlow = nanosPerKey * mostKeys > BATCH_NANOS;
        mostKeys = Math.clamp(isSlow ? mostKeys * 3L / 4 : mostKeys * 4L / 3 + 1, 1, MAX_BATCH_KEYS);
    }
}
