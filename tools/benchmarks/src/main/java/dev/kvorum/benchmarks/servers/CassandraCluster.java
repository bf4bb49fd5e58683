package dev.kvorum.benchmarks.servers;

import io.vertx.core.net.SocketAddress;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts three nodes of Cassandra from the jars that Maven resolves for {@code tools/benchmarks/cassandra/pom.xml}.
 * Their settings are the resources {@code cassandra.yaml}, {@code cassandra.options} and {@code cassandra-logback.xml}.
 */
public final class CassandraCluster {

    private static final int NODES = 3;
    private static final int CQL_PORT = 9042;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String NEEDS_17 = "Cassandra 5 needs Java 17; name its bin/java with --cassandra-java";

    private CassandraCluster() {}

    /**
     * Starts the cluster, and returns when every node accepts clients.
     *
     * @param home the root directory of this repository
     * @param java the {@code java} program that runs the nodes; null for the one on the PATH
     */
    public static Servers start(Path home, @Nullable Path java) {
        String program = java == null ? OwnProcesses.program("java", NEEDS_17) : java.toString();
        return OwnProcesses.startAll("cassandra", processes -> {
            try {
                startNodes(processes, program, home);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
    }

    static void requireJava17(String java, String version) {
        if (!version.contains("version \"17")) {
            throw new IllegalArgumentException(NEEDS_17 + ". " + java + " is "
                    + version.lines().findFirst().orElse("silent"));
        }
    }

    private static void startNodes(OwnProcesses processes, String java, Path home) throws IOException {
        requireJava17(java, processes.run(new ProcessBuilder(java, "-version")));
        String classPath = resolve(processes, home.resolve("tools/benchmarks/cassandra/pom.xml"));
        processes.killAtTheEnd();
        for (int node = 0; node < NODES; node++) {
            processes.start(
                    command(processes, java, node, classPath), SocketAddress.inetSocketAddress(CQL_PORT, host(node)));
        }
        for (int node = 0; node < NODES; node++) {
            processes.awaitListening(node, PATIENCE);
        }
    }

    private static String resolve(OwnProcesses processes, Path pom) throws IOException {
        System.err.println("Starting Cassandra (a minute or two; the first time Maven fetches its jars) …");
        Path file = processes.directory("maven").resolve("class-path");
        processes.run(new ProcessBuilder(
                OwnProcesses.program("mvn", "install Maven, which fetches Cassandra"),
                "-B",
                "-q",
                "--file=" + pom,
                "dependency:build-classpath",
                "-Dmdep.outputFile=" + file));
        return Files.readString(file).strip();
    }

    private static ProcessBuilder command(OwnProcesses processes, String java, int node, String classPath)
            throws IOException {
        Path directory = processes.directory("node-" + node);
        Path yaml = Files.writeString(directory.resolve("cassandra.yaml"), resource("cassandra.yaml") + place(node));
        Path options = Files.writeString(directory.resolve("options"), resource("cassandra.options"));
        Path logback = Files.writeString(directory.resolve("logback.xml"), resource("cassandra-logback.xml"));
        return new ProcessBuilder(
                java,
                "@" + options,
                "-javaagent:" + memoryAgent(classPath),
                "-Dcassandra.config=" + yaml.toUri(),
                "-Dcassandra.storagedir=" + directory,
                "-Dcassandra.triggers_dir=" + processes.directory("triggers"),
                "-Djava.io.tmpdir=" + directory,
                "-Dlogback.configurationFile=" + logback,
                "--class-path=" + classPath,
                "org.apache.cassandra.service.CassandraDaemon");
    }

    /**
     * The lines of {@code cassandra.yaml} that differ by node: addresses and token. With fixed tokens, no node has to
     * wait for the others to choose theirs.
     */
    private static String place(int node) {
        long token = (node - 1) * (Long.MAX_VALUE / NODES * 2);
        return "listen_address: " + host(node) + "\nrpc_address: " + host(node) + "\ninitial_token: " + token + "\n";
    }

    private static String memoryAgent(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(jar -> new File(jar).getName().startsWith("jamm-"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Cassandra's class path lacks the agent jamm"));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(CassandraCluster.class.getResourceAsStream("/" + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String host(int node) {
        return "127.8.3." + (node + 1);
    }
}
