package dev.kvorum.crds;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Generates the reference pages of the custom resources from their CRDs; {@link #main} writes them into {@code
 * docs/reference}.
 */
final class ReferencePages {

    static final Path COMMITTED = Path.of("../docs/reference/kvcluster.md");

    /** Fields whose parts are described elsewhere: under another field, or by Kubernetes. */
    private static final Set<String> NOT_EXPANDED = Set.of(CrdYaml.AFFINITY, "restore.store", "zones[].resources");

    private static final String ANNOTATIONS = """

            ## Annotations for keys

            Each acts once whenever you give it a new value, such as the date. Removing it does nothing.

            | annotation | effect |
            |---|---|
            | `kvorum.dev/replace-peer-key` | Rotates the key that secures traffic between nodes, once all respond. |
            | `kvorum.dev/renew-certificate` | Renews the server certificate, if the operator issued it. |
            | `kvorum.dev/replace-ca` | Publishes a new CA beside the old one, and switches to it after 30 days. |
            | `kvorum.dev/switch-ca` | Serves the certificate of a newly published CA now. |

            ## Annotations for volumes

            Each applies while it has any value but `false`.

            | annotation | effect |
            |---|---|
            | `kvorum.dev/keep-volume-sizes` | Existing pools keep their sizes, whatever `size` and `autoGrow` say. |
            | `kvorum.dev/utilization-of-whole-volume` | `storageUtilization` is a share of the whole file system. |

            ## Other annotations

            | annotation | effect |
            |---|---|
            | `kvorum.dev/approved-plan` | Approves the plan of that name if `rebalance.approval` is `Manual`. |
            | `kvorum.dev/delete-buckets` | Deletes unlisted buckets by their IDs, separated by commas. |
            | `kvorum.dev/replace` | With `true` on a node's PVC, gives that node a new volume. |
            """;

    private final StringBuilder page = new StringBuilder();
    private final Map<JsonNode, String> listsByItems = new HashMap<>();

    private ReferencePages() {}

    static void main() throws IOException {
        Files.writeString(COMMITTED, generated());
        for (SmallKind kind : SmallKind.all()) {
            Files.writeString(kind.page(), generated(kind));
        }
    }

    static String generated() {
        var reference = new ReferencePages();
        JsonNode version = CrdYaml.committed().at("/spec/versions/0");
        reference.page.append("""
                # KVCluster

                Group `kvorum.dev`, version `v1alpha1`, short name `kvc`. This page is generated from the CRD, which
                `kubectl explain kvc` shows too. See also the [conditions](conditions.md), the [limits](../limits.md)
                and the [glossary](../glossary.md).

                Optional booleans default to false. The API server rejects an invalid spec with a message that names
                the field and the fix; `kubectl apply --dry-run=server` checks a manifest without applying it.

                """);
        reference.describe("kvc", version);
        reference.page.append(ANNOTATIONS);
        return reference.page.toString();
    }

    static String generated(SmallKind kind) {
        var reference = new ReferencePages();
        JsonNode definition = CrdYaml.committed(kind.resource());
        String shortName = definition.at("/spec/names/shortNames/0").asText();
        JsonNode version = definition.at("/spec/versions/0");
        reference.page.append("""
                # %s

                Group `kvorum.dev`, version `v1alpha1`, short name `%s`. This page is generated from the CRD.
                %s

                """.formatted(kind.type().getSimpleName(), shortName, kind.seeAlso()));
        reference.describe(shortName, version);
        reference.page.append("\n## Rules\n\n");
        version.findValues("x-kubernetes-validations").stream()
                .flatMap(JsonNode::valueStream)
                .forEach(rule -> reference
                        .page
                        .append("- ")
                        .append(rule.path("message").asText())
                        .append('\n'));
        return reference.page.toString();
    }

    private void describe(String shortName, JsonNode version) {
        columns(shortName, version);
        JsonNode schema = version.at("/schema/openAPIV3Schema");
        fields("spec", schema.at("/properties/spec"), ReferencePages::allowed);
        fields("status", schema.at("/properties/status"), (field, _) -> type(field.getValue()));
    }

    private void columns(String shortName, JsonNode version) {
        page.append("`kubectl get %s` shows: ".formatted(shortName))
                .append(version.get("additionalPrinterColumns")
                        .valueStream()
                        .map(column -> column.get("name").asText()
                                + (column.path("priority").asInt() > 0 ? " (with `-o wide`)" : ""))
                        .collect(Collectors.joining(", ")))
                .append(".\n");
    }

    private void fields(String name, JsonNode schema, Values values) {
        page.append("\n## ").append(name).append("\n\n| field | values | meaning |\n|---|---|---|\n");
        rows("", schema, values);
    }

    private void rows(String path, JsonNode schema, Values values) {
        schema.path("properties").properties().forEach(property -> {
            JsonNode field = property.getValue();
            String name = path + property.getKey();
            page.append("| `%s` | %s | %s |\n"
                    .formatted(
                            name,
                            values.of(property, schema),
                            field.path("description").asText()));
            if (!NOT_EXPANDED.contains(name)) {
                rows(name + ".", field, values);
            }
            if (!name.equals("conditions")) {
                items(name, field.path("items"), values);
            }
        });
    }

    /** Describes the items of a list, or refers to an earlier list that has the same. */
    private void items(String list, JsonNode schema, Values values) {
        String earlier = schema.has("properties") ? listsByItems.putIfAbsent(schema, list) : null;
        if (earlier == null) {
            rows(list + "[].", schema, values);
        } else {
            page.append("| `%s[]` | object | As `%s[]`. |\n".formatted(list, earlier));
        }
    }

    private static String type(JsonNode field) {
        if (field.path("x-kubernetes-int-or-string").asBoolean()) {
            return "integer or string";
        }
        if (field.has("additionalProperties")) {
            return "map";
        }
        return field.path("type").asText(field.has("required") ? "object or string" : "number or string");
    }

    private static String allowed(Map.Entry<String, JsonNode> property, JsonNode parent) {
        JsonNode field = property.getValue();
        List<String> facts = new ArrayList<>(List.of(field.has("enum") ? choices(field) : type(field)));
        facts.addAll(limits(field));
        if (parent.path("required").valueStream().anyMatch(name -> name.asText().equals(property.getKey()))) {
            facts.add("required");
        }
        if (field.path("default").isValueNode()) {
            facts.add("default `" + field.get("default").asText() + "`");
        }
        return String.join("; ", facts);
    }

    private static String choices(JsonNode field) {
        return field.get("enum")
                .valueStream()
                .map(value -> "`" + value.asText() + "`")
                .collect(Collectors.joining(", "));
    }

    private static List<String> limits(JsonNode field) {
        List<String> limits = new ArrayList<>();
        range(limits, field, "minimum", "maximum", "");
        range(limits, field, "minLength", "maxLength", " characters");
        range(limits, field, "minItems", "maxItems", " items");
        if (field.has("type")) {
            range(limits, field, "minProperties", "maxProperties", " entries");
        }
        return limits;
    }

    private static void range(List<String> limits, JsonNode field, String min, String max, String unit) {
        if (field.has(max)) {
            limits.add(field.path(min).asText("0") + "–" + field.get(max).asText() + unit);
        }
    }

    /** Gives the second column of a field's row. */
    private interface Values {
        String of(Map.Entry<String, JsonNode> property, JsonNode parent);
    }
}
