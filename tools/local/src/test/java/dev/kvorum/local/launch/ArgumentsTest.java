package dev.kvorum.local.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ArgumentsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"fly", "down --all", "up --file", "up --standalone --file a", "status --output xml", "logs a b"})
    void aMistakeExitsWithTwo(String line) {
        assertThat(Launcher.run(line.split(" ", -1))).isEqualTo(2);
    }
}
