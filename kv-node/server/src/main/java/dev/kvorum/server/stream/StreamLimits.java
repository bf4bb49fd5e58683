package dev.kvorum.server.stream;

import dev.kvorum.core.ring.SlotRange;
import dev.kvorum.server.background.BackgroundShell;
import dev.kvorum.server.config.ServerConfig;
import dev.kvorum.server.memory.Allowance;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The limits of a node's streams that do not change while it runs.
 *
 * @param rebuildBytesPerSecond the rate for shards that are not moving
 * @param silence a stream fails if the other node neither works on it nor says that it waits for this long
 * @param memory counts the chunks in flight
 * @param background shares out the CPU time
 * @param lacksReplica whether the shard of these slots has too few complete replicas, so that its stream is urgent
 */
public record StreamLimits(
        long rebuildBytesPerSecond,
        Duration silence,
        Allowance memory,
        BackgroundShell background,
        Predicate<SlotRange> lacksReplica) {

    /** Long enough for a slow disk to sync a table file, during which the target says nothing. */
    private static final Duration SILENCE = Duration.ofSeconds(20);

    public static StreamLimits of(ServerConfig config, BackgroundShell background, Predicate<SlotRange> lacksReplica) {
        return new StreamLimits(
                config.repair().repairBytesPerSecond(),
                SILENCE,
                config.doors().budget().peers(),
                background,
                lacksReplica);
    }
}
