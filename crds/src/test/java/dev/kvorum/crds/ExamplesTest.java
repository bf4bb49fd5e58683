package dev.kvorum.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.spec.SpecRules;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the example manifests are valid. */
class ExamplesTest {

    private static final Path EXAMPLES = Path.of("../examples");

    static List<Path> examples() throws IOException {
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void exampleHasOnlyFieldsOfTheDefinitionAndBreaksNoRule(Path example) throws IOException {
        assertValid(Files.readString(example));
    }

    @Test
    void theManifestOfTheReadmeRequestsCpuAndLeavesSecurityAndBucketsToTheirDefaults() throws IOException {
        String manifest = Files.readString(Path.of("../README.md"))
                .split("```yaml\n", 2)[1]
                .split("```", 2)[0];
        assertValid(manifest);
        KVClusterSpec spec = Serialization.unmarshal(manifest, KVCluster.class).getSpec();

        assertThat(spec.security()).isNull();
        assertThat(spec.allBuckets()).isEmpty();
        assertThat(manifest).contains("requests: {cpu:");
    }

    @ParameterizedTest
    @MethodSource("examples")
    void deletingTheManifestOfAClusterDeletesNoVolume(Path example) throws IOException {
        String manifest = Files.readString(example);

        assertThat(manifest.contains("kind: KVCluster") && manifest.contains("kind: PersistentVolumeClaim"))
                .isFalse();
    }

    private static void assertValid(String manifest) {
        for (String document : manifest.split("(?m)^---\n", -1)) {
            JsonNode object = Serialization.unmarshal(document, JsonNode.class);
            JsonNode spec = object.get("spec");
            Optional<SmallKind> small = SmallKind.all().stream()
                    .filter(kind -> kind.type()
                            .getSimpleName()
                            .equals(object.path("kind").asText()))
                    .findAny();
            if (small.isPresent()) {
                assertThat(unknownFields(spec, small.get().resource())).isEmpty();
            } else if (object.path("kind").asText().equals("HorizontalPodAutoscaler")) {
                assertThat(spec.at("/scaleTargetRef/apiVersion").asText()).isEqualTo(new KVCluster().getApiVersion());
            } else if (!object.path("kind").asText().equals("PersistentVolumeClaim")) {
                assertThat(unknownFields(spec, KVCluster.CRD_RESOURCE)).isEmpty();
                assertThat(SpecRules.broken(Serialization.unmarshal(spec.toString(), KVClusterSpec.class)))
                        .isEmpty();
            }
        }
    }

    private static List<String> unknownFields(JsonNode spec, String definition) {
        JsonNode schema = CrdYaml.committed(definition).at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        List<String> unknown = new ArrayList<>();
        collectUnknown("spec", spec, schema, unknown);
        return unknown;
    }

    private static void collectUnknown(String path, JsonNode value, JsonNode schema, List<String> unknown) {
        value.properties().forEach(field -> {
            String name = path + "." + field.getKey();
            JsonNode known = schema.path("properties").path(field.getKey());
            if (!known.isMissingNode()) {
                collectUnknown(name, field.getValue(), known, unknown);
            } else if (!schema.has("additionalProperties") && !schema.has("x-kubernetes-preserve-unknown-fields")) {
                unknown.add(name);
            }
        });
        if (value.isArray()) {
            value.forEach(item -> collectUnknown(path + "[]", item, schema.path("items"), unknown));
        }
    }
}
