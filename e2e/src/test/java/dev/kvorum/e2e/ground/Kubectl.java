package dev.kvorum.e2e.ground;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Runs kubectl against one Kubernetes cluster. */
record Kubectl(Path kubeconfig) {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    Shell.Result run(String... arguments) {
        return Shell.run(LIMIT, environment(), command(arguments));
    }

    Map<String, String> environment() {
        // By default, garbage collection takes a quarter of the CPU time of a short command.
        return Map.of("KUBECONFIG", kubeconfig.toString(), "GOGC", "800");
    }

    List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of("kubectl"));
        command.addAll(Arrays.asList(arguments));
        return command;
    }
}
