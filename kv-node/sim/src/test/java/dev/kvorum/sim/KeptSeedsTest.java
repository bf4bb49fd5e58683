package dev.kvorum.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.sim.engine.Luck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptSeedsTest {
    @Test
    void theKeptSeedIsTriedFirstAndOnlyItsLineChanges(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("seeds.txt"), "ring.B 70\nring.A 5\n");
        KeptSeeds kept = new KeptSeeds(file);

        assertThat(kept.candidates("ring.B").limit(5))
                .containsExactly(70L, Luck.variantOf(70, 0), 1L, Luck.variantOf(70, 1), 2L);
        assertThat(kept.candidates("ring.NEW").limit(2)).containsExactly(1L, 2L);

        kept.keep("ring.B", 2);
        assertThat(file).hasContent("ring.B 2\nring.A 5\n");
    }

    @Test
    void aVariantKeepsTheSettingsAndFaultsOfItsSeedButNotItsDelays() {
        Luck original = Luck.of(70);
        Luck variant = Luck.of(Luck.variantOf(Luck.variantOf(70, 1), 2));

        assertThat(variant.settings().any()).isEqualTo(original.settings().any());
        assertThat(variant.chaos().any()).isEqualTo(original.chaos().any());
        assertThat(variant.network().any()).isNotEqualTo(original.network().any());
    }
}
