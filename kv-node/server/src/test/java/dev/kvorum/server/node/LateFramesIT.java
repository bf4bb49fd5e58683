package dev.kvorum.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.core.ring.NodeId;
import dev.kvorum.core.ring.Ring;
import dev.kvorum.server.door.Stall;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Tests requests that waited in a node's sockets while it was paused. */
class LateFramesIT extends OnRealNodes {

    private static final int TIMEOUT_MS = 600;

    @Test
    void aWriteWhoseClientHasGivenUpIsNotAppliedWhenItsHomeComesRound() throws Exception {
        Map<String, String> quick =
                Map.of("KVORUM_REQUEST_TIMEOUT_MS", Integer.toString(TIMEOUT_MS), "KVORUM_LOOPS", "1");
        start(quick);
        nodes.foundAll();
        String key = keyOf();
        set(1, key, "before");

        try (var _ = new Stall(nodes.server(0).process().loops().getFirst().context())) {
            assertThat(call(1, "SET", key, "late")).startsWith("-");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2 * TIMEOUT_MS));
        }
        for (int look = 0; look < 20; look++) {
            String seen = call(look % 3, "GET", key);
            assertThat(seen).doesNotContain("late");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        nodes.awaitLinked();
        assertThat(call(0, "GET", key)).contains("before");
    }

    /** A key whose home is the first node. */
    private String keyOf() {
        NodeProcess process = nodes.server(0).process();
        NodeId self = nodes.id(0);
        Ring ring = nodes.ring(0);
        int number = 0;
        while (!process.home(ring.shardOf(("k" + number).getBytes(StandardCharsets.US_ASCII)))
                .equals(self)) {
            number++;
        }
        return "k" + number;
    }
}
