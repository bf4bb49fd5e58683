package dev.kvorum.crds.names;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/**
 * Reads the name of a Kubernetes object from either a plain string or a reference {@code {name: …}}. So users can copy
 * {@code imagePullSecrets} from a pod's spec, and {@code cluster} from a KVUser.
 */
public final class NameOrReference extends JsonDeserializer<String> {

    @Override
    public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonNode value = parser.readValueAsTree();
        return value.isObject() ? value.path("name").asText() : value.asText();
    }
}
