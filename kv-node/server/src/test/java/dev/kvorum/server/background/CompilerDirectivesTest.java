package dev.kvorum.server.background;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class CompilerDirectivesTest {

    @Test
    void theJvmAcceptsThem() throws Exception {
        try {
            assertThat(CompilerDirectives.add()).isEqualTo("2 compiler directives added");
        } finally {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "compilerDirectivesClear",
                            new Object[0],
                            new String[0]);
        }
    }

    /** The JVM ignores a pattern that matches nothing, so a renamed class would go unnoticed. */
    @Test
    void theClassesThatTheyNameHaveTheirMethods() throws Exception {
        String text;
        try (InputStream in = getClass().getResourceAsStream("/compiler-directives.json")) {
            text = new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
        }
        List<MatchResult> named = Pattern.compile("\"-?([\\w/]+)\\.(\\w*)[^\"]*\"")
                .matcher(text)
                .results()
                .toList();

        assertThat(named).isNotEmpty();
        for (MatchResult each : named) {
            Class<?> type = Class.forName(each.group(1).replace('/', '.'));
            assertThat(type.getDeclaredMethods())
                    .as(each.group())
                    .anyMatch(method ->
                            each.group(2).isEmpty() || method.getName().equals(each.group(2)));
        }
    }
}
