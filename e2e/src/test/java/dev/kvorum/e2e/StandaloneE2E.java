package dev.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.client.ClientOptions;
import dev.kvorum.client.KvorumClient;
import dev.kvorum.client.Value;
import dev.kvorum.e2e.ground.Ability;
import dev.kvorum.e2e.ground.Needs;
import dev.kvorum.e2e.ground.Release;
import dev.kvorum.testkit.Http;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import redis.clients.jedis.Jedis;

/** The Testcontainers example of docs/developing.md. */
@Needs(Ability.DOCKER)
class StandaloneE2E {

    @BeforeAll
    static void loadTheImage() throws IOException {
        Path archive = Release.at(Path.of(System.getProperty("kvorum.home"))).images().stream()
                .filter(image -> image.getFileName().toString().contains("kv-node"))
                .findFirst()
                .orElseThrow();
        try (var image = Files.newInputStream(archive)) {
            DockerClientFactory.instance().client().loadImageCmd(image).exec();
        }
    }

    @Test
    void oneContainerServesAnApplicationOnMappedPorts() {
        try (GenericContainer<?> kvorum = new GenericContainer<>("kvorum/kv-node:0.5.0")) {
            kvorum.withEnv("KVORUM_STANDALONE", "true")
                    .withEnv("KVORUM_BUCKETS", "shop,orders")
                    .withExposedPorts(6379, 8080, 9600)
                    .waitingFor(Wait.forHttp("/health/ready").forPort(9600))
                    .start();
            try (var redis = new Jedis(kvorum.getHost(), kvorum.getMappedPort(6379))) {
                redis.rpush("jobs", "a", "b");
                assertThat(redis.lpop("jobs")).isEqualTo("a");
            }
            useTheJavaClient(kvorum);
            String admin = "http://" + kvorum.getHost() + ":" + kvorum.getMappedPort(9600) + "/admin/v1/node";
            assertThat(Http.once("GET", admin, "").body())
                    .as("a published port is not the container's loopback")
                    .contains("forbidden", "KVORUM_ADMIN_TOKEN_FILE");
            assertThat(kvorum.getLogs())
                    .as("G1, too, can read the class archive")
                    .doesNotContain("[cds");
        }
    }

    private static void useTheJavaClient(GenericContainer<?> kvorum) {
        Vertx vertx = Vertx.vertx();
        String uri = "kvorum://" + kvorum.getHost() + ":" + kvorum.getMappedPort(6379);
        var options = ClientOptions.defaults().withHttpPort(kvorum.getMappedPort(8080));
        try (var client = KvorumClient.connect(vertx, uri, options)) {
            var orders = client.bucket("orders");
            orders.put("o-17", Value.json("42")).await();
            assertThat(orders.get("o-17").await().orElseThrow().value().asText())
                    .isEqualTo("42");
        } finally {
            vertx.close().await();
        }
    }
}
