package dev.kvorum.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kvorum.charts.Manifests.Kind;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the operator's Helm chart by rendering it with {@code helm template}. */
class ChartTest {

    private static final Path GENERATED = Path.of("../crds/src/main/resources/crds");
    private static final String SOURCE = "# Source: kvorum-operator/templates/";

    @BeforeEach
    void needsHelm() {
        Tool.HELM.assumeInstalled();
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "one-namespace", "monitored", "own-everything"})
    void rendersWhatIsCommitted(String values) throws IOException {
        String rendered = withoutFiles(Manifests.template(values));
        Path golden = Path.of("src/test/resources/golden", values + ".yaml");
        if (Boolean.getBoolean("kvorum.write")) {
            Files.writeString(golden, rendered);
        }
        assertThat(golden)
                .as("write it with: mvn -pl charts test -Dtest=ChartTest -Dkvorum.write=true")
                .hasContent(rendered);
    }

    /** Removes the CRD and the dashboard from the rendered chart. Other tests compare those with their source files. */
    private static String withoutFiles(String rendered) {
        return Stream.of(rendered.split("(?m)^---\n", -1))
                .filter(document -> !document.startsWith(SOURCE + "crds.yaml"))
                .filter(document -> !document.startsWith(SOURCE + "dashboard.yaml"))
                .reduce((all, next) -> all + "---\n" + next)
                .orElseThrow();
    }

    @Test
    void lintHasNothingToSay() {
        assertThat(Tool.HELM.run("lint", "--strict", Manifests.CHART.toString()).orFail())
                .doesNotContain("[WARNING]", "[ERROR]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"kvclusters.kvorum.dev", "kvusers.kvorum.dev", "kvbackups.kvorum.dev", "kvrestores.kvorum.dev"})
    void definitionIsTheGeneratedOne(String name) {
        assertThat(Manifests.CHART.resolve("files/crds/" + name + ".yaml"))
                .as("the definition drifted: copy it from %s", GENERATED)
                .hasSameTextualContentAs(GENERATED.resolve(name + ".yaml"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"kvclusters.kvorum.dev", "kvusers.kvorum.dev", "kvbackups.kvorum.dev", "kvrestores.kvorum.dev"})
    void definitionIsRenderedAsItIsAndStaysWhenTheReleaseGoes(String name) {
        ObjectNode rendered = Manifests.ofChart("default")
                .of(Kind.DEFINITION)
                .filter(definition -> definition.at("/metadata/name").asText().equals(name))
                .findFirst()
                .orElseThrow();

        assertThat(rendered.at("/metadata/annotations/helm.sh~1resource-policy").asText())
                .isEqualTo("keep");
        assertThat(rendered.get("spec"))
                .isEqualTo(Manifests.read(GENERATED.resolve(name + ".yaml")).get("spec"));
    }

    @Test
    void operatorMayNeitherListNorWatchSecrets() {
        assertThat(Grant.of(Manifests.ofChart("default").only(Kind.CLUSTER_ROLE)))
                .filteredOn(grant -> grant.resource().equals("secrets"))
                .extracting(Grant::verb)
                .containsExactly("create", "get", "patch");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rbac.readNodes=false                       | 0
            rbac.readNodes=true,watchNamespaces={shop} | 2
            """)
    void readingNodesIsOptional(String values, int grants) {
        Manifests rendered = Manifests.of(Manifests.render("--set", values).orFail());

        assertThat(Grant.of(rendered.only(Kind.CLUSTER_ROLE)))
                .filteredOn(grant -> grant.toString().matches("list nodes|get persistentvolumes"))
                .hasSize(grants);
    }

    /** The answer to a patch holds the whole Secret, so that verb must be narrowed too. */
    @Test
    void withSecretNamesOtherSecretsCanOnlyBeCreated() {
        Stream<JsonNode> rules = Manifests.ofChart("one-namespace")
                .of(Kind.ROLE)
                .flatMap(role -> role.path("rules").valueStream());

        assertThat(rules)
                .filteredOn(rule -> rule.path("resources").toString().contains("secrets") && !rule.has("resourceNames"))
                .extracting(rule -> rule.path("verbs").toString())
                .containsOnly("[\"create\"]");
    }

    @Test
    void operatorsPodsMeetTheRestrictedProfile() {
        JsonNode pod = Manifests.ofChart("default").only(Kind.DEPLOYMENT).at("/spec/template/spec");
        JsonNode container = pod.at("/containers/0/securityContext");

        assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
        assertThat(pod.at("/securityContext/runAsUser").asInt()).isEqualTo(10_001);
        assertThat(pod.at("/securityContext/seccompProfile/type").asText()).isEqualTo("RuntimeDefault");
        assertThat(pod.get("containers")).hasSize(1);
        assertThat(pod.has("initContainers")).isFalse();
        assertThat(container.get("allowPrivilegeEscalation").asBoolean()).isFalse();
        assertThat(container.get("readOnlyRootFilesystem").asBoolean()).isTrue();
        assertThat(container.at("/capabilities/drop/0").asText()).isEqualTo("ALL");
    }

    @Test
    void whereOpenShiftGivesUsersNoPodNamesOne() {
        Manifests rendered = Manifests.of(
                Manifests.render("--api-versions", "security.openshift.io/v1").orFail());
        JsonNode pod = rendered.only(Kind.DEPLOYMENT).at("/spec/template/spec");

        assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
        assertThat(pod.get("securityContext").has("runAsUser")).isFalse();
        assertThat(pod.at("/containers/0/env").findValuesAsText("name")).contains("KVORUM_OPERATOR_ASSIGNED_USERS");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodeSelector=null                       | {"kubernetes.io/arch":"arm64"}
            nodeSelector.pool=db                    | {"kubernetes.io/arch":"arm64","pool":"db"}
            nodeSelector.kubernetes\\.io/arch=amd64 | {"kubernetes.io/arch":"amd64"}
            """)
    void podsAskForTheOnlyArchitectureOfTheImages(String own, String selector) {
        Manifests rendered = Manifests.of(
                Manifests.render("--set", "architecture=arm64," + own).orFail());
        JsonNode pod = rendered.only(Kind.DEPLOYMENT).at("/spec/template/spec");

        assertThat(pod.get("nodeSelector")).hasToString(selector);
        assertThat(pod.at("/containers/0/env").toString())
                .contains("{\"name\":\"KVORUM_OPERATOR_NODE_ARCHITECTURE\",\"value\":\"arm64\"}");
    }

    /** A parent chart usually switches a dependency on with the value {@code enabled}, so the schema must accept it. */
    @Test
    void chartCanBeADependencyWithACondition() {
        assertThat(Manifests.render("--set", "enabled=true").orFail()).contains("kind: Deployment");
    }

    @ParameterizedTest
    @MethodSource("badValues")
    @Tag("slow")
    void badValueIsRefusedByName(BadValue bad) {
        Shell.Result said = Manifests.render("--set", bad.set());

        assertThat(said.code()).isNotZero();
        assertThat(said.both()).contains(bad.says());
    }

    static List<BadValue> badValues() {
        List<BadValue> bad = new ArrayList<>();
        Manifests.read(Path.of("src/test/resources/bad-values.yaml"))
                .forEach(value -> bad.add(new BadValue(
                        value.get("set").asText(), value.get("says").asText())));
        return bad;
    }

    /**
     * {@code values.yaml} documents the chart's values, and {@code values.schema.json} validates them. Both must list
     * the same ones.
     */
    @Test
    void schemaAndValuesKnowTheSameNames() {
        JsonNode schema = Manifests.read(Manifests.CHART.resolve("values.schema.json"));
        JsonNode values = Manifests.read(Manifests.CHART.resolve("values.yaml"));

        assertThat(names("", values)).containsExactlyInAnyOrderElementsOf(schemaNames("", schema));
    }

    private static List<String> names(String path, JsonNode values) {
        List<String> names = new ArrayList<>();
        values.properties().forEach(field -> {
            String name = path + "/" + field.getKey();
            names.add(name);
            if (!name.matches("/resources|/dashboard/labels")) {
                names.addAll(names(name, field.getValue()));
            }
        });
        return names;
    }

    private static List<String> schemaNames(String path, JsonNode schema) {
        List<String> names = new ArrayList<>();
        schema.path("properties").properties().forEach(field -> {
            String name = path + "/" + field.getKey();
            if (!name.matches("/global|/enabled")) {
                names.add(name);
            }
            if (!name.matches("/resources|/affinity")) {
                names.addAll(schemaNames(name, field.getValue()));
            }
        });
        return names;
    }

    /** An invalid argument of {@code helm --set}, and text that Helm's error message must contain. */
    record BadValue(String set, String says) {}
}
