package dev.kvorum.e2e.ground;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A running {@code kubectl logs --follow}. It keeps the log, which Kubernetes deletes together with the pod. */
public record PodLog(Process process, Path file) {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /**
     * Starts following the pod's log. Returns once the first lines have arrived, so that the caller can then delete the
     * pod without missing its last lines.
     */
    static PodLog follow(Kubectl kubectl, String namespace, String pod) {
        try {
            Path file = Files.createTempFile("kvorum-e2e-", ".log");
            Process process =
                    kubectl.command("logs", "--follow", pod, "-n", namespace).start(file);
            Awaitility.await().atMost(LIMIT).until(() -> Files.size(file) > 0);
            return new PodLog(process, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the pod to end, and returns its whole log. */
    public String toItsEnd() throws IOException, InterruptedException {
        if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroy();
        }
        String text = Files.readString(file);
        Files.delete(file);
        return text;
    }
}
