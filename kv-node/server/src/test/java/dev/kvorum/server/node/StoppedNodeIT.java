package dev.kvorum.server.node;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The integration tests start hundreds of nodes in one JVM, which runs out of heap if stopped nodes stay in it. */
@Isolated("pauses this JVM for full collections")
class StoppedNodeIT {

    @Test
    void aStoppedNodeLeavesTheHeap(@TempDir Path directory) throws Exception {
        WeakReference<NodeProcess> node = startAndStop(directory);
        LoopbackNodes.awaitTrue("the node is collected", () -> {
            System.gc();
            return node.refersTo(null);
        });
    }

    private static WeakReference<NodeProcess> startAndStop(Path directory) throws Exception {
        try (LoopbackNodes nodes = new LoopbackNodes(directory)) {
            nodes.foundAll();
            return new WeakReference<>(nodes.server(0).process());
        }
    }
}
