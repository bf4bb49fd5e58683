package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that temporary I/O errors are not taken for damage: the open fails for now, and later finds all data. */
class UnansweredReadIT extends OnVolume {

    private static final String NEEDED =
            ".*(/store|/identity|/commit|/starts|\\.sst|\\.log|/MANIFEST-\\d+|/CURRENT|/rocksdb)";

    @Test
    void whateverCannotBeReadNowIsWaitedForAndTheVolumeOpensLater() throws IOException {
        volume.write(1, 20, Durability.FSYNC);
        volume.write(21, 40, Durability.FSYNC);
        for (Path file : needed()) {
            Path aside = volume.directory().resolve("aside");
            Files.move(file, aside);
            // A symbolic link to itself makes every access fail with an I/O error other than "no such file".
            Files.createSymbolicLink(file, file);
            assertThat(volume.recover()).as("without %s", file).isInstanceOf(Recovery.Unavailable.class);
            Files.delete(file);
            Files.move(aside, file);
        }
        volume.assertOpensWith(Recovery.Clean.class, 40);
    }

    private List<Path> needed() throws IOException {
        try (Stream<Path> files = Files.walk(volume.dataDir())) {
            return files.filter(file -> file.toString().matches(NEEDED))
                    .sorted()
                    .toList();
        }
    }
}
