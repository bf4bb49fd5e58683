package dev.kvorum.benchmarks.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.benchmarks.dataset.Dataset;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LedgerTest {

    private final Dataset dataset = new Dataset(2, 16);
    private final Ledger ledger = new Ledger(dataset);

    @Test
    void noKeyIsWrittenTwice() {
        assertThat(IntStream.generate(ledger::nextWrite).limit(6)).containsExactly(0, 2, 1, 3, 4, 5);
        assertThat(ledger.allKeys()).containsExactly(0, 1, 2, 3, 4, 5);
    }

    @Test
    void aFilledKeyMustHoldItsOwnValue() {
        assertThat(ledger.allows(1, dataset.first(1))).isTrue();
        assertThat(ledger.allows(1, null)).isFalse();
        assertThat(ledger.allows(1, dataset.first(0))).isFalse();
        assertThat(ledger.allows(1, dataset.second(1))).isFalse();
    }

    @Test
    void aWriteMayBeMissingOnlyUntilItIsAcknowledged() {
        int overwritten = ledger.nextWrite();
        int added = ledger.nextWrite();
        assertThat(ledger.allows(overwritten, dataset.first(overwritten))).isTrue();
        assertThat(ledger.allows(overwritten, dataset.second(overwritten))).isTrue();
        assertThat(ledger.allows(added, null)).isTrue();

        ledger.acknowledge(overwritten);
        ledger.acknowledge(added);

        assertThat(ledger.allows(overwritten, dataset.first(overwritten))).isFalse();
        assertThat(ledger.allows(added, null)).isFalse();
        assertThat(ledger.allows(added, dataset.second(added))).isTrue();
    }
}
