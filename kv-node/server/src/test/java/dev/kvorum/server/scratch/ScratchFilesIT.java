package dev.kvorum.server.scratch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.core.redis.Scratch;
import dev.kvorum.server.thread.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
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

    @Test
    void workThatEndsAtOnceIsNotCompleteInItsCallersTask(@TempDir Path directory) {
        var files = new ScratchFiles(directory, () -> false);
        Vertx vertx = Vertx.vertx();
        try {
            Future<Boolean> wasComplete = Contexts.on(vertx.getOrCreateContext(), () -> {
                Future<Integer> first = files.call(() -> 1);
                // The files have one thread, so the first has ended when the second runs.
                var second = new CompletableFuture<Boolean>();
                var _ = files.call(() -> second.complete(true));
                second.join();
                return first.map(first.isComplete());
            });

            assertThat(wasComplete.await()).isFalse();
        } finally {
            vertx.close().await();
        }
    }
}
