package dev.kvorum.keys;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The content of a keys directory.
 *
 * @param peers the peer keys by number; at least those that the policy accepts
 * @param doors what the doors show to clients; null if they serve no TLS
 * @param clientCas the CAs of client certificates; empty if none are accepted
 */
public record Keys(
        Policy policy,
        SortedMap<Integer, Credential> peers,
        @Nullable Credential doors,
        List<X509Certificate> clientCas) {

    static final String POLICY = "policy.yaml";

    private static final String DOORS = "tls";
    private static final String CLIENT_CAS = "client-ca.crt";

    public Keys {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        clientCas = List.copyOf(clientCas);
    }

    /** Reads the files, or throws {@link InvalidKeys}. It ignores dates, and keys that are not accepted. */
    public static Keys read(Map<String, byte[]> files) {
        Policy policy = Policy.parse(file(files, POLICY));
        var peers = new TreeMap<Integer, Credential>();
        policy.accept().stream()
                .filter(key -> key != Policy.PLAIN)
                .forEach(key -> peers.put(key, credential(files, "peer-" + key)));
        boolean hasDoors = policy.tls() == Policy.Tls.REQUIRED
                || files.containsKey(DOORS + ".crt")
                || files.containsKey(DOORS + ".key");
        List<X509Certificate> clientCas = files.containsKey(CLIENT_CAS)
                ? naming(CLIENT_CAS, () -> Pem.certificates(file(files, CLIENT_CAS)))
                : List.of();
        return new Keys(policy, peers, hasDoors ? credential(files, DOORS) : null, clientCas);
    }

    public SortedMap<String, byte[]> files() {
        var files = new TreeMap<String, byte[]>();
        files.put(POLICY, bytes(policy.text()));
        peers.forEach((key, credential) -> put(files, "peer-" + key, credential));
        if (doors != null) {
            put(files, DOORS, doors);
        }
        if (!clientCas.isEmpty()) {
            files.put(CLIENT_CAS, bytes(Pem.text(clientCas)));
        }
        return files;
    }

    public Keys with(Policy changed) {
        return new Keys(changed, peers, doors, clientCas);
    }

    private static Credential credential(Map<String, byte[]> files, String name) {
        byte[] certificates = file(files, name + ".crt");
        byte[] key = file(files, name + ".key");
        return naming(name + ".crt and " + name + ".key", () -> Credential.read(certificates, key));
    }

    static <T> T naming(String file, Supplier<T> read) {
        try {
            return read.get();
        } catch (InvalidKeys e) {
            throw new InvalidKeys(file + ": " + e.getMessage());
        }
    }

    private static byte[] file(Map<String, byte[]> files, String name) {
        byte[] content = files.get(name);
        if (content == null) {
            throw new InvalidKeys(name + " is missing");
        }
        return content;
    }

    private static void put(Map<String, byte[]> files, String name, Credential credential) {
        files.put(name + ".crt", bytes(credential.chainPem()));
        files.put(name + ".key", bytes(credential.keyPem()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
