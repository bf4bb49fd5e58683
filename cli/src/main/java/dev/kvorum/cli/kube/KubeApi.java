package dev.kvorum.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Calls to a Kubernetes API server. They block, and throw a {@link FailedException} if the server refuses. */
public interface KubeApi {

    /** The namespace of the kubeconfig's context; empty for all. */
    String namespace();

    /** What is at the path; empty if nothing is. */
    Optional<String> get(String path);

    String create(String path, JsonNode object);

    /** Returns what {@link #create} would store, and stores nothing. */
    String dryRun(String path, JsonNode object);

    void delete(String path);

    /** Applies a merge patch. */
    void patch(Kind kind, String namespace, String name, JsonNode patch);

    Tunnel forward(String namespace, String pod, List<Integer> ports) throws IOException;

    /** The operator's HTTP port on 127.0.0.1, if the operator is a process of this machine instead of a pod. */
    OptionalInt localOperatorPort() throws IOException;
}
