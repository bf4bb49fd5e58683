package dev.kvorum.benchmarks.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServersTest {

    @Test
    void aMissingProgramIsNamedWithTheRemedy() {
        assertThatIllegalStateException()
                .isThrownBy(() -> Programs.find("etcd", "install it", "no-such-directory"))
                .withMessage("etcd is not on the PATH: install it");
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
        List<JsonObject> nodes = Stream.of("a", "b", "c", "d", "e")
                .map(id -> new JsonObject().put("id", id))
                .toList();

        JsonObject document = KvorumCluster.document(nodes, "one");

        assertThat(document.getInteger("factor")).isEqualTo(3);
        assertThat(document.getJsonArray("nodes")).hasSize(5);
        assertThat(document.getJsonArray("voters")).containsExactly("a", "b", "c");
        JsonObject bucket = document.getJsonArray("buckets").getJsonObject(0);
        assertThat(bucket.getString("read")).isEqualTo("one");
        assertThat(bucket.getString("write")).isEqualTo("quorum");
    }
}
