package dev.kvorum.operator.plan.keys;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.Pem;
import dev.kvorum.operator.desired.ClusterRef;
import dev.kvorum.operator.desired.ClusterSecrets;
import dev.kvorum.operator.observe.KeysSeen.Supplied;
import dev.kvorum.operator.observe.Observed;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks the Secrets that {@code spec.security} names before they are copied, and collects why one is refused. */
final class UserSecrets {

    /** Four such files leave room for the other keys in a Secret, which holds 1 MiB. */
    private static final int MAX_BYTES = 128 * 1024;

    private static final Integer DNS_NAME = 2;
    private static final String SERVER_USE = "1.3.6.1.5.5.7.3.1";

    private final Observed seen;
    private final Instant now;
    private final List<String> problems = new ArrayList<>();

    UserSecrets(Observed seen, Instant now) {
        this.seen = seen;
        this.now = now;
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    /** The doors' certificate, if clients could verify it at the Service and at each of these pods. */
    Optional<Certificate> certificate(String secret, List<String> pods) {
        return checked("certificateSecret", secret, files -> {
            Credential credential = Credential.read(file(files, "tls.crt"), file(files, "tls.key"));
            credential.requireValid(now);
            requireServes(credential.leaf(), pods);
            boolean hasCas = files.getOrDefault(ClusterSecrets.CA_BUNDLE, new byte[0]).length > 0;
            List<X509Certificate> cas = hasCas ? cas(files) : List.of();
            if (hasCas
                    && credential.chain().stream()
                            .noneMatch(link -> cas.stream().anyMatch(ca -> vouches(ca, link)))) {
                throw new InvalidKeys("tls.crt is not signed by any certificate in ca.crt");
            }
            return new Certificate(credential, cas);
        });
    }

    Optional<List<X509Certificate>> clientCas(String secret) {
        return checked("clientCaSecret", secret, this::cas);
    }

    private <T> Optional<T> checked(String field, String secret, Function<Map<String, byte[]>, T> check) {
        try {
            return switch (seen.keys().supplied().getOrDefault(secret, new Supplied.Unread("the spec is invalid"))) {
                case Supplied.Read(Map<String, byte[]> files) -> Optional.of(check.apply(files));
                case Supplied.Unread(String why) -> throw new InvalidKeys(why);
            };
        } catch (InvalidKeys e) {
            problems.add("Secret " + secret + " of spec.security." + field
                    + " is not used, and the nodes keep their current certificates: " + e.getMessage());
            return Optional.empty();
        }
    }

    private List<X509Certificate> cas(Map<String, byte[]> files) {
        byte[] bundle = file(files, ClusterSecrets.CA_BUNDLE);
        List<X509Certificate> cas;
        try {
            cas = Pem.certificates(bundle);
        } catch (InvalidKeys e) {
            throw new InvalidKeys("ca.crt: " + e.getMessage());
        }
        if (cas.stream().allMatch(ca -> now.isAfter(ca.getNotAfter().toInstant()))) {
            throw new InvalidKeys("every certificate of ca.crt has expired");
        }
        return cas;
    }

    private static byte[] file(Map<String, byte[]> files, String name) {
        byte[] content = files.get(name);
        if (content == null) {
            throw new InvalidKeys("it has no " + name);
        }
        if (content.length > MAX_BYTES) {
            throw new InvalidKeys(name + " is larger than " + MAX_BYTES / 1024 + " KiB");
        }
        return content;
    }

    private void requireServes(X509Certificate leaf, List<String> pods) {
        ClusterRef cluster = seen.cluster();
        try {
            if (leaf.getExtendedKeyUsage() != null
                    && !leaf.getExtendedKeyUsage().contains(SERVER_USE)) {
                throw new InvalidKeys("tls.crt lacks the usage \"server auth\"");
            }
            List<String> names = dnsNames(leaf);
            Optional<String> unnamed = Stream.concat(
                            Stream.of(cluster.clientHost()), pods.stream().map(cluster::host))
                    .filter(host -> !covers(names, host))
                    .findFirst();
            if (unnamed.isPresent()) {
                throw new InvalidKeys("tls.crt does not name " + unnamed.get() + "; give it the DNS names "
                        + cluster.clientHost() + " and " + cluster.host("*"));
            }
        } catch (CertificateParsingException e) {
            throw new InvalidKeys("the names or usages in tls.crt cannot be read");
        }
    }

    static boolean covers(List<String> names, String host) {
        return names.contains(host) || names.contains(host.replaceFirst("^[^.]+[.]", "*."));
    }

    static List<String> dnsNames(X509Certificate leaf) throws CertificateParsingException {
        return Stream.ofNullable(leaf.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(name -> DNS_NAME.equals(name.getFirst()))
                .map(name -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
                .toList();
    }

    /** False for a certificate in a Secret that was saved from a cluster with another name or namespace. */
    static boolean namesNodesOf(ClusterRef cluster, X509Certificate leaf) {
        return names(leaf, cluster.host("*"));
    }

    static boolean names(X509Certificate leaf, String host) {
        try {
            return covers(dnsNames(leaf), host);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    static boolean vouches(X509Certificate ca, X509Certificate link) {
        try {
            link.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return link.equals(ca);
        }
    }

    /** A good certificate of the user, with the CAs that clients must trust; none if they know them anyway. */
    record Certificate(Credential credential, List<X509Certificate> cas) {}
}
