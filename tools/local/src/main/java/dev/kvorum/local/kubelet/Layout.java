package dev.kvorum.local.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.local.objects.Meta;
import java.nio.file.Path;
import java.util.List;

/**
 * The files and directories in which the kubelet keeps what belongs to pods.
 *
 * @param home the directory of the local cluster
 */
public record Layout(Path home) {

    public Path volumes() {
        return home.resolve("volumes");
    }

    public Path logs() {
        return home.resolve("logs");
    }

    public Path hostsFile() {
        return home.resolve("hosts");
    }

    /** JVM flags with which a process finds the DNS names of the local cluster in the hosts file. */
    public List<String> nameFlags() {
        return List.of("-Djdk.net.hosts.file=" + hostsFile(), "-Djava.security.properties=" + securityProperties());
    }

    Path securityProperties() {
        return home.resolve("names.security");
    }

    Path addresses() {
        return home.resolve("addresses.json");
    }

    Path pod(JsonNode pod) {
        return home.resolve("pods").resolve(Meta.uid(pod));
    }

    /**
     * The log file of a pod's running container. For a pod in the namespace {@code default} the file has just the name
     * of the pod, so that people can type it easily.
     */
    public Path log(JsonNode pod) {
        return logs().resolve(fullName(pod) + ".log");
    }

    public Path previousLog(JsonNode pod) {
        return logs().resolve(fullName(pod) + ".previous.log");
    }

    public static String fullName(JsonNode pod) {
        String namespace = Meta.namespace(pod);
        return namespace.equals("default") ? Meta.name(pod) : namespace + "." + Meta.name(pod);
    }
}
