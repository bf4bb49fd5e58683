package dev.kvorum.crds;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds an example error message for each validation rule of the CRD, among the recorded answers of a real API server.
 */
final class RuleMessages {

    private static final Path CORPUS = Path.of("src/test/resources/corpus");
    private static final String ANSWER = "    ";
    private static final Pattern LITERAL = Pattern.compile("'((?:[^'\\\\]|\\\\.)*)'");

    private final List<String> answers = answers();
    private final Map<String, Optional<String>> byRule = new TreeMap<>();

    private RuleMessages() {}

    /**
     * For each validation rule of the CRD, an error message that a real API server gave for it. The value is empty if
     * no recorded example breaks the rule.
     */
    static Map<String, Optional<String>> ofAllRules() {
        var messages = new RuleMessages();
        messages.collect(CrdYaml.committed().at("/spec/versions/0/schema/openAPIV3Schema"));
        return messages.byRule;
    }

    private void collect(JsonNode schema) {
        for (JsonNode rule : schema.path("x-kubernetes-validations")) {
            String words = words(rule);
            byRule.put(
                    rule.path("rule").asText() + " " + words,
                    answers.stream().filter(answer -> answer.contains(words)).findFirst());
        }
        schema.forEach(this::collect);
    }

    /**
     * The longest fixed text in the rule's error message. By this text the rule is recognised among the recorded errors
     * of an API server.
     */
    private static String words(JsonNode rule) {
        if (rule.has("message")) {
            return rule.path("message").asText();
        }
        Matcher literals = LITERAL.matcher(rule.path("messageExpression").asText());
        return literals.results()
                .map(found -> found.group(1).replace("\\'", "'"))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    private static List<String> answers() {
        try (Stream<Path> files = Files.list(CORPUS)) {
            return files.sorted()
                    .flatMap(RuleMessages::lines)
                    .filter(line -> line.startsWith(ANSWER))
                    .map(String::strip)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
