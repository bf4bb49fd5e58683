package dev.kvorum.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.backup.catalogue.BackupFailure;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DirectoryStoreTest {

    /** The exception is made up, because tests may run as root, whom no file refuses. */
    @Test
    void aVolumeThatOnlyRootMayWriteNamesTheNodesUser() {
        BackupFailure failure = DirectoryStore.failure("write", Path.of("file"), new AccessDeniedException("file"));

        assertThat(failure.code()).isEqualTo(BackupFailure.Code.STORE_DENIED);
        assertThat(failure.message()).contains("10001", "fsGroup").doesNotContain("credentials");
    }
}
