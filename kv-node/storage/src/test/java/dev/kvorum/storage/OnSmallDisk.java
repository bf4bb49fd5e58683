package dev.kvorum.storage;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.storage.commit.RecordedAnswers;
import dev.kvorum.storage.commit.WriteOp;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base class of tests that each need a new, empty volume on a {@link SmallDisk}. */
class OnSmallDisk {
    final RecordedAnswers answers = new RecordedAnswers();
    SmallDisk disk;
    Volume volume;

    @BeforeEach
    void mount(@TempDir Path directory) {
        disk = new SmallDisk(directory);
        disk.mount();
        volume = new Volume(directory);
    }

    @AfterEach
    void unmount() {
        disk.unmount();
    }

    WriteOp write(long number) {
        return new WriteOp(Volume.put(number), Durability.FSYNC, number, answers);
    }
}
