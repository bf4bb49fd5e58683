package dev.kvorum.storage.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rocksdb.CompressionType.LZ4_COMPRESSION;
import static org.rocksdb.CompressionType.NO_COMPRESSION;

import org.junit.jupiter.api.Test;

class CompressingTest {

    private static final long MIB = 1 << 20;

    private final Compressing compressing = new Compressing();

    @Test
    void goesOnWhileFilesShrinkOrAreTooSmallToTell() {
        compressing.onFile(compressing.next(), 10 * MIB, 9 * MIB);
        compressing.onFile(compressing.next(), 1_000, 2_000);

        assertThat(compressing.next()).isEqualTo(LZ4_COMPRESSION);
    }

    @Test
    void pausesAfterAFileThatDidNotShrink() {
        compressing.onFile(compressing.next(), 64 * MIB, 63 * MIB);
        for (int file = 0; file < 4; file++) {
            assertThat(compressing.next()).isEqualTo(NO_COMPRESSION);
            compressing.onFile(NO_COMPRESSION, 64 * MIB, 65 * MIB);
        }

        assertThat(compressing.next()).isEqualTo(LZ4_COMPRESSION);
    }
}
