package dev.kvorum.local.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ContainerStartTest {

    @Test
    void terminationMessageNamesTheOptionThatJavaRefused() {
        List<String> log = List.of(
                "Picked up JAVA_TOOL_OPTIONS: -Xtypo",
                "Unrecognized option: -Xtypo",
                "Error: Could not create the Java Virtual Machine.",
                "Error: A fatal exception has occurred. Program will exit.");

        assertThat(ContainerStart.lastWords(log)).isEqualTo("Unrecognized option: -Xtypo");
    }
}
