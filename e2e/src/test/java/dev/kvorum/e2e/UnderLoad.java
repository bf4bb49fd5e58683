package dev.kvorum.e2e;

import dev.kvorum.e2e.ground.Ground;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Runs an action of a test, such as a rolling update, while clients read and write on the shared test cluster. */
final class UnderLoad {

    private static final int KEYS = 2_000;
    private static final int MAX_PER_SECOND = 2_000;
    private static final @Nullable Integer PER_SECOND = Integer.getInteger("kvorum.e2e.rate");
    private static final Duration READY_LIMIT = Duration.ofMinutes(5);
    private static final Duration CALM = Duration.ofSeconds(5);

    private UnderLoad() {}

    @FunctionalInterface
    interface Change {
        void happen() throws Exception;
    }

    /** Fails if a request fails even after one retry, or if an acknowledged write is lost. */
    static void carryOut(Ground ground, String name, long seed, Change change) throws Exception {
        ground.awaitReady("demo", READY_LIMIT);
        try (RetryingClient client = new RetryingClient(() -> ground.doors("demo"));
                OpenLoad load = new OpenLoad(client, name + "-", KEYS, perSecond(client), seed)) {
            LockSupport.parkNanos(CALM.toNanos());
            long begunNs = System.nanoTime();
            change.happen();
            long seconds = Duration.ofNanos(System.nanoTime() - begunNs).toSeconds();
            client.reconnect();
            LockSupport.parkNanos(CALM.toNanos());
            load.endUnharmed(name + " in " + seconds + " s", KEYS);
        }
    }

    /** The measurement also warms the nodes up, so it runs even if the rate is given. */
    private static int perSecond(RetryingClient client) {
        int share = Capacity.share(client, MAX_PER_SECOND);
        if (PER_SECOND == null) {
            return share;
        }
        System.out.println("kvorum.e2e.rate replaces that by " + PER_SECOND);
        return PER_SECOND;
    }
}
