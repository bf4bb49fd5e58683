package dev.kvorum.cli.manage;

import dev.kvorum.cli.output.FailedException;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.Policy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a cluster without Kubernetes. The nodes' keys directory is {@code nodes} in the given
 * directory; the CA stays outside of it, so that its key reaches no node.
 */
record KeysDirectory(Path directory) {

    private static final Duration CERTIFICATE_LIFE = Duration.ofDays(365);

    Keys rotated() {
        return nextStep(present());
    }

    Keys renewed(List<String> hosts) throws IOException {
        return withNewCertificate(present(), hosts);
    }

    Keys first(List<String> hosts) throws IOException {
        if (Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                if (files.findAny().isPresent()) {
                    throw new FailedException(directory + " is not empty; keys init needs a new directory");
                }
            }
        }
        Credential ca = Issuer.ca("Kvorum CA", Instant.now());
        KeyFiles.write(
                directory,
                Map.of(
                        "ca.crt",
                        ca.chainPem().getBytes(StandardCharsets.UTF_8),
                        "ca.key",
                        ca.keyPem().getBytes(StandardCharsets.UTF_8)));
        var policy = new Policy(List.of(1), 1, Policy.Tls.OPTIONAL, true);
        return withNewCertificate(
                new Keys(policy, new TreeMap<>(Map.of(1, Issuer.peer(hosts))), null, List.of()), hosts);
    }

    private Keys withNewCertificate(Keys keys, List<String> hosts) throws IOException {
        Credential ca = Credential.read(
                Files.readAllBytes(directory.resolve("ca.crt")), Files.readAllBytes(directory.resolve("ca.key")));
        Credential doors = Issuer.signed(ca, hosts, Instant.now(), CERTIFICATE_LIFE);
        return new Keys(keys.policy(), keys.peers(), doors, keys.clientCas());
    }

    /** The next of the three steps: accept a new peer key, use it, accept only it. */
    private static Keys nextStep(Keys keys) {
        Policy now = keys.policy();
        int newest = Collections.max(now.accept());
        var peers = new TreeMap<>(keys.peers());
        List<Integer> accept = now.accept();
        if (accept.size() == 1) {
            accept = List.of(newest, newest + 1);
            peers.put(newest + 1, Issuer.peer(hostsOf(keys.doors())));
        } else if (now.use() == newest) {
            accept = List.of(newest);
            peers.headMap(newest).clear();
        }
        return new Keys(
                new Policy(accept, newest, now.tls(), now.anonymous(), now.external()),
                peers,
                keys.doors(),
                keys.clientCas());
    }

    private static List<String> hostsOf(@Nullable Credential doors) {
        try {
            var names = doors == null ? null : doors.leaf().getSubjectAlternativeNames();
            return names == null
                    ? List.of("localhost")
                    : names.stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateException malformed) {
            throw new InvalidKeys("the names in tls.crt cannot be read: " + malformed.getMessage());
        }
    }

    private Keys present() {
        return Keys.read(KeyFiles.read(nodes()));
    }

    Path nodes() {
        return directory.resolve("nodes");
    }
}
