package dev.kvorum.cli.connection;

import dev.kvorum.cli.kube.KubeApi;
import dev.kvorum.cli.kube.Kubectl;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.kube.StandInApi;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.cli.output.Streams;
import dev.kvorum.cli.output.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that say which cluster is meant, and who the user is. An option that was not given is empty. */
public final class Target {

    @Option(
            names = {"-c", "--kvcluster"},
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The KVCluster, if the namespace has several.")
    String cluster = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The KVCluster's namespace. Default: that of the context.")
    String namespace = "";

    @Option(names = "--context", paramLabel = "NAME", scope = ScopeType.INHERIT, description = "As for kubectl.")
    String context = "";

    @Option(names = "--kubeconfig", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "As for kubectl.")
    String kubeconfig = "";

    @Option(
            names = "--server",
            paramLabel = "URL,…",
            scope = ScopeType.INHERIT,
            description = "Addresses of the HTTP API, to connect without Kubernetes.")
    String servers = "";

    @Option(
            names = "--admin-server",
            paramLabel = "URL,…",
            scope = ScopeType.INHERIT,
            description = "Addresses of the admin API. Default: port 9600 of --server.")
    String adminServers = "";

    @Option(
            names = "--resp-port",
            paramLabel = "PORT",
            scope = ScopeType.INHERIT,
            description = "The Redis port of --server, for import and export. Default: 6380.")
    int respPort = Port.RESP.number;

    @Option(
            names = {"-u", "--user"},
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "Authenticate as this user. Default: KVORUM_USER.")
    String user = "";

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "File with the password. Default: KVORUM_PASSWORD, or the KVUser's Secret.")
    String passwordFile = "";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "File with the admin token. Default: KVORUM_TOKEN, or its Secret.")
    String tokenFile = "";

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "CA certificates that verify the server certificate.")
    String ca = "";

    @Option(
            names = "--admin-ca",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Certificates that verify the admin API: peer-N.crt.")
    String adminCa = "";

    @Option(
            names = "--client-certificate",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Authenticate with this client certificate.")
    String certificate = "";

    @Option(
            names = "--client-key",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The certificate's private key, unless it is in the same file.")
    String key = "";

    /** Names the KVCluster, as {@code --kvcluster} does. */
    public void choose(String name) {
        cluster = name;
    }

    /** Finds the cluster. Inside a checkout that is the local one, unless the options name another. */
    public Connection connect(Terminal terminal, Optional<Path> checkout) {
        var given = new Given(this, terminal.streams()::variable);
        if (!servers.isEmpty() || !adminServers.isEmpty()) {
            if (!(cluster + namespace + context + kubeconfig).isEmpty()) {
                throw new MisuseException("name the cluster either by its address or through Kubernetes");
            }
            return new Connection(new Addresses(this, given));
        }
        boolean isLocal = checkout.isPresent() && (context + kubeconfig).isEmpty();
        KubeApi api = isLocal ? new StandInApi(checkout.get()) : kubectl(terminal.streams());
        return new Connection(new Pods(find(api, terminal), given));
    }

    /** A connection whose credentials all come from the cluster's Secrets. */
    public static Connection bySecrets(Resources cluster) {
        return new Connection(new Pods(cluster, new Given(new Target(), _ -> "")));
    }

    private KubeApi kubectl(Streams streams) {
        String program = streams.environment().getOrDefault("KUBECTL", "kubectl");
        return new Kubectl(Stream.of(program, "--kubeconfig=" + kubeconfig, "--context=" + context)
                .filter(word -> !word.matches("--\\w+="))
                .toList());
    }

    private Resources find(KubeApi api, Terminal terminal) {
        String where = namespace.isEmpty() ? api.namespace() : namespace;
        if (!where.isEmpty() && !cluster.isEmpty()) {
            return new Resources(api, where, cluster);
        }
        List<Resources> found = Resources.clusters(api, where).stream()
                .filter(each -> cluster.isEmpty() || each.name().equals(cluster))
                .toList();
        if (found.isEmpty()) {
            throw new FailedException(
                    where.isEmpty()
                            ? ("there is no KVCluster " + cluster).strip() + ": ./kvorum status says what runs"
                            : "the namespace " + where + " has no KVCluster; name another with -n");
        }
        String names = found.stream().map(Resources::name).collect(Collectors.joining(", "));
        if (found.size() > 1 && api instanceof StandInApi) {
            terminal.note("Using the first KVCluster of " + names + "; -c and -n choose another.");
        } else if (found.size() > 1) {
            throw new MisuseException("there are several KVClusters; give -c with one of " + names);
        }
        return found.getFirst();
    }
}
