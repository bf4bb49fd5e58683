package dev.kvorum.charts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.kvorum.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A set of Kubernetes objects, parsed from the output of Helm or kustomize, or from a committed YAML file. */
record Manifests(List<ObjectNode> objects) {

    static final Path CHART = Path.of("kvorum-operator");

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final String KUBERNETES = "1.34.0";

    /**
     * The objects that {@code helm template} renders from the chart with the named file in {@code
     * src/test/resources/values}.
     */
    static Manifests ofChart(String values) {
        return of(template(values));
    }

    static String template(String values) {
        return render("--values", "src/test/resources/values/" + values + ".yaml")
                .orFail();
    }

    static Shell.Result render(String... arguments) {
        Stream<String> always = Stream.of(
                "template",
                "kvorum-operator",
                CHART.toString(),
                "--namespace=kvorum-system",
                "--kube-version=" + KUBERNETES);
        return Tool.HELM.run(Stream.concat(always, Arrays.stream(arguments)).toArray(String[]::new));
    }

    static Manifests of(String yaml) {
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(yaml)) {
            return new Manifests(documents.readAll().stream()
                    .filter(ObjectNode.class::isInstance)
                    .map(ObjectNode.class::cast)
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static JsonNode read(Path path) {
        try {
            return YAML.readTree(Files.readString(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Stream<ObjectNode> of(Kind kind) {
        return objects.stream().filter(object -> object.path("kind").asText().equals(kind.name));
    }

    ObjectNode only(Kind kind) {
        List<ObjectNode> found = of(kind).toList();
        if (found.size() != 1) {
            throw new AssertionError(found.size() + " objects of kind " + kind.name + " and not one");
        }
        return found.getFirst();
    }

    /** The kinds of Kubernetes objects that tests look up. */
    enum Kind {
        DEFINITION("CustomResourceDefinition"),
        DEPLOYMENT("Deployment"),
        NETWORK_POLICY("NetworkPolicy"),
        ROLE("Role"),
        CLUSTER_ROLE("ClusterRole"),
        RULES("PrometheusRule"),
        CONFIG_MAP("ConfigMap"),
        NAMESPACE("Namespace");

        private final String name;

        Kind(String name) {
            this.name = name;
        }
    }
}
