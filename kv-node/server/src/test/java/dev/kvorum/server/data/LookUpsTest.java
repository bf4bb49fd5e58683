package dev.kvorum.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Key;
import dev.kvorum.server.data.LookUps.Answers;
import dev.kvorum.server.data.LookUps.Miss;
import dev.kvorum.storage.Read;
import dev.kvorum.storage.files.Damage;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class LookUpsTest {

    private static final Read FOUND = new Read.Found(new byte[] {1});
    private static final Read ABSENT = new Read.Absent();

    private final FakeStore store = new FakeStore();
    private final Map<Long, Read> answers = new HashMap<>();
    private final LookUps lookUps = new LookUps(
            store, (miss, read) -> assertThat(answers.put(miss.loadId(), read)).isNull());

    @Test
    void theMissesOfATurnAreOneBatchAfterOneTryAndLaterTurnsMakeNoTry() {
        turn(40);
        turn(30);
        assertThat(store.batches).containsExactly(40, 30);
        assertThat(store.tries).isEqualTo(1);
    }

    @Test
    void storedKeysThatComeOneByOneAreSeldomTried() {
        turns(40, 1);
        assertThat(store.tries).isEqualTo(10);
    }

    @Test
    void absentKeysNeverLeaveTheLoop() {
        store.content = number -> ABSENT;
        turn(40);
        assertThat(store.batches).isEmpty();
        assertThat(answers.values()).containsOnly(ABSENT);
    }

    @Test
    void aFewStoredKeysAmongAbsentOnesLeaveTheLoopAlone() {
        store.content = number -> number % 50 == 20 ? FOUND : ABSENT;
        turn(100);
        assertThat(store.batches).containsExactly(2);
    }

    @Test
    void afterAbsentKeysOnlyAFewTriesFail() {
        store.content = number -> number < 100 ? ABSENT : FOUND;
        turn(160);
        assertThat(store.tries).isEqualTo(100 + 4);
    }

    @Test
    void afterStoredKeysOneBatchOfAbsentOnesBringsTheTriesBack() {
        turn(40);
        store.content = number -> ABSENT;
        turn(1);
        turn(20);
        assertThat(store.batches).containsExactly(40, 1);
    }

    @Test
    void eachKeyOfABatchGetsItsOwnAnswer() {
        List<Read> reads = List.of(FOUND, new Read.Damaged(new Damage("000007.sst", "checksum")), ABSENT, FOUND);
        store.content = number -> reads.get(number % reads.size());
        turn(150);
        assertThat(store.batches).containsExactly(50, 50, 50);
        answers.forEach((loadId, read) -> assertThat(read).isSameAs(store.content.apply(loadId.intValue())));
    }

    @Test
    void aSlowDiskGetsSmallBatchesUntilItIsFastAgain() {
        store.nanosPerKey = 5_000_000;
        turns(8, 32);
        assertThat(store.batches).hasSize(32).containsOnly(1);
        store.nanosPerKey = 15_000;
        turns(2, 32);
        assertThat(store.batches).containsExactly(32);
    }

    @Test
    void oneLongWaitDoesNotSplitTheNextBatch() {
        store.nanosPerKey = 50_000_000;
        turn(32);
        turn(32);
        assertThat(store.batches).containsExactly(32, 32);
    }

    @Test
    void fewBatchesAreInFlightAndKeysThatOneLeavesOutAreAskedAgain() {
        store.maxFound = 3;
        turn(2_000);
        assertThat(answers.values()).containsOnly(FOUND);
        assertThat(store.peakInFlight).isEqualTo(16);
    }

    @Test
    void largeValuesAreReadOneAtATime() {
        store.isLarge = number -> number % 3 == 0;
        turn(2_000);
        assertThat(answers.values()).containsOnly(FOUND);
        assertThat(store.peakLargeInFlight).isOne();
    }

    /** Keeps the batches of the last turn only. */
    private void turns(int count, int misses) {
        for (int i = 0; i < count; i++) {
            store.batches.clear();
            turn(misses);
        }
    }

    private void turn(int misses) {
        int first = answers.size();
        for (int number = first; number < first + misses; number++) {
            byte[] name = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
            lookUps.begin(new Miss(number, new Key(0, name), name, 0, true));
        }
        while (!store.tasks.isEmpty()) {
            store.tasks.remove().run();
        }
        assertThat(answers).hasSize(first + misses);
    }

    /** Knows from memory only which keys are absent. */
    private static final class FakeStore implements LookUps.Store {
        final Queue<Runnable> tasks = new ArrayDeque<>();
        final List<Integer> batches = new ArrayList<>();
        IntFunction<Read> content = number -> FOUND;
        IntPredicate isLarge = number -> false;
        long nanosPerKey = 15_000;
        int tries;
        int maxFound = Integer.MAX_VALUE;
        int inFlight;
        int peakInFlight;
        int largeInFlight;
        int peakLargeInFlight;

        @Override
        public Read fromMemory(Key key) {
            tries++;
            return read(key) instanceof Read.Absent ? ABSENT : new Read.NeedsIo();
        }

        @Override
        public void fromDisk(List<Miss> batch, Consumer<Answers> then) {
            batches.add(batch.size());
            List<Read> reads = batch.stream()
                    .map(miss -> batch.indexOf(miss) < maxFound ? read(miss) : new Read.NeedsIo())
                    .toList();
            int large = (int) batch.stream().filter(miss -> !miss.mayBeLarge()).count();
            largeInFlight += large;
            peakLargeInFlight = Math.max(peakLargeInFlight, largeInFlight);
            peakInFlight = Math.max(peakInFlight, ++inFlight);
            tasks.add(() -> {
                inFlight--;
                largeInFlight -= large;
                then.accept(new Answers(reads, nanosPerKey * batch.size()));
            });
        }

        private Read read(Miss miss) {
            return miss.mayBeLarge() && isLarge.test((int) miss.loadId()) ? new Read.Large() : read(miss.key());
        }

        private Read read(Key key) {
            return content.apply(ByteBuffer.wrap(key.bytes()).getInt());
        }

        @Override
        public void afterTurn(Runnable task) {
            tasks.add(task);
        }
    }
}
