package dev.kvorum.benchmarks.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.kvorum.core.ring.Feature;
import dev.kvorum.testkit.Directories;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServersTest {

    @Test
    void theFeatureLevelOfABuildIsReadFromItsClasses(@TempDir Path empty) throws URISyntaxException {
        Path core = Path.of(Feature.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());

        assertThat(FeatureLevel.knownTo(core)).isEqualTo(Feature.KNOWN_LEVEL);
        assertThat(FeatureLevel.knownTo(empty)).isZero();
    }

    @Test
    void aCopyOfStoresSharesOnlyTheirTableFiles(@TempDir Path all) throws IOException {
        Path from = all.resolve("from");
        Files.createDirectories(from.resolve("store"));
        Files.writeString(from.resolve("store/7.sst"), "table");
        Files.writeString(from.resolve("store/8.log"), "log");
        Files.writeString(Files.createDirectory(all.resolve("to")).resolve("former"), "");

        Path to = Directories.copyStores(from, all.resolve("to"));
        Files.writeString(to.resolve("store/8.log"), "longer log");

        assertThat(Files.isSameFile(from.resolve("store/7.sst"), to.resolve("store/7.sst")))
                .isTrue();
        assertThat(from.resolve("store/8.log")).hasContent("log");
        assertThat(to.resolve("former")).doesNotExist();
    }

    @Test
    void aMissingProgramIsNamedWithTheRemedy() {
        assertThatIllegalStateException()
                .isThrownBy(() -> OwnProcesses.program("no-such-program", "install it"))
                .withMessage("no-such-program is not on the PATH: install it");
    }

    @Test
    void cassandraIsStartedOnlyOnJava17() {
        CassandraCluster.requireJava17("java", "openjdk version \"17.0.12\" 2024-07-16\nOpenJDK Runtime");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> CassandraCluster.requireJava17("java", "openjdk version \"25\" 2025-09-17"))
                .withMessageContainingAll("--cassandra-java", "\"25\"");
    }

    @Test
    void aLargerClusterStillHasThreeReplicasAndThreeVoters() {
        List<String> nodes = Stream.of("a", "b", "c", "d", "e")
                .map(id -> new JsonObject().put("id", id).encode())
                .toList();

        JsonObject document = KvorumCluster.document(nodes, List.of(KvorumAdmin.bucket("one")));

        assertThat(document.getInteger("factor")).isEqualTo(3);
        assertThat(document.getJsonArray("nodes")).hasSize(5);
        assertThat(document.getJsonArray("voters")).containsExactly("a", "b", "c");
        JsonObject bucket = document.getJsonArray("buckets").getJsonObject(0);
        assertThat(bucket.getString("read")).isEqualTo("one");
        assertThat(bucket.getString("write")).isEqualTo("quorum");
    }
}
