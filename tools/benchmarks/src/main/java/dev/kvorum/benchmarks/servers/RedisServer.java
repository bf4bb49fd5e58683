package dev.kvorum.benchmarks.servers;

import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * Starts one {@code redis-server} without replicas, for a comparison on the same computer and with the same protocol.
 */
public final class RedisServer {

    private static final String HOST = "127.8.1.1";
    private static final int PORT = 6379;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private RedisServer() {}

    /** Starts a server that keeps nothing on disk. */
    public static Servers inMemory() {
        return start("redis", List.of("--appendonly", "no"));
    }

    /** Starts a server that syncs its log before it answers a write. */
    public static Servers synced() {
        return start("redis-fsync", List.of("--appendonly", "yes", "--appendfsync", "always"));
    }

    private static Servers start(String name, List<String> persistence) {
        String program = OwnProcesses.program("redis-server", "install it (Debian and conda-forge: redis-server)");
        ProcessBuilder builder = new ProcessBuilder(program, "--bind", HOST, "--port", "" + PORT, "--save", "");
        builder.command().addAll(persistence);
        return OwnProcesses.startAll(name, processes -> {
            builder.directory(processes.directory("redis").toFile());
            processes.start(builder, SocketAddress.inetSocketAddress(PORT, HOST));
            processes.awaitListening(0, PATIENCE);
        });
    }
}
