package dev.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Policy;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node as a separate process, the way Kubernetes sees it. */
class MainIT {

    private static final String HOST = "127.67.0.1";
    private static final int WAIT_SECONDS = 60;

    @TempDir
    Path directory;

    @Test
    void aNodeThatIsAskedToStopEndsWithoutAFailure() throws Exception {
        assertStopsWithoutAFailure(() -> output().contains("node alone is up"), Map.of());
        assertThat(output()).contains("this node is draining");
    }

    @Test
    void aNodeThatIsAskedToStopWhileItStartsEndsWithoutAFailure() throws Exception {
        assertStopsWithoutAFailure(MainIT::isStarted, Map.of());
        assertThat(output()).doesNotContain("ERROR");
    }

    @Test
    void aVolumeThatWasClosedDoesNotStartWithoutKeys() throws Exception {
        Path keys = directory.resolve("keys");
        var closed = new Policy(List.of(Policy.PLAIN), Policy.PLAIN, Policy.Tls.OPTIONAL, false);
        KeyFiles.write(keys, new Keys(closed, new TreeMap<>(), null, List.of()).files());
        assertStopsWithoutAFailure(
                () -> Files.exists(directory.resolve("data/.closed")), Map.of("KV_NODE_KEYS", keys.toString()));

        Process node = start(alone(), Map.of());
        try {
            assertThat(node.waitFor(WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(node.exitValue()).isEqualTo(2);
            assertThat(output()).contains("requires TLS or authentication, but KV_NODE_KEYS is not set");
        } finally {
            node.destroyForcibly();
        }
    }

    private String alone() {
        return "name: alone\ndataDir: " + directory.resolve("data") + "\nbindHost: " + HOST
                + "\nobjectCacheBytes: 16777216\n";
    }

    private void assertStopsWithoutAFailure(Callable<Boolean> isTime, Map<String, String> environment)
            throws Exception {
        Process node = start(alone(), environment);
        try {
            long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
            while (node.isAlive() && !isTime.call() && System.nanoTime() < deadlineNs) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
            node.destroy();
            assertThat(node.waitFor(WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(node.exitValue()).as(output()).isZero();
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    void aKeyThatIsUnknownStopsTheStart() throws Exception {
        Process node = start("name: alone\ndataDri: /tmp\n", Map.of());
        assertThat(node.waitFor(WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(node.exitValue()).isEqualTo(2);
        assertThat(output()).startsWith("kv-node: ").contains("dataDri");
    }

    private Process start(String configuration, Map<String, String> environment) throws IOException {
        Path file = Files.writeString(directory.resolve("kv-node.yaml"), configuration);
        return Shell.java(Main.class, "-Xmx128m")
                .arguments("--config", file.toString())
                .environment(environment)
                .start(directory.resolve("output"));
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }

    private static boolean isStarted() {
        try {
            URI health = URI.create("http://" + HOST + ":9600/health/started");
            return ((HttpURLConnection) health.toURL().openConnection()).getResponseCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }
}
