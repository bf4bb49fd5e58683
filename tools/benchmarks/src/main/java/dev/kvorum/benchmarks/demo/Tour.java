package dev.kvorum.benchmarks.demo;

import dev.kvorum.testkit.Shell;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The demo's KVCluster. It has a namespace of its own on the stand-in, so that the user's clusters stay untouched. */
final class Tour {

    /** A node's process. */
    record Node(String name, long pid, SocketAddress door) {}

    /** Only against a command that hangs: the first {@code up} also builds. */
    private static final Duration LIMIT = Duration.ofHours(1);

    private static final String NAME = "tour";
    private static final String NAMESPACE = "kvorum-tour";
    private static final int RESP_PORT = 6379;

    private final Path home;
    private final boolean wasDown;
    private @Nullable Process console;

    Tour(Path home) {
        this.home = home;
        this.wasDown = processes().findAny().isEmpty();
    }

    synchronized void create() {
        succeed("up", "--file", home.resolve("tools/benchmarks/tour.yaml").toString());
    }

    /** Starts the console, and returns its address. */
    synchronized String openConsole() throws IOException {
        console = launcher("console", NAME, "-n", NAMESPACE).builder().start();
        String address = console.inputReader(StandardCharsets.UTF_8).readLine();
        if (address == null) {
            throw new IOException("the console did not start: "
                    + new String(console.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
        }
        return address;
    }

    JsonObject status() {
        return new JsonObject(succeed("kubectl", "-n", NAMESPACE, "get", "kvcluster", NAME, "-o", "json"))
                .getJsonObject("status");
    }

    List<Node> readyNodes() {
        return processes()
                .filter(process -> process.getString("name").startsWith(NAMESPACE + "."))
                .filter(process -> process.getBoolean("ready"))
                .map(process -> new Node(
                        process.getString("name").substring(NAMESPACE.length() + 1),
                        process.getLong("pid"),
                        SocketAddress.inetSocketAddress(RESP_PORT, process.getString("address"))))
                .toList();
    }

    /** Deletes the cluster and its data. */
    synchronized void delete() {
        succeed("kubectl", "delete", "namespace", NAMESPACE, "--ignore-not-found", "--timeout=60s");
    }

    /** Leaves the local cluster as it was found. */
    synchronized void end() {
        if (console != null) {
            console.destroy();
        }
        try {
            delete();
        } finally {
            if (wasDown) {
                succeed("down");
            }
        }
    }

    private Stream<JsonObject> processes() {
        // It exits with 1 while any process is unready.
        Shell.Result status = launcher("status", "--output", "json").runWithin(LIMIT);
        System.err.print(status.err());
        return new JsonObject(status.out())
                .getJsonArray("processes", new JsonArray()).stream().map(JsonObject.class::cast);
    }

    private String succeed(String... arguments) {
        Shell.Result said = launcher(arguments).runWithin(LIMIT);
        if (said.code() != 0) {
            throw new IllegalStateException("./kvorum " + String.join(" ", arguments) + " failed: "
                    + said.both().strip());
        }
        return said.out();
    }

    private Shell launcher(String... arguments) {
        return Shell.of(home.resolve("kvorum").toString()).arguments(arguments);
    }
}
