package dev.kvorum.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SmallKindsTest {

    @ParameterizedTest
    @MethodSource("dev.kvorum.crds.SmallKind#all")
    void committedYamlIsWhatTheTypesSay(SmallKind kind) {
        assertThat(kind.definition())
                .as("run dev.kvorum.crds.CrdYaml in crds/ and commit what it writes")
                .hasContent(CrdYaml.generated(kind));
    }

    @ParameterizedTest
    @MethodSource("dev.kvorum.crds.SmallKind#all")
    void referencePageIsWhatTheDefinitionSays(SmallKind kind) {
        assertThat(kind.page())
                .as("run dev.kvorum.crds.ReferencePages in crds/ and commit what it writes")
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(ReferencePages.generated(kind));
    }

    @ParameterizedTest
    @MethodSource("dev.kvorum.crds.SmallKind#all")
    void defaultsOfTheSchemaAreThoseOfTheTypes(SmallKind kind) {
        String spec = kind.leastSpec();
        JsonNode schema =
                CrdYaml.committed(kind.resource()).at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        String byTypes = Serialization.asJson(Serialization.unmarshal("{\"spec\":" + spec + "}", kind.type()));

        assertThat(Schema.withDefaults(schema, Serialization.unmarshal(spec, JsonNode.class)))
                .isEqualTo(Serialization.unmarshal(byTypes, JsonNode.class).get("spec"));
    }
}
