package dev.kvorum.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the dependency rules on this checkout, and that each rule catches a class written to break it. */
class LayersTest {

    private static final List<ArchRule> RULES = Layers.ALL;
    private static final JavaClasses CHECKOUT = compiledClassesOf(Tree.root());

    @TempDir
    private Path directory;

    private PlantedClasses planted;

    @BeforeEach
    void plant() {
        planted = new PlantedClasses(directory);
    }

    @ParameterizedTest
    @FieldSource("RULES")
    void theCheckoutKeepsItsLayers(ArchRule rule) {
        rule.check(CHECKOUT);
    }

    @Test
    void allModulesAreLookedAt() {
        assertThat(CHECKOUT).anyMatch(type -> type.getPackageName().startsWith("dev.kvorum.core"));
        assertThat(CHECKOUT).anyMatch(type -> type.getPackageName().equals("dev.kvorum.tidy"));
    }

    /** A rule, a class, and a class that the rule forbids it to use. */
    static Stream<Arguments> forbiddenUses() {
        return Stream.of(
                arguments(Layers.CORE_KNOWS_ONLY_THE_JDK, "dev.kvorum.core.ring.Ring", "com.example.Library"),
                arguments(Layers.TESTKIT_IS_NOT_SHIPPED, "dev.kvorum.server.Main", "dev.kvorum.testkit.Shell"),
                arguments(
                        Layers.FEATURES_DO_NOT_KNOW_EACH_OTHER,
                        "dev.kvorum.core.replication.Coordinator",
                        "dev.kvorum.core.membership.Membership"),
                arguments(
                        Layers.VALUES_DO_NOT_KNOW_FEATURES,
                        "dev.kvorum.core.ring.Ring",
                        "dev.kvorum.core.membership.Membership"),
                arguments(
                        Layers.ONLY_NODE_KNOWS_NODE,
                        "dev.kvorum.core.membership.Membership",
                        "dev.kvorum.core.node.Node"),
                arguments(Layers.STEP_STANDS_ALONE, "dev.kvorum.core.step.Machine", "dev.kvorum.core.ring.Ring"),
                arguments(
                        Layers.REQUESTS_KNOW_NO_COMMANDS, "dev.kvorum.core.request.Step", "dev.kvorum.core.redis.Spec"),
                arguments(Layers.SIM_STANDS_ON_CORE_ALONE, "dev.kvorum.sim.World", "dev.kvorum.storage.Store"),
                arguments(Layers.CLIENT_STANDS_ON_VERTX_ALONE, "dev.kvorum.client.Bucket", "dev.kvorum.core.ring.Ring"),
                arguments(Layers.VERTX_STAYS_IN_ITS_SHELLS, "dev.kvorum.operator.act.Writer", "io.vertx.core.Vertx"),
                arguments(Layers.ROCKSDB_STAYS_IN_STORAGE, "dev.kvorum.server.Node", "org.rocksdb.RocksDB"),
                arguments(
                        Layers.STORE_KNOWS_NO_KUBERNETES,
                        "dev.kvorum.server.Node",
                        "io.fabric8.kubernetes.client.Client"),
                arguments(
                        Layers.KUBERNETES_SIDE_KNOWS_NO_STORE,
                        "dev.kvorum.operator.plan.step.Plan",
                        "dev.kvorum.core.ring.Ring"),
                arguments(Layers.STORAGE_STANDS_ON_CORE, "dev.kvorum.storage.Store", "dev.kvorum.server.Node"),
                arguments(Layers.LUA_STANDS_ON_CORE, "dev.kvorum.lua.Engine", "dev.kvorum.storage.Store"));
    }

    @ParameterizedTest(name = "{1} may not use {2}")
    @MethodSource("forbiddenUses")
    void aForbiddenUseIsFound(ArchRule rule, String user, String used) throws IOException {
        planted.with(used).with(user, used + " used;");

        breaks(rule);
    }

    @Test
    void coreMayNotOpenSockets() throws IOException {
        planted.with("dev.kvorum.core.membership.Membership", "java.net.DatagramSocket socket;");
        breaks(Layers.CORE_TOUCHES_NOTHING);
    }

