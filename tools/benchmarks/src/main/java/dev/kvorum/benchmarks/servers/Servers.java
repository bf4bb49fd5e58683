package dev.kvorum.benchmarks.servers;

import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.Optional;

/** The servers that are measured: their addresses and, if they were started here, their processes. */
public interface Servers extends AutoCloseable {

    List<SocketAddress> addresses();

    /**
     * Process ids of the servers. Empty if the servers were not started here; their use of CPU and memory is then
     * unknown.
     */
    List<Long> pids();

    default Entrance entrance() {
        return Entrance.OPEN;
    }

    /** What the servers have cost so far. Empty unless they run in {@link Zones}. */
    default Optional<Zones.Counts> zoneCounts() {
        return Optional.empty();
    }

    @Override
    void close();
}
