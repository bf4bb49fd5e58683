package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Runs kubectl against one Kubernetes cluster. */
record Kubectl(Path kubeconfig) {

    private static final Duration LIMIT = Duration.ofMinutes(6);

    /** A {@code kubectl wait} is not cut short before its own timeout. */
    Shell.Result run(String... arguments) {
        Duration limit = LIMIT;
        for (String argument : arguments) {
            if (argument.matches("--timeout=\\d+s")) {
                limit = LIMIT.plusSeconds(Long.parseLong(argument.replaceAll("\\D", "")));
            }
        }
        return command(arguments).runWithin(limit);
    }

    Map<String, String> environment() {
        // By default, garbage collection takes a quarter of the CPU time of a short command.
        return Map.of("KUBECONFIG", kubeconfig.toString(), "GOGC", "800");
    }

    Shell command(String... arguments) {
        return Shell.of("kubectl").arguments(arguments).environment(environment());
    }
}
