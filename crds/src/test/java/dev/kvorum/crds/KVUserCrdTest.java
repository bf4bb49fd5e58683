package dev.kvorum.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.crds.user.KVUserSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class KVUserCrdTest {

    @Test
    void committedYamlIsWhatTheTypesSay() {
        assertThat(CrdYaml.USERS)
                .as("run dev.kvorum.crds.CrdYaml in crds/ and commit what it writes")
                .hasContent(CrdYaml.generatedForUsers());
    }

    @Test
    void referencePageIsWhatTheDefinitionSays() {
        assertThat(ReferencePages.USERS)
                .as("run dev.kvorum.crds.ReferencePages in crds/ and commit what it writes")
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(ReferencePages.generatedForUsers());
    }

    @Test
    void defaultsOfTheSchemaAreThoseOfTheTypes() {
        String spec = "{\"cluster\":{\"name\":\"demo\"},\"defaultBucket\":\"shop\"}";
        JsonNode schema =
                CrdYaml.committed(KVUser.CRD_RESOURCE).at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        String byTypes = Serialization.asJson(Serialization.unmarshal(spec, KVUserSpec.class));

        assertThat(Schema.withDefaults(schema, Serialization.unmarshal(spec, JsonNode.class)))
                .isEqualTo(Serialization.unmarshal(byTypes, JsonNode.class));
    }
}
