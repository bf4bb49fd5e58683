package dev.kvorum.benchmarks.servers;

import dev.kvorum.testkit.PatientHttp;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Starts three members of etcd. As by default, a majority of them syncs each write before it is answered. */
public final class EtcdCluster {

    private static final String SUBNET = "127.8.2.";
    private static final int MEMBERS = 3;
    private static final int CLIENT_PORT = 2379;
    private static final int PEER_PORT = 2380;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /**
     * The largest database size that etcd recommends. It keeps old revisions, and refuses writes when they fill this
     * quota.
     */
    private static final long QUOTA_BYTES = 8L << 30;

    private EtcdCluster() {}

    /** Starts the etcd cluster, and returns when every member is healthy. */
    public static Servers start(Zones.@Nullable Delays zones) {
        String program = OwnProcesses.program("etcd", "install it (Debian: etcd-server, conda-forge: etcd)");
        PatientHttp http = new PatientHttp();
        return OwnProcesses.startAll("etcd", processes -> {
            processes.separate(zones, SUBNET + "0/24", PEER_PORT);
            for (int member = 0; member < MEMBERS; member++) {
                processes.start(
                        command(program, member, processes.directory("member-" + member)),
                        SocketAddress.inetSocketAddress(CLIENT_PORT, host(member)));
            }
            for (int member = 0; member < MEMBERS; member++) {
                String health = url(member, CLIENT_PORT) + "/health";
                processes.await(member, PATIENCE, () -> http.get(health).isPresent());
            }
        });
    }

    private static ProcessBuilder command(String program, int member, Path directory) {
        String all = IntStream.range(0, MEMBERS)
                .mapToObj(other -> "bench-" + other + "=" + url(other, PEER_PORT))
                .collect(Collectors.joining(","));
        return new ProcessBuilder(
                program,
                "--name=bench-" + member,
                "--data-dir=" + directory.resolve("data"),
                "--listen-client-urls=" + url(member, CLIENT_PORT),
                "--advertise-client-urls=" + url(member, CLIENT_PORT),
                "--listen-peer-urls=" + url(member, PEER_PORT),
                "--initial-advertise-peer-urls=" + url(member, PEER_PORT),
                "--initial-cluster=" + all,
                "--quota-backend-bytes=" + QUOTA_BYTES,
                "--logger=zap",
                "--log-level=error");
    }

    private static String url(int member, int port) {
        return "http://" + host(member) + ":" + port;
    }

    private static String host(int member) {
        return SUBNET + (member + 1);
    }
}
