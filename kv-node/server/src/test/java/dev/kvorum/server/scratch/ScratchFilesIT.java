package dev.kvorum.server.scratch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.redis.Scratch;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchFilesIT {

    @Test
    void bytesThatHaveChangedOnTheDiskAreNotReturned(@TempDir Path directory) {
        Scratch file = new ScratchFiles(directory, () -> false).newFile();
        Scratch.Extent first = file.append(new byte[] {1, 2, 3});
        Scratch.Extent second = file.append(new byte[] {4, 5});

        file.overwrite(1, new byte[] {0});

        assertThatThrownBy(() -> file.read(first)).isInstanceOf(Scratch.Damaged.class);
        assertThat(file.read(second)).containsExactly(4, 5);
        file.close();
    }
}
