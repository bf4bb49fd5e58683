package dev.kvorum.core.ring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityTest {

    /** A copy of a key takes 100 bytes, so a node holds 7,000 copies. Its one core serves 43,333 reads a second. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # keys, reads, zones, factor, nodes, limit, shards
            0,         0, 3, 3, 3 minimum 256
            0,         0, 2, 3, 4 minimum 256
            7000,      0, 3, 3, 3 minimum 256
            7001,      0, 3, 3, 6 disk 256
            7001,      0, 1, 3, 4 disk 256
            140000,    0, 3, 3, 60 disk 256
            140001,    0, 3, 3, 63 disk 1024
            70000000,  0, 3, 3, 30000 disk 16384
            0,     86000, 3, 3, 3 minimum 256
            0,     87000, 3, 3, 6 cpu 256
            0,     87000, 1, 3, 4 cpu 256
            0,     43000, 1, 1, 1 minimum 256
            """)
    void theScarcerMeansDecidesInWholeRoundsOfZones(long keys, long reads, int zones, int factor, String expected) {
        Capacity capacity = Capacity.of(
                new Capacity.Stock(keys, 11, 40),
                new Capacity.Load(reads, 0),
                new Capacity.Nodes(1_000_000, 1_000, zones, factor));

        assertThat(capacity.nodes() + " " + capacity.limitedBy() + " " + capacity.shards())
                .isEqualTo(expected);
    }
}
