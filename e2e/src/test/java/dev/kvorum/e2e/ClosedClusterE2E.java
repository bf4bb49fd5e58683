package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Ground;
import dev.kvorum.e2e.ground.Grounds;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Node;
import dev.kvorum.testkit.Minio;
import dev.kvorum.testkit.RedisTalk;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Applies the example for production once, and tests who can use that cluster and what its traffic shows. */
@Needs(Ability.POD_NETWORK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClosedClusterE2E {

    private static final List<String> REDIS_WAYS = List.of(
            "uri::",
            "plain:6380:shop",
            "plain:6380:",
            "cluster:6380:shop",
            "cluster:6380:",
            "cluster:6379:shop",
            "cluster:6379:");
    private static final List<String> HTTP_WAYS = List.of("http1.1::shop", "http1.1::", "http2::shop", "http2::");
    private static final List<String> KVORUM_WAYS =
            List.of("cluster:6380:shop", "cluster:6379:shop", "cluster:6379:", "bind::");
    private static final String KEYS = "localhost:8080/v1/buckets/shop/keys/";
    private static final String CARD = "card 4000-1234-5678-9010 ";
    private static final int CARDS = 50;

    private Ground ground;
    private SecuredCluster cluster;

    @BeforeAll
    void found() throws IOException {
        ground = Grounds.shared();
        cluster = new SecuredCluster(ground, "closed");
        cluster.found();
        cluster.awaitClosed();
    }

    @AfterAll
    void nothingStays() {
        cluster.delete();
    }

    @Test
    void anOpenClusterSaysSo() {
        SecuredCluster.await()
                .untilAsserted(() ->
                        assertThat(cluster.condition("kvc/demo", "Secure")).startsWith("False AnonymousAllowed"));
    }

    @TestFactory
    @Needs({Ability.CLIENT_POD, Ability.HOST_FILES})
    Stream<DynamicTest> ordinaryClientsNeedOnlyTheSecret() throws IOException {
        var applications = new Applications(ground);
        applications.start();
        var ways = Map.of("curl", HTTP_WAYS, "kv-client", KVORUM_WAYS);
        return Stream.of("redis-cli", "curl", "jedis", "lettuce", "redis-py", "go-redis", "kv-client")
                .map(program -> DynamicTest.dynamicTest(
                        program, () -> worksAndVerifies(applications, program, ways.getOrDefault(program, REDIS_WAYS))))
                .onClose(applications::stop);
    }

    private void worksAndVerifies(Applications applications, String program, List<String> ways) throws IOException {
        Shell.Result trusting =
                applications.run(program, "/binding/ca.crt", ways).mustSucceed();
        assertThat(trusting.out().lines()).as(trusting.err()).isEqualTo(Applications.values(ways));
        try (RedisTalk user = logIn(ground.addresses(cluster.name()).getFirst())) {
            for (String value : Applications.values(ways)) {
                assertThat(user.call("GET", program + ":" + value)).isEqualTo(value);
            }
        }

        Shell.Result doubting = applications.run(program, "/other-ca/ca.crt", ways.subList(0, 1));
        assertThat(doubting.out()).as(program + " with another CA").isBlank();
        assertThat(doubting.err()).containsIgnoringCase("certificat");
        System.out.println(program + " worked in " + ways.size() + " ways, and not with another CA");
    }

    @Test
    @Needs({Ability.CONTAINERS, Ability.HOST_FILES})
    void clusterClientsOutsideWorkThroughOneTcpProxy(@TempDir Path directory) throws Exception {
        Path programs = new Applications(ground).build();
        try (var outside = new FromOutside(cluster)) {
            Binding binding = outside.open();
            Path ca = Files.writeString(directory.resolve("ca.crt"), binding.ca());
            outside.loseNothing(
                    List.of(
                            OutsideClient.jedis(binding, ca), OutsideClient.lettuce(binding, ca),
                            OutsideClient.redisPy(binding, ca, programs), OutsideClient.kvorum(binding)),
                    this::restartEachNodeIfThereIsTime);

            String url = "https://" + binding.host() + ":8080/v1/buckets/shop/keys/outside:jedis:0";
            assertThat(cluster.curl(binding.host(), binding.ca(), url)).contains("unauthenticated");
            assertThat(cluster.curl(binding.host(), binding.ca(), "--oauth2-bearer", binding.password(), url))
                    .isEqualTo("of-outside:jedis:0");
            try (RedisTalk byInnerName = logIn(binding.host())) {
                assertThat(byInnerName.call("CLUSTER", "NODES"))
                        .asString()
                        .contains(cluster.binding().host() + ":6380");
            }
        }
    }

    private void restartEachNodeIfThereIsTime() {
        if (Grounds.IS_FULL_RUN) {
            for (Node node : ground.nodes(cluster.name())) {
                ground.run("delete", "pod", node.name());
                ground.awaitAnother(cluster.name(), node, Duration.ofMinutes(3));
                cluster.awaitClosed();
            }
        }
    }

    @Test
    void aClientWithoutCredentialsReadsAndChangesNothing() throws IOException {
        Binding binding = cluster.binding();
        for (String address : ground.addresses(cluster.name())) {
            try (RedisTalk user = logIn(address)) {
                user.call("SET", "guarded", "kept");

                isRefused(new RedisTalk(address, SecuredCluster.TIMEOUT), "ERR tls_required");
                isRefused(binding.overTls(address, SecuredCluster.TIMEOUT), "NOAUTH");
                for (String method : List.of("GET", "PUT", "DELETE")) {
                    isRefused(address, binding, method, KEYS + "guarded");
                }
                isRefused(address, binding, "GET", "localhost:8080/v1/buckets/shop/keys");

                assertThat(user.call("GET", "guarded")).isEqualTo("kept");
            }
        }
    }

    private static void isRefused(RedisTalk client, String reply) throws IOException {
        try (client) {
            for (String command : List.of("GET guarded", "SET guarded changed", "DEL guarded", "SCAN 0")) {
                assertThatThrownBy(() -> client.call(command.split(" ", -1))).hasMessageStartingWith(reply);
            }
        }
    }

    private void isRefused(String address, Binding binding, String method, String target) throws IOException {
        assertThat(cluster.curl(address, binding.ca(), "-X", method, "-w", "%{http_code}", "http://" + target))
                .contains("tls_required")
                .endsWith("403");
        assertThat(cluster.curl(address, binding.ca(), "-X", method, "-w", "%{http_code}", "https://" + target))
                .contains("unauthenticated")
                .endsWith("401");
    }

    /** The password is rotated during the capture, so that it also travels from the operator to a node. */
    @Test
    @Needs(Ability.CAPTURE)
    void aCaptureHoldsNoValueAndNoPassword(@TempDir Path directory) throws Exception {
        List<String> addresses = ground.addresses(cluster.name());
        try (var capture = new Capture(directory, addresses)) {
            capture.awaitStart();
            Binding binding = cluster.rotatePassword();
            for (String address : addresses) {
                writeAndReadCards(address, binding);
            }
            findsWhatIsSentInPlain(capture, addresses.getFirst());
            capture.stop();

            assertThat(capture.contains(CARD)).as("a value in the capture").isFalse();
            assertThat(capture.contains(binding.password())).as("the password").isFalse();
            assertThat(capture.count("tcp port 7600 and greater 1000"))
                    .as("replicated values")
                    .isGreaterThan(CARDS);
            for (String filter : List.of("tcp port 6379", "tcp port 8080", "tcp port 9600", "udp")) {
                assertThat(capture.count(filter)).as(filter).isPositive();
            }
            System.out.println("no value and no password in " + capture.count("ip") + " packets");
        }
    }

    private void writeAndReadCards(String address, Binding binding) throws IOException {
        String value = CARD.repeat(40);
        try (RedisTalk user = logIn(address)) {
            for (int i = 0; i < CARDS; i++) {
                user.call("SET", "card-" + i, value);
                assertThat(user.call("GET", "card-" + i)).isEqualTo(value);
            }
        }
        String login = "Authorization: Bearer " + binding.password();
        String url = "https://" + KEYS + address;
        cluster.curl(address, binding.ca(), "-H", login, "-X", "PUT", "--data", value, url);
        assertThat(cluster.curl(address, binding.ca(), "-H", login, url)).isEqualTo(value);
    }

    /** Shows that the search can succeed, and that tcpdump has written all earlier packets. */
    private static void findsWhatIsSentInPlain(Capture capture, String address) throws IOException {
        try (var plain = new RedisTalk(address, SecuredCluster.TIMEOUT)) {
            assertThatThrownBy(() -> plain.call("SET", "control", "sent in plain"))
                    .hasMessageContaining("tls_required");
        }
        SecuredCluster.await().until(() -> capture.contains("sent in plain"));
    }

    /** Comes last, because it adds buckets and backups to the cluster. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aFlushIsUndoneWithTheSameSecret(@TempDir Path directory) throws IOException {
        assumeTrue(Minio.isInstalled(), "minio is not installed");
        try (var s3 = new S3Server(directory, ground.addresses(cluster.name()).getFirst());
                var scene = new UndoneFlush(cluster, s3)) {
            scene.run();
        }
    }

    private RedisTalk logIn(String address) throws IOException {
        return cluster.binding().logIn(address, SecuredCluster.TIMEOUT);
    }
}
