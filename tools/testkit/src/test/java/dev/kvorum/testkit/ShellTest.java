package dev.kvorum.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ShellTest {

    @Test
    void aCommandThatFailsOrTakesTooLongFailsTheTest() {
        Shell.Result result = Shell.run("sh", "-c", "cat; printf out; printf err >&2; exit 3");

        assertThat(result).isEqualTo(new Shell.Result(3, "out", "err"));
        assertThatThrownBy(result::mustSucceed).hasMessage("exit code 3\nouterr");
        assertThatThrownBy(() -> Shell.of("sleep", "60").runWithin(Duration.ofMillis(50)))
                .hasMessageStartingWith("sleep 60 took longer");
    }
}
