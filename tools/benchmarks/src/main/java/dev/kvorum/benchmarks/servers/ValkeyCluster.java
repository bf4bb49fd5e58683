package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.RedisTalk;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A Valkey primary with two replicas, all of which sync their logs for each write. Clients use only the primary. */
public record ValkeyCluster(Servers all) implements Servers {

    private static final String SUBNET = "127.8.5.";
    private static final int PORT = 6379;
    private static final int REPLICAS = 2;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    public static Servers start(Zones.@Nullable Delays zones) {
        String program = OwnProcesses.program("valkey-server", "install it (conda-forge: valkey-server)");
        return new ValkeyCluster(OwnProcesses.startAll("valkey", processes -> {
            processes.killAtTheEnd();
            // Clients and replicas use the same port, but only replicas connect from an address of this subnet.
            processes.separate(zones, SUBNET + "0/24");
            for (int node = 0; node <= REPLICAS; node++) {
                ProcessBuilder builder = command(program, node);
                builder.directory(processes.directory("valkey-" + node).toFile());
                processes.start(builder, SocketAddress.inetSocketAddress(PORT, host(node)));
                processes.awaitListening(node, PATIENCE);
            }
            processes.await(0, PATIENCE, ValkeyCluster::haveReplicasSynced);
        }));
    }

    private static ProcessBuilder command(String program, int node) {
        ProcessBuilder builder = new ProcessBuilder(program, "--bind", host(node), "--port", "" + PORT, "--save", "");
        builder.command().addAll(List.of("--appendonly", "yes", "--appendfsync", "always"));
        builder.command().addAll(List.of("--repl-diskless-sync-delay", "0"));
        // A rewrite runs in a child process, whose processor time would not be counted.
        builder.command().addAll(List.of("--auto-aof-rewrite-percentage", "0"));
        if (node > 0) {
            builder.command().addAll(List.of("--replicaof", host(0), "" + PORT, "--bind-source-addr", host(node)));
        }
        return builder;
    }

    /** Whether a write reaches the logs of both replicas. */
    private static boolean haveReplicasSynced() {
        try (RedisTalk talk = new RedisTalk(host(0), PATIENCE)) {
            return talk.ask(List.of(List.of("SET", "probe", "1"), List.of("WAITAOF", "1", "" + REPLICAS, "500")))
                    .equals(List.of("+OK", "*2 :1 :" + REPLICAS));
        } catch (IOException notYet) {
            return false;
        }
    }

    private static String host(int node) {
        return SUBNET + (node + 1);
    }

    @Override
    public List<SocketAddress> addresses() {
        return all.addresses().subList(0, 1);
    }

    @Override
    public List<Long> pids() {
        return all.pids();
    }

    @Override
    public Optional<Zones.Counts> zoneCounts() {
        return all.zoneCounts();
    }

    @Override
    public void close() {
        all.close();
    }
}
