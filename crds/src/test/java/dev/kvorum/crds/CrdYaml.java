package dev.kvorum.crds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kvorum.crds.spec.Resources;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * Generates the CustomResourceDefinitions from the Java types; {@link #main} writes the committed YAML files.
 *
 * <p>It then adds what Fabric8's annotations cannot express, such as lists whose items are merged by a key, and limits
 * as integers.
 */
final class CrdYaml {

    static final Path COMMITTED = Path.of("src/main/resources" + KVCluster.CRD_RESOURCE);
    private static final Map<String, String> KEYED_LISTS =
            Map.of("/spec/zones", "name", "/spec/buckets", "name", "/status/conditions", "type");

    /** This field has the schema of a pod's affinity, whose inner fields Kubernetes describes. */
    static final String AFFINITY = "pod.affinity";

    private static final List<String> COLUMNS =
            List.of("Ready", "Nodes", "Zones", "Epoch", "Moving", "Version", "Secure", "Recovery-Point", "Age");

    private CrdYaml() {}

    static void main() throws IOException {
        Files.writeString(COMMITTED, generated());
        for (SmallKind kind : SmallKind.all()) {
            Files.writeString(kind.definition(), generated(kind));
        }
    }

    static String generated() {
        JsonNode crd = definition(KVCluster.class);
        JsonNode spec = crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties");
        spec.findValues("cpu").forEach(cpu -> takeFractions((ObjectNode) cpu));
        fitIntoList(spec.at("/zones/items/properties/resources"));
        takeNamesAndReferences((ObjectNode) spec.at("/pod/properties/imagePullSecrets"));
        takeUnixTimeToo((ObjectNode) spec.at("/restore/properties/at"));
        takeUnixTimeToo((ObjectNode) spec.at("/restore/properties/before"));

        var schema = (ObjectNode) crd.at("/spec/versions/0/schema/openAPIV3Schema");
        schema.put("description", "A sharded, replicated key-value store managed by the Kvorum operator.");
        KEYED_LISTS.forEach((path, key) -> keyList((ObjectNode) schema.at(path.replace("/", "/properties/")), key));
        return yaml(crd, COLUMNS);
    }

    static String generated(SmallKind kind) {
        JsonNode crd = definition(kind.type());
        var schema = (ObjectNode) crd.at("/spec/versions/0/schema/openAPIV3Schema");
        schema.put("description", kind.description());
        takeReferenceToo((ObjectNode) schema.at("/properties/spec/properties/cluster"));
        for (String field : List.of("at", "before")) {
            if (schema.at("/properties/spec/properties/" + field) instanceof ObjectNode time) {
                takeUnixTimeToo(time);
            }
        }
        keyList((ObjectNode) schema.at("/properties/status/properties/conditions"), "type");
        return yaml(crd, kind.columns());
    }

    private static JsonNode definition(Class<? extends HasMetadata> kind) {
        var bytes = new ByteArrayOutputStream();
        new CRDGenerator()
                .customResourceClasses(kind)
                .withOutput(new InMemory(bytes))
                .generate();
        JsonNode crd = Serialization.unmarshal(bytes.toString(StandardCharsets.UTF_8), JsonNode.class);
        useWholeNumbers(crd);
        sayRulesOnce(crd);
        spellOutNumbers(crd);
        startUnobserved((ObjectNode) crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/status"));
        return crd;
    }

    /** Flux takes a resource without {@code observedGeneration} for healthy. A default needs all required fields. */
    private static void startUnobserved(ObjectNode status) {
        ObjectNode initial = status.putObject("default").put("observedGeneration", -1);
        if (status.path("required").valueStream().anyMatch(name -> name.asText().equals("phase"))) {
            initial.put("phase", "Waiting");
        }
    }

    private static String yaml(JsonNode crd, List<String> columns) {
        orderColumns((ObjectNode) crd.at("/spec/versions/0"), columns);
        return "# Made from the Java types of crds; change those, then run dev.kvorum.crds.CrdYaml.\n"
                + Serialization.asYaml(crd).substring("---\n".length());
    }

    static JsonNode committed() {
        return committed(KVCluster.CRD_RESOURCE);
    }

    static JsonNode committed(String resource) {
        try (InputStream yaml = KVCluster.class.getResourceAsStream(resource)) {
            return Serialization.unmarshal(yaml, JsonNode.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Removes duplicate rules. An annotation on a record component lands on both field and accessor, so the generator
     * emits it twice.
     */
    private static void sayRulesOnce(JsonNode node) {
        if (node.get("x-kubernetes-validations") instanceof ArrayNode rules) {
            var once = new LinkedHashSet<JsonNode>();
            rules.forEach(once::add);
            rules.removeAll().addAll(once);
        }
        node.forEach(CrdYaml::sayRulesOnce);
    }

    private static void spellOutNumbers(JsonNode node) {
        if (node.get("x-kubernetes-validations") instanceof ArrayNode rules) {
            for (JsonNode rule : rules) {
                if (rule.get("messageExpression") instanceof TextNode expression) {
                    ((ObjectNode) rule).put("messageExpression", Digits.spellOut(expression.asText()));
                }
            }
        }
        node.forEach(CrdYaml::spellOutNumbers);
    }

    /**
     * Lets {@code cpu} be any number or a string, as in a pod. A CRD schema can say that only by naming no type, which
     * hides the field from CEL rules. So only the operator compares a request with its limit.
     */
    private static void takeFractions(ObjectNode cpu) {
        cpu.retain("description")
                .put("x-kubernetes-preserve-unknown-fields", true)
                .put("pattern", Resources.Amounts.CPU)
                .put("minimum", 0)
                .put("exclusiveMinimum", true);
    }

    /**
     * Adapts {@code resources} to an item of a list. Items have no defaults, and the API server would refuse rules on
     * the amounts of all pools as too costly. So a pattern checks memory, and the operator does the rest.
     */
    private static void fitIntoList(JsonNode resources) {
        resources
                .findValues("memory")
                .forEach(memory -> ((ObjectNode) memory)
                        .put("pattern", "^[0-9]{1,15}([.][0-9]{1,6})?([KMGT]i|[kMGT])?$")
                        .put("minimum", 1));
        dropDefaultsAndRules(resources);
    }

    private static void dropDefaultsAndRules(JsonNode schema) {
        ((ObjectNode) schema).remove(List.of("default", "x-kubernetes-validations"));
        schema.path("properties").forEach(CrdYaml::dropDefaultsAndRules);
    }

    /**
     * Lets {@code imagePullSecrets} hold items of any type. A CRD schema cannot say "a string or an object", so the
     * operator validates the items itself.
     */
    private static void takeNamesAndReferences(ObjectNode list) {
        list.putObject("items").put("x-kubernetes-preserve-unknown-fields", true);
    }

    /**
     * Lets a name also be {@code {name: …}}. Without a type, each limit applies to the values that it fits. A namespace
     * is refused, because ignoring it would restore into another cluster than the one meant.
     */
    private static void takeReferenceToo(ObjectNode name) {
        if (name.path("type").asText().equals("string")) {
            name.remove("type");
            name.put("x-kubernetes-preserve-unknown-fields", true)
                    .put("maxProperties", 1)
                    .putArray("required")
                    .add("name");
        }
    }

    /** YAML makes a number of an unquoted Unix time. The Java field stays text, since IntOrString has only 32 bits. */
    private static void takeUnixTimeToo(ObjectNode time) {
        time.remove("type");
        ArrayNode types = time.put("x-kubernetes-int-or-string", true).putArray("anyOf");
        types.addObject().put("type", "integer");
        types.addObject().put("type", "string");
    }

    private static void orderColumns(ObjectNode version, List<String> order) {
        var columns = new ArrayList<JsonNode>();
        version.withArray("additionalPrinterColumns").forEach(columns::add);
        columns.sort(Comparator.comparingInt(
                column -> order.indexOf(column.path("name").asText())));
        version.putArray("additionalPrinterColumns").addAll(columns);
    }

    private static void keyList(ObjectNode list, String key) {
        list.put("x-kubernetes-list-type", "map");
        list.putArray("x-kubernetes-list-map-keys").add(key);
    }

    private static void useWholeNumbers(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().stream()
                    .filter(property -> property.getValue().isDouble())
                    .toList()
                    .forEach(property -> object.set(
                            property.getKey(),
                            LongNode.valueOf(property.getValue().longValue())));
            object.forEach(CrdYaml::useWholeNumbers);
        } else if (node instanceof ArrayNode array) {
            array.forEach(CrdYaml::useWholeNumbers);
        }
    }

    private record InMemory(ByteArrayOutputStream bytes) implements CRDGenerator.CRDOutput<ByteArrayOutputStream> {

        @Override
        public ByteArrayOutputStream outputFor(String crdName) {
            return bytes;
        }

        @Override
        public void close() {
            // The generator writes the CRD to a ByteArrayOutputStream, which need not be closed.
        }
    }
}
