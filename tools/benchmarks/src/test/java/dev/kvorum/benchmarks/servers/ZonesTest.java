package dev.kvorum.benchmarks.servers;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZonesTest {

    @ParameterizedTest
    @CsvSource({"ann, none, needs root", "root, gcc, needs gcc on the PATH", "root, iptables, needs iptables on"})
    void aMissingRightOrToolIsNamed(String user, String missing, String message) {
        assertThatIllegalStateException()
                .isThrownBy(() -> Zones.requireTools(user, tool -> !tool.equals(missing)))
                .withMessageContaining(message);
    }
}
