package dev.kvorum.cli.manage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kvorum.cli.frame.Subcommand;
import dev.kvorum.cli.kube.Kind;
import dev.kvorum.cli.kube.Resources;
import dev.kvorum.cli.output.FailedException;
import dev.kvorum.cli.output.Json;
import dev.kvorum.cli.output.MisuseException;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes keys and certificates into a directory, or asks the operator for new ones. */
@Command(name = "keys", description = "Create or rotate the nodes' keys and certificates.")
public final class KeysCommand extends Subcommand {

    private static final int MAX_LOOKS = 30;

    @Command(description = "Without Kubernetes: write a CA and the nodes' keys directory.")
    void init(
            @Parameters(index = "0", paramLabel = "DIRECTORY") Path path,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "HOST") List<String> hosts)
            throws IOException {
        write(path, new KeysDirectory(path).first(checked(hosts)));
    }

    @Command(description = "Without Kubernetes: renew the server certificate for another year.")
    void renew(
            @Parameters(index = "0", paramLabel = "DIRECTORY") Path path,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "HOST") List<String> hosts)
            throws IOException {
        write(path, new KeysDirectory(path).renewed(checked(hosts)));
    }

    @Command(description = "Without Kubernetes: take the next of the three steps of a peer key rotation.")
    void rotate(@Parameters(paramLabel = "DIRECTORY") Path path) throws IOException {
        write(path, new KeysDirectory(path).rotated());
    }

    @Command(
            name = "replace-peer-key",
            description = "Ask the operator to rotate the key that secures traffic between nodes.")
    void replacePeerKey() {
        ask("replace-peer-key", "The operator will replace the peer key once all nodes respond.");
    }

    @Command(name = "renew-certificate", description = "Ask the operator to renew the server certificate.")
    void renewCertificate() {
        requireOperatorsCertificate();
        ask("renew-certificate", "The operator will renew the certificate; kvorum status shows when it expires.");
    }

    @Command(name = "replace-ca", description = "Ask the operator for a new CA.")
    void replaceCa() {
        requireOperatorsCertificate();
        ask("replace-ca", "The operator publishes a new CA now, and switches to it after 30 days.");
    }

    @Command(name = "switch-ca", description = "Ask the operator to serve the certificate of a newly published CA now.")
    void switchCa() {
        for (int looks = 0; !isCaPublished(looks); looks++) {
            pause();
        }
        ask("switch-ca", "The nodes switch to the new CA now. Applications need the present ca.crt.");
    }

    /** Fails unless the operator may still be about to publish a CA that was asked for, or supplied, just now. */
    private boolean isCaPublished(int looks) {
        JsonNode cluster = resources().cluster();
        if (Json.text(Resources.condition(cluster, "Secure"), "message").contains("keys switch-ca")) {
            return true;
        }
        String own = Json.text(cluster, "spec", "security", "certificateSecret");
        boolean mayCome = !own.isEmpty() || cluster.at("/metadata/annotations").has("kvorum.dev/replace-ca");
        if (!mayCome || looks == MAX_LOOKS) {
            throw new FailedException("no new CA is published, so there is none to switch to; first "
                    + (own.isEmpty() ? "run kvorum keys replace-ca" : "update the Secret " + own)
                    + ", and wait until the condition Secure names the time of the switch");
        }
        return false;
    }

    private void requireOperatorsCertificate() {
        String own = Json.text(resources().cluster(), "spec", "security", "certificateSecret");
        if (!own.isEmpty()) {
            throw new FailedException("the operator did not issue this certificate: update the Secret " + own);
        }
    }

    private void ask(String annotation, String effect) {
        JsonNode done = resources()
                .annotate(
                        Kind.KVCLUSTERS,
                        resources().name(),
                        annotation,
                        Instant.now().toString());
        resources().requireUnpaused();
        terminal().show(done, _ -> effect);
    }

    private static List<String> checked(List<String> hosts) {
        if (!hosts.stream().allMatch(host -> host.matches("[*:A-Za-z0-9][-.:A-Za-z0-9]*"))) {
            throw new MisuseException("a HOST is a DNS name or an IP address");
        }
        return hosts;
    }

    private void write(Path path, Keys keys) throws IOException {
        Path nodes = new KeysDirectory(path).nodes();
        KeyFiles.write(nodes, keys.files());
        String hash = KeyFiles.hash(keys.files());
        String text = keys.policy().text().strip() + "\nCopy " + nodes
                + " to all nodes. Change nothing more until each reports the hash\n" + hash
                + " and linksBehind 0 under keys in GET /admin/v1/node.";
        terminal().show(Json.object().put("directory", nodes.toString()).put("hash", hash), _ -> text);
    }
}
