package dev.kvorum.operator.plan.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.crds.KVCluster;
import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.operator.fake.FakeStats;
import dev.kvorum.operator.fake.Ground;
import dev.kvorum.operator.fake.Ground.PodFault;
import dev.kvorum.operator.plan.step.ConditionType;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests for each field of the spec that a wrong value can be taken back. The table is {@code mistakes.txt}. */
@Tag("slow")
class MistakesTest {

    private static final JsonNode SCHEMA = Serialization.unmarshal(
                    Ground.text(KVCluster.CRD_RESOURCE.substring(1)), JsonNode.class)
            .at("/spec/versions/0/schema/openAPIV3Schema");
    private static final Map<String, JsonNode> FIELDS = fields("", SCHEMA.at("/properties/spec"));

    record Row(String outcome, String field, JsonNode value, String given) {}

    @Test
    void everyFieldHasARow() {
        assertThat(rows().stream().flatMap(row -> named(row.field, row.value)).distinct())
                .as("the fields in mistakes.txt")
                .containsExactlyInAnyOrderElementsOf(FIELDS.keySet());
    }

    /** The rows for one spec share a cluster, because its bootstrap costs more than most of them. */
    @ParameterizedTest
    @MethodSource("specs")
    void mistakeCanBeTakenBackOrIsRefusedOrIsDocumentedAsFinal(String given) {
        Ground ground = Ground.ofThree();
        ground.change("--- " + given);
        ground.api.volumes.limitTo("1Ti");
        ground.nodes.report(() -> FakeStats.serving(10));
        ground.runUntilIdle();
        rows().stream().filter(row -> row.given.equals(given)).forEach(row -> check(ground, row));
    }

    static Stream<String> specs() {
        return rows().stream().map(Row::given).distinct();
    }

    private static void check(Ground ground, Row row) {
        switch (row.outcome) {
            case "final" -> assertThat(String.valueOf(FIELDS.get(row.field))).contains("cannot be undone");
            case "refused" ->
                assertThat(SCHEMA.findParents("rule"))
                        .filteredOn(rule -> rule.path("rule").asText().contains("oldSelf"))
                        .anyMatch(rule -> rule.toString().matches(".*spec\\." + row.field.replace("[].", ".*") + ".*"));
            default -> takeBack(ground, row);
        }
    }

    private static void takeBack(Ground ground, Row row) {
        KVClusterSpec right = ground.cluster().getSpec();
        List<Object> before = running(ground);
        if (!row.outcome.equals("back")) {
            ground.failOtherPods(PodFault.valueOf(row.outcome.toUpperCase(Locale.ROOT)));
        }
        KVClusterSpec wrong = with(right, row);
        assertThat(wrong).isNotEqualTo(right);
        assertThat(SpecCheck.broken(wrong)).isEmpty();

        follow(ground, wrong);
        follow(ground, right);

        assertThat(ground.status().phase())
                .as("%s: %s", row, ground.condition(ConditionType.READY))
                .isEqualTo("Ready");
        assertThat(running(ground)).as("%s", row).isEqualTo(before);
        ground.allowPods();
    }

    private static void follow(Ground ground, KVClusterSpec spec) {
        ground.api.edit(KVCluster.class, "demo", cluster -> cluster.setSpec(spec));
        ground.runUntilIdle().sample(12);
        ground.runAfter(Duration.ofMinutes(1));
    }

    private static List<Object> running(Ground ground) {
        return List.of(
                ground.api.all(StatefulSet.class).map(StatefulSet::getSpec).toList(),
                ground.api.all(Service.class).map(Service::getSpec).toList());
    }

    private static KVClusterSpec with(KVClusterSpec spec, Row row) {
        ObjectNode whole = Serialization.unmarshal(Serialization.asJson(spec), ObjectNode.class);
        List<String> path = List.of(row.field.split("\\.", -1));
        ObjectNode parent = whole;
        for (String name : path.subList(0, path.size() - 1)) {
            JsonNode list = parent.path(name.replace("[]", ""));
            parent = list.isArray() ? (ObjectNode) list.get(list.size() - 1) : parent.withObjectProperty(name);
        }
        parent.set(path.getLast(), row.value);
        return Serialization.unmarshal(whole.toString(), KVClusterSpec.class);
    }

    private static List<Row> rows() {
        var rows = new ArrayList<Row>();
        String given = "";
        for (String line : Ground.text("mistakes.txt").lines().toList()) {
            String[] words = line.split(" +", 3);
            if (words[0].equals("given")) {
                given = line.substring("given ".length());
            } else if (!line.isBlank() && !line.startsWith("#")) {
                JsonNode value = Serialization.unmarshal("value: " + words[2], JsonNode.class);
                rows.add(new Row(words[0], words[1], value.path("value"), given));
            }
        }
        return rows;
    }

    /** The schemas of the fields that have none below them, by path. The affinity goes into the pod as a whole. */
    private static Map<String, JsonNode> fields(String path, JsonNode schema) {
        if (schema.path("items").has("properties")) {
            return fields(path + "[]", schema.path("items"));
        }
        if (!schema.has("properties") || path.equals(".pod.affinity")) {
            return Map.of(path.substring(1), schema);
        }
        var fields = new TreeMap<String, JsonNode>();
        schema.path("properties").forEachEntry((name, inner) -> fields.putAll(fields(path + "." + name, inner)));
        return Collections.unmodifiableMap(fields);
    }

    private static Stream<String> named(String path, JsonNode value) {
        if (FIELDS.containsKey(path) || value.isValueNode()) {
            return Stream.of(path);
        }
        return value.isArray()
                ? value.valueStream().flatMap(item -> named(path + "[]", item))
                : value.propertyStream().flatMap(field -> named(path + "." + field.getKey(), field.getValue()));
    }
}
