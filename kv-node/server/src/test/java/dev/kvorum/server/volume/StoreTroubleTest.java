package dev.kvorum.server.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.server.volume.StoreTrouble.Next;
import dev.kvorum.storage.files.Damage;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoreTroubleTest {

    private static final Optional<Damage> DAMAGE =
            Optional.of(new Damage("store/rocksdb/000012.sst", "checksum differs"));
    private static final Optional<Throwable> FAILURE = Optional.of(new IOException("Input/output error"));

    @Test
    void aDiskThatDidNotAnswerKeepsItsVolume() {
        assertThat(StoreTrouble.of(Optional.empty(), FAILURE))
                .contains(new StoreTrouble("the disk failed: Input/output error", Next.SAME_VOLUME));
    }

    @Test
    void onlyProvenDamageGivesTheVolumeUpWhateverElseFailed() {
        assertThat(StoreTrouble.of(DAMAGE, Optional.empty()).orElseThrow().next())
                .isEqualTo(Next.NEW_VOLUME);
        assertThat(StoreTrouble.of(DAMAGE, FAILURE).orElseThrow().next()).isEqualTo(Next.NEW_VOLUME);
        assertThat(StoreTrouble.of(Optional.empty(), Optional.empty())).isEmpty();
    }
}
