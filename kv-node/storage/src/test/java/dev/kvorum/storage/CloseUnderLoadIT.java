package dev.kvorum.storage;

import static dev.kvorum.storage.Volume.key;
import static dev.kvorum.storage.Volume.slot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.storage.commit.RecordedAnswers;
import dev.kvorum.storage.commit.Submitted;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.StoredKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/**
 * Closes the storage while other threads read, scan and write. If it freed RocksDB's native handles too early, this JVM
 * would end with a segmentation fault, and the test run with it.
 */
class CloseUnderLoadIT extends OnVolume {

    private static final int ROUNDS = 25;
    private static final long OBJECTS = 20_000;
    private static final PageLimits PAGE = new PageLimits(500, 1 << 20);

    @Test
    void closingUnderReadersScannersAndWritersHarmsNobody() throws Exception {
        volume.fill(OBJECTS);
        for (int round = 0; round < ROUNDS; round++) {
            closeUnderLoad(volume.open());
        }
        try (NodeStorage storage = volume.open()) {
            Volume.assertHolds(storage, 1, 500);
        }
    }

    private static void closeUnderLoad(NodeStorage storage) throws InterruptedException {
        AtomicLong operations = new AtomicLong();
        RecordedAnswers answers = new RecordedAnswers();
        List<Thread> threads = new ArrayList<>();
        for (int at = 0; at < 3; at++) {
            threads.add(repeat(operations, new Read.Closed(), n -> storage.get(slot(n), 1, key(n))));
            threads.add(repeat(operations, new Read.Closed(), n -> storage.getBlocking(slot(n), 1, key(n))));
        }
        threads.add(
                repeat(operations, new Scan.Closed(), _ -> storage.scan(0, StoredKey.SLOTS, Optional.empty(), PAGE)));
        threads.add(repeat(operations, new Count.Closed(), _ -> {
            storage.metrics();
            return storage.count(0, 1_000);
        }));
        threads.add(repeat(
                operations,
                Submitted.CLOSED,
                n -> storage.submit(new WriteOp(Volume.put(n), Durability.OS, n, answers))));
        while (operations.get() < 3_000) {
            Thread.onSpinWait();
        }
        storage.close();
        for (Thread thread : threads) {
            thread.join(20_000);
            assertThat(thread.isAlive()).isFalse();
        }
        assertThat(storage.damage()).isEmpty();
        assertThat(answers.failed()).isEmpty();
    }

    /** Starts a thread that repeats the operation, on one object after another, until it answers {@code closed}. */
    private static <T> Thread repeat(AtomicLong operations, T closed, LongFunction<T> operation) {
        return Thread.ofPlatform().start(() -> {
            T last;
            do {
                last = operation.apply(operations.incrementAndGet() % OBJECTS);
            } while (!last.equals(closed));
        });
    }
}
