package dev.kvorum.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk that does not answer for a while. Nothing on it is damaged, and nothing of it may be given up. */
class UnansweredReadIT {

    private static final String NEEDED =
            ".*(/store|/identity|/commit|/starts|\\.sst|\\.log|/MANIFEST-\\d+|/CURRENT|/rocksdb)";

    private final Volume volume;

    UnansweredReadIT(@TempDir Path directory) {
        this.volume = new Volume(directory);
    }

    @Test
    void whateverCannotBeReadNowIsWaitedForAndTheVolumeOpensLater() throws IOException {
        try (NodeStorage storage = volume.open()) {
            Volume.write(storage, 1, 20, Durability.FSYNC);
        }
        try (NodeStorage storage = volume.open()) {
            Volume.write(storage, 21, 40, Durability.FSYNC);
        }
        for (Path file : needed()) {
            Path aside = volume.directory().resolve("aside");
            Files.move(file, aside);
            // A link to itself: the kernel answers with an error, and does not say that nothing is there.
            Files.createSymbolicLink(file, file);
            assertThat(volume.recover()).as("without %s", file).isInstanceOf(Recovery.Unavailable.class);
            Files.delete(file);
            Files.move(aside, file);
        }
        Recovery verdict = volume.recover();
        assertThat(verdict).isInstanceOf(Recovery.Clean.class);
        try (NodeStorage storage = Volume.storage(verdict)) {
            Volume.assertHolds(storage, 1, 40);
        }
    }

    private List<Path> needed() throws IOException {
        try (Stream<Path> files = Files.walk(volume.dataDir())) {
            return files.filter(file -> file.toString().matches(NEEDED))
                    .sorted()
                    .toList();
        }
    }
}
