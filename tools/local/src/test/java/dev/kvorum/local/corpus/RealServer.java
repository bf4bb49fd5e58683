package dev.kvorum.local.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Connects tests to the real API server that {@code KVORUM_E2E_KUBECONFIG} names. It installs this checkout's CRD there
 * and starts {@code kubectl proxy}, so that tests can use plain HTTP.
 */
final class RealServer implements AutoCloseable {

    static final String KUBECONFIG = "KVORUM_E2E_KUBECONFIG";
    private static final String DEFINITION = "../../crds/src/main/resources/crds/kvclusters.kvorum.dev.yaml";

    private final Process proxy;
    private final String url;

    RealServer() throws IOException, InterruptedException {
        run("apply", "--server-side", "--force-conflicts", "-f", DEFINITION);
        run("wait", "--for=condition=Established", "crd/kvclusters.kvorum.dev", "--timeout=30s");
        proxy = kubectl("proxy", "--port=0").startMerged();
        BufferedReader said = proxy.inputReader(UTF_8);
        String line = String.valueOf(said.readLine());
        url = "http://" + line.substring(line.lastIndexOf(' ') + 1);
    }

    String url() {
        return url;
    }

    private static void run(String... arguments) {
        kubectl(arguments).runWithin(Duration.ofMinutes(1)).mustSucceed();
    }

    private static Shell kubectl(String... arguments) {
        return Shell.of("kubectl").arguments(arguments).environment(Map.of("KUBECONFIG", System.getenv(KUBECONFIG)));
    }

    @Override
    public void close() {
        proxy.destroy();
    }
}