    @Test
    void coreMayNotReadFiles() throws IOException {
        planted.with("dev.kvorum.core.ring.Ring", "boolean on() { return java.nio.file.Files.exists(null); }");
        breaks(Layers.CORE_TOUCHES_NOTHING);
    }

    @Test
    void nodeMayKnowAllFeatures() throws IOException {
        planted.with("dev.kvorum.core.membership.Membership")
                .with("dev.kvorum.core.node.Node", "dev.kvorum.core.membership.Membership members;");
        JavaClasses classes = planted.compile();
        RULES.forEach(rule -> rule.check(classes));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new io.vertx.core.Vertx().createNetClient()",
                "(java.util.function.Supplier<Object>) new io.vertx.core.Vertx()::createNetClient",
                "new io.netty.bootstrap.ServerBootstrap()",
                "new java.net.ServerSocket()",
                "java.net.http.HttpClient.newHttpClient()",
                "java.nio.channels.DatagramChannel.open()"
            })
    void inTheServerOnlyEndpointsMayOpenSockets(String opening) throws IOException {
        String method = "Object open() throws Exception { return " + opening + "; }";
        planted.with("io.vertx.core.Vertx", "public Object createNetClient() { return this; }")
                .with("io.netty.bootstrap.ServerBootstrap")
                .with("dev.kvorum.server.net.Endpoints", method);
        Layers.ONLY_ENDPOINTS_OPENS_SOCKETS.check(planted.compile());
        planted.with("dev.kvorum.server.peer.Link", method);
        breaks(Layers.ONLY_ENDPOINTS_OPENS_SOCKETS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"executeBlocking", "fromCompletionStage"})
    void inTheServerOnlyWorkersMayAwaitOtherThreads(String call) throws IOException {
        String method = "Object run() { return new io.vertx.core.Vertx()." + call + "(); }";
        planted.with("io.vertx.core.Vertx", "public Object " + call + "() { return this; }")
                .with("dev.kvorum.server.thread.Workers", method);
        Layers.ONLY_WORKERS_AWAITS_OTHER_THREADS.check(planted.compile());
        planted.with("dev.kvorum.server.scan.Scans", method);
        breaks(Layers.ONLY_WORKERS_AWAITS_OTHER_THREADS);
    }

    @Test
    void packagesMayNotKnowEachOtherInACircle() throws IOException {
        planted.with("dev.kvorum.server.http.Door", "dev.kvorum.server.peer.Link link;")
                .with("dev.kvorum.server.peer.Link", "dev.kvorum.server.http.Door door;");
        breaks(Layers.NO_PACKAGE_CYCLES);
    }

    @Test
    void thePartsOfAConnectionMayNotHoldIt() throws IOException {
        planted.with("dev.kvorum.server.connection.Whole", "Part part;")
                .with("dev.kvorum.server.connection.Part", "Whole whole;");
        breaks(Layers.NO_CYCLES_AMONG_PARTS);
    }

    @Test
    void thePartsOfTheLeaderMayNotHoldIt() throws IOException {
        planted.with("dev.kvorum.core.leader.Whole", "Part part;").with("dev.kvorum.core.leader.Part", "Whole whole;");
        breaks(Layers.NO_CYCLES_AMONG_PARTS);
    }

    private void breaks(ArchRule rule) throws IOException {
        JavaClasses classes = planted.compile();
        assertThatThrownBy(() -> rule.check(classes))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("because");
    }

    private static JavaClasses compiledClassesOf(Path root) {
        List<Path> directories = modulesOf(root)
                .map(module -> root.resolve(module).resolve("target/classes"))
                .toList();
        assertThat(directories).as("compiled modules; mvn verify compiles them").allMatch(Files::isDirectory);
        return new ClassFileImporter().importPaths(directories);
    }

    /** The modules of the root POM that have main code. */
    private static Stream<String> modulesOf(Path root) {
        String pom = Tree.read(root).file("pom.xml").orElseThrow().text();
        return Pattern.compile("<module>(.*?)</module>")
                .matcher(pom)
                .results()
                .map(module -> module.group(1))
                .filter(module -> Files.isDirectory(root.resolve(module).resolve("src/main/java")));
    }
}
