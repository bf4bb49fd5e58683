package dev.kvorum.charts;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.testkit.Shell;
import java.time.Duration;

/** An installed command-line program that tests run. */
enum Tool {
    HELM("helm"),
    KUBECTL("kubectl"),
    PROMTOOL("promtool");

    private final String program;

    Tool(String program) {
        this.program = program;
    }

    /** Skips the calling test where the program is missing. */
    void assumeInstalled() {
        assumeTrue(Shell.has(program), () -> program + " is not on the PATH (./kvorum tools " + program + ")");
    }

    /** Runs the program and waits until it exits. */
    Shell.Result run(String... arguments) {
        return Shell.of(program).arguments(arguments).runWithin(Duration.ofMinutes(1));
    }
}
