package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Release;
import dev.kvorum.testkit.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Checks that programs which use the Java client or the command of the last release work with this checkout. */
@Needs({Ability.LAUNCHER, Ability.POD_NETWORK})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(Grounds.AFTER_DEMO)
class LastReleaseE2E {

    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

    private Ground ground;
    private Release last;
    private ScaledCluster cluster;

    @BeforeAll
    void createCluster() throws IOException {
        ground = Grounds.empty();
        last = Release.last(ground.home());
        cluster = ScaledCluster.small(ground, Files.readString(last.home().resolve("examples/leader.yaml")), 16);
    }

    @AfterAll
    void deleteCluster() {
        cluster.close();
    }

    @Test
    void theClientKeepsItsApi(@TempDir Path directory) {
        compareWithTheRelease(".", directory.resolve("whole.jar")).mustSucceed();

        Shell.Result broken = compareWithTheRelease("dev/kvorum/client/error", directory.resolve("part.jar"));
        assertThat(broken.code()).isNotZero();
        assertThat(broken.both()).contains("dev.kvorum.client.Bucket:CLASS_REMOVED");
    }

    /** Runs japicmp on this part of today's client. The excluded packages are not for use by applications. */
    private Shell.Result compareWithTheRelease(String part, Path jar) {
        Path classes = ground.home().resolve("kv-client/target/classes");
        Shell.run(JDK.resolve("jar").toString(), "cf", jar.toString(), "-C", classes.toString(), part)
                .mustSucceed();
        return java(
                List.of("-cp", CLASS_PATH, "japicmp.JApiCmp"),
                "--old",
                last.client().toString(),
                "--new",
                jar.toString(),
                "--exclude",
                "dev.kvorum.client.route;dev.kvorum.client.wire",
                "--only-incompatible",
                "--error-on-binary-incompatibility",
                "--error-on-source-incompatibility");
    }

    @Test
    void itsClientWorksWithTodaysNodes() {
        String classPath = last.client() + File.pathSeparator + CLASS_PATH;
        Shell.Result run = java(
                List.of("-cp", classPath, ClientTour.class.getName()),
                cluster.readyDoors().toArray(String[]::new));

        assertThat(run.outOrFail()).contains("client " + last.version());
    }

    @Test
    void itsCommandReadsWritesExportsAndImports(@TempDir Path directory) {
        String file = directory.resolve("keys.jsonl").toString();
        command("put", "greeting", "hello there", "--ttl", "1h");
        assertThat(command("scan", "--prefix", "greet")).isEqualTo("greeting\n");
        command("export", "--bucket", "default", "--to", file);
        command("del", "greeting");
        assertThat(command("scan", "--prefix", "greet")).isEmpty();
        command("import", "--from", file, "--bucket", "default");
        assertThat(command("get", "greeting")).isEqualTo("hello there\n");
    }

    @Test
    void itsCommandShowsTheCluster() {
        for (String view : List.of("status", "ring", "members")) {
            assertThat(command(view))
                    .contains(cluster.nodes().stream().map(node -> node.name()).toList());
        }
    }

    private String command(String... arguments) {
        String jar = last.home().resolve("cli/target/kvorum.jar").toString();
        return java(List.of("-Dkvorum.home=" + ground.home(), "-jar", jar, "--kvcluster", cluster.name()), arguments)
                .outOrFail();
    }

    private Shell.Result java(List<String> program, String... arguments) {
        return Shell.of(Shell.JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .arguments(program.toArray(String[]::new))
                .arguments(arguments)
                .environment(Map.of("KUBECONFIG", ground.home() + "/.kvorum/kubeconfig"))
                .runWithin(Duration.ofMinutes(2));
    }
}
