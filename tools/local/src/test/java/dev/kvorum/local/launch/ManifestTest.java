package dev.kvorum.local.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kvorum.cli.output.FailedException;
import dev.kvorum.local.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestTest {

    private static final String HELD = """
            {"buckets":[{"name":"default","mode":"quorum"},
            {"name":"redis","mode":"leader","oneSlot":true,"database":0,"scripts":true,"maxPairBytes":67117056,
            "redis":true}]}""";

    @Test
    void theExampleIsInForceOnlyWithAllItsBucketsAndSettings() throws Exception {
        Manifest manifest = Manifest.read(Path.of("../../examples/redis.yaml"));
        assertThat(manifest.isInForce(Json.parseObject(HELD))).isTrue();
        for (String lacking : List.of("name", "database", "scripts", "maxPairBytes")) {
            assertThat(manifest.isInForce(Json.parseObject(HELD.replace(lacking, "other"))))
                    .as(lacking)
                    .isFalse();
        }
        for (String lacking : List.of("oneSlot\":", "redis\":")) {
            assertThatThrownBy(() -> manifest.isInForce(Json.parseObject(HELD.replace(lacking, "other\":"))))
                    .hasMessageStartingWith("bucket redis exists with another");
        }
    }

    @Test
    void shardedRedisAwaitsItsBucketAndRefusesASingleShard(@TempDir Path directory) throws Exception {
        Manifest manifest = Manifest.read(
                Files.writeString(directory.resolve("some.yaml"), "kind: KVCluster\nspec: {shardedRedis: true}"));
        assertThat(manifest.isInForce(Json.parseObject("{\"buckets\":[]}"))).isFalse();
        assertThat(manifest.isInForce(Json.parseObject(HELD.replace("oneSlot", "crossSlot"))))
                .isTrue();
        assertThatThrownBy(() -> manifest.isInForce(Json.parseObject(HELD)))
                .hasMessageStartingWith("bucket redis exists with another");
    }

    @Test
    void crossSlotMustMatchAndItsOrderIsAwaited(@TempDir Path directory) throws Exception {
        Manifest manifest = Manifest.read(Files.writeString(
                directory.resolve("some.yaml"),
                "kind: KVCluster\nspec: {buckets: [{name: a, mode: leader, crossSlot: true}]}"));
        Predicate<String> isInForce = fields -> manifest.isInForce(
                Json.parseObject("{\"buckets\":[{\"name\":\"a\",\"mode\":\"leader\"" + fields + "}]}"));
        assertThat(isInForce).accepts(",\"crossSlot\":true").rejects(",\"crossSlot\":true,\"pipelineOrder\":\"key\"");
        assertThatThrownBy(() -> isInForce.test("")).hasMessageStartingWith("bucket a exists with another");
    }

    @Test
    void aFileWithoutAClusterIsRefusedByName(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("some.yaml");
        assertThatThrownBy(() -> Manifest.read(file)).hasMessage("there is no file " + file);
        for (String text : List.of("", "kind: KVUser", "a: [", "text")) {
            Files.writeString(file, text);
            assertThatThrownBy(() -> Manifest.read(file))
                    .isInstanceOf(FailedException.class)
                    .hasMessageContaining("some.yaml");
        }
    }
}
