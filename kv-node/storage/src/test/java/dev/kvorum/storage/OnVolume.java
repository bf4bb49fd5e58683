package dev.kvorum.storage;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base class of tests that each need a new, empty volume. */
class OnVolume {
    Volume volume;

    @BeforeEach
    void createVolume(@TempDir Path directory) {
        volume = new Volume(directory);
    }
}
