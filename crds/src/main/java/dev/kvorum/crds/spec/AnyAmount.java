package dev.kvorum.crds.spec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.io.IOException;

/**
 * Reads an amount whose type the CRD leaves open. Whatever is no integer becomes a string for {@link SpecRules} to
 * judge, because one KVCluster that cannot be read would keep the operator from listing the others.
 */
final class AnyAmount extends JsonDeserializer<IntOrString> {

    @Override
    public IntOrString deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonNode value = parser.readValueAsTree();
        return value.isInt()
                ? new IntOrString(value.intValue())
                : new IntOrString(value.isTextual() ? value.textValue() : value.toString());
    }
}
