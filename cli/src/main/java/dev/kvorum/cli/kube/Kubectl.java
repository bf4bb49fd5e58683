package dev.kvorum.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.output.FailedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reaches Kubernetes by running kubectl, so that every login plugin works.
 *
 * @param program kubectl with the options that choose kubeconfig and context
 */
public record Kubectl(List<String> program) implements KubeApi {

    /** Long enough for a login in a browser. */
    private static final long PATIENCE_SECONDS = 120;

    private record Said(int code, String out, String err) {
        String required() {
            if (code != 0) {
                throw new FailedException("kubectl: " + err.strip());
            }
            return out;
        }
    }

    @Override
    public String namespace() {
        Said said = run("", "config", "view", "--minify", "--output=jsonpath={..namespace}");
        if (said.code() != 0) {
            throw new FailedException("no cluster was specified: give --server URL,"
                    + " or a kubeconfig with a context, or in a pod --namespace (kubectl: "
                    + said.err().strip() + ")");
        }
        return said.out().isBlank() ? "default" : said.out().strip();
    }

    @Override
    public Optional<String> get(String path) {
        Said said = run("", "get", "--raw", path);
        return said.code() != 0 && said.err().contains("(NotFound)") ? Optional.empty() : Optional.of(said.required());
    }

    @Override
    public String create(String path, JsonNode object) {
        return run(object.toString(), "create", "--validate=false", "--output=json", "--filename=-")
                .required();
    }

    @Override
    public String dryRun(String path, JsonNode object) {
        return run(object.toString(), "create", "--validate=false", "--dry-run=server", "--output=json", "--filename=-")
                .required();
    }

    @Override
    public void delete(String path) {
        run("", "delete", "--raw", path).required();
    }

    @Override
    public void patch(Kind kind, String namespace, String name, JsonNode patch) {
        run(
                        "",
                        "patch",
                        kind.qualified(),
                        Kind.checked(name),
                        "--namespace=" + namespace,
                        "--type=merge",
                        "--patch=" + patch)
                .required();
    }

    @Override
    public Tunnel forward(String namespace, String pod, List<Integer> ports) throws IOException {
        List<String> words = new ArrayList<>(program);
        words.addAll(List.of("port-forward", "--namespace=" + namespace, "--address=127.0.0.1", "pod/" + pod));
        ports.forEach(port -> words.add(":" + port));
        return Tunnel.open(words, ports.size());
    }

    @Override
    public OptionalInt localOperatorPort() {
        return OptionalInt.empty();
    }

    private Said run(String input, String... arguments) {
        Process process = start(arguments);
        try {
            FutureTask<String> out = reading(process.getInputStream());
            FutureTask<String> err = reading(process.getErrorStream());
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            }
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new FailedException(
                        "kubectl got no answer in " + PATIENCE_SECONDS + " s; try kubectl get kvclusters");
            }
            return new Said(process.exitValue(), out.get(), err.get());
        } catch (IOException | ExecutionException e) {
            throw new FailedException("kubectl: " + FailedException.describe(e), e);
        } catch (InterruptedException e) {
            throw FailedException.interrupted(e);
        } finally {
            process.destroy();
        }
    }

    private Process start(String... arguments) {
        try {
            return new ProcessBuilder(Stream.concat(program.stream(), Stream.of(arguments))
                            .toList())
                    .start();
        } catch (IOException e) {
            throw new FailedException("kubectl cannot be run: install it, or name a node with --server URL", e);
        }
    }

    private static FutureTask<String> reading(InputStream stream) {
        var task = new FutureTask<>(() -> new String(stream.readAllBytes(), UTF_8));
        Thread.ofPlatform().daemon().start(task);
        return task;
    }
}
