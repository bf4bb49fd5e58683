package dev.kvorum.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kvorum.testkit.Shell;
import java.util.List;
import org.junit.jupiter.api.Test;

class JvmPausesTest {

    /** Collects its garbage twice. */
    static final class Collector {
        private Collector() {}

        static void main() {
            System.gc();
            System.gc();
        }
    }

    @Test
    void readsTheLogOfThisJdk() {
        List<String> log = Shell.run(
                        Shell.JAVA,
                        "-Xlog:safepoint",
                        "-XX:+UseG1GC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Collector.class.getName())
                .mustSucceed()
                .out()
                .lines()
                .filter(line -> line.contains("Collect"))
                .toList();

        JvmPauses pauses = JvmPauses.of(log);

        assertThat(pauses.count()).isEqualTo(2);
        assertThat(pauses.longestCause()).isEqualTo("G1CollectFull");
        assertThat(pauses.longestMs()).isPositive().isBetween(pauses.totalMs() / 2, pauses.totalMs());
    }
}
