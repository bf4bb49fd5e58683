package dev.kvorum.charts;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kvorum.testkit.Shell;
import java.time.Duration;

/** An installed command-line program that tests run. */
enum Tool {
    HELM("helm", "go install helm.sh/helm/v3/cmd/helm@v3.19.2"),
    KUBECTL("kubectl", "apt-get install kubernetes-client"),
    PROMTOOL("promtool", "apt-get install prometheus");

    private final String program;
    private final String remedy;

    Tool(String program, String remedy) {
        this.program = program;
        this.remedy = remedy;
    }

    /** Skips the calling test where the program is missing. */
    void assumeInstalled() {
        assumeTrue(Shell.has(program), () -> program + " is not on the PATH (" + remedy + ")");
    }

    /** Runs the program and waits until it exits. */
    Shell.Result run(String... arguments) {
        return Shell.of(program).arguments(arguments).runWithin(Duration.ofMinutes(1));
    }
}
