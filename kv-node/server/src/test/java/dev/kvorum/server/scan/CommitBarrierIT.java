package dev.kvorum.server.scan;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.kvorum.core.ring.Durability;
import dev.kvorum.storage.NodeStorage;
import dev.kvorum.storage.Recovery;
import dev.kvorum.storage.commit.AwaitedCommit;
import dev.kvorum.storage.commit.Change;
import dev.kvorum.storage.commit.WriteOp;
import dev.kvorum.storage.rocks.StorageConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitBarrierIT {
    @Test
    void aScanDoesNotWaitForAStoreWithoutRoom(@TempDir Path directory) throws IOException {
        StorageConfig config = StorageConfig.of(directory, "full").with(new StorageConfig.Reserve(1L << 55, 0));
        var stuck = new CompletableFuture<Change>();
        try (NodeStorage storage = ((Recovery.Fresh) NodeStorage.open(config)).storage()) {
            storage.submitAnyway(
                    new WriteOp(new Change.Deferred(0, stuck::join), Durability.OS, 0, new AwaitedCommit("a write")));
            try {
                assertTimeoutPreemptively(Duration.ofSeconds(10), () -> CommitBarrier.await(storage));
            } finally {
                stuck.complete(new Change.Together(List.of()));
            }
        }
    }
}
