package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the node's image in a pod with minimal privileges, under a user id that the image does not know. */
@Needs(Ability.CONTAINERS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestrictedPodE2E {

    /**
     * The longest that a node may take to start in its container. Two seconds are expected on an idle computer; the
     * rest allows for a busy one.
     */
    private static final Duration START_LIMIT = Duration.ofSeconds(8);

    private static final String NAMESPACE = "restricted-node";
    private static final String DOOR = "/api/v1/namespaces/" + NAMESPACE + "/pods/alone:9600/proxy";

    private final Ground ground = Grounds.shared();
    private final String manifest =
            ground.home().resolve("e2e/src/test/resources/restricted-node.yaml").toString();

    @BeforeAll
    void thePodIsThere() {
        ground.run("apply", "-f", manifest);
        ground.run("-n", NAMESPACE, "wait", "pod/alone", "--for=condition=Ready", "--timeout=60s");
    }

    @AfterAll
    void nothingStays() {
        ground.run("delete", "-f", manifest, "--ignore-not-found");
    }

    @Test
    void theNodeStartsFastAndTakesItsWholeClassArchive() {
        assertThat(ask("/health/started")).contains("\"status\":\"ok\"");

        String log = ground.run("-n", NAMESPACE, "logs", "alone");
        assertThat(log).doesNotContain("[cds").doesNotContain("ERROR");
        Duration took = Duration.between(processStart(), upAt(log));
        System.out.println("a node in a container was up after " + took.toMillis() + " ms");
        assertThat(took).isBetween(Duration.ZERO, START_LIMIT);
    }

    @Test
    void itsHeapIsAQuarterOfItsLimit() {
        String flags = ground.run("-n", NAMESPACE, "exec", "alone", "--", "jcmd", "1", "VM.flags");
        long quarterOf640Mi = 160L << 20;
        assertThat(flags).contains("-XX:MaxHeapSize=" + quarterOf640Mi);
    }

    /**
     * The image's class data sharing (CDS) archive is built from a committed list of classes, which can go stale. That
     * only slows a node's start, so no other test would notice. The nodes of the shared cluster would not do here:
     * what they have loaded depends on the tests that ran before.
     */
    @Test
    void theClassListNamesNearlyAllOfOurClassesThatANodeLoads() throws IOException {
        List<String> loaded = ground.run("-n", NAMESPACE, "exec", "alone", "--", "jcmd", "1", "VM.classes")
                .lines()
                .map(line -> line.strip().replaceAll(".* ", ""))
                .filter(name -> name.matches("dev[.]kvorum[.][^/]*"))
                .map(name -> name.replace('.', '/'))
                .toList();
        Set<String> listed = new HashSet<>(Files.readAllLines(
                ground.home().resolve("tools/images/src/main/resources/dev/kvorum/images/kv-node.classes")));

        assertThat(loaded).hasSizeGreaterThan(200);
        assertThat(loaded.stream().filter(listed::contains).count())
                .as("./kvorum up, then ./kvorum images --learn, renews the list")
                .isGreaterThan(loaded.size() * 9L / 10);
    }

    private Instant processStart() {
        Matcher metric =
                Pattern.compile("(?m)^process_start_time_seconds ([0-9.E]+)").matcher(ask("/metrics"));
        assertThat(metric.find()).isTrue();
        return Instant.ofEpochMilli((long) (Double.parseDouble(metric.group(1)) * 1000));
    }

    private static Instant upAt(String log) {
        String line =
                log.lines().filter(said -> said.endsWith("is up")).findFirst().orElseThrow();
        return Instant.parse(line.split(" ", 2)[0]);
    }

    private String ask(String path) {
        return ground.run("get", "--raw", DOOR + path);
    }
}
