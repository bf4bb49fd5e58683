package dev.kvorum.e2e.soak;

import dev.kvorum.e2e.leader.RoamingClient;
import java.util.SplittableRandom;

/** What one client does in one bucket, and remembers of it. A wrong answer throws an {@link AssertionError}. */
interface Application {

    /** Returns false if it has achieved nothing, as when it has waited for a job in vain. */
    boolean step(RoamingClient client, SplittableRandom random);

    /** Whether a step waits for other clients, so that its time is no latency. */
    default boolean waits() {
        return false;
    }

    /**
     * Checks that the bucket holds all that was acknowledged. It is called when all steps have ended, again after a
     * failed request, and again on a cluster that was restored from a backup.
     */
    void verify(RoamingClient client);
}
