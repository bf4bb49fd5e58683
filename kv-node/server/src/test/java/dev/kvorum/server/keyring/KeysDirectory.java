package dev.kvorum.server.keyring;

import dev.kvorum.keys.Credential;
import dev.kvorum.keys.Issuer;
import dev.kvorum.keys.KeyFiles;
import dev.kvorum.keys.Keys;
import dev.kvorum.keys.PinnedTrust;
import dev.kvorum.keys.Policy;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** A keys directory that a test writes. All of them in a JVM have the same peer keys and the same CA. */
public record KeysDirectory(Path path) {

    public static final Credential CA = newCa();
    public static final Credential DOORS = signed("localhost", "127.0.0.1");
    private static final Map<Integer, Credential> PEERS = new ConcurrentHashMap<>();

    /** Another CA of the same name. */
    public static Credential newCa() {
        return Issuer.ca("tests", Instant.now());
    }

    public static Credential peer(int number) {
        return PEERS.computeIfAbsent(number, any -> Issuer.peer(List.of("localhost")));
    }

    public static Credential signed(String... names) {
        return Issuer.signed(CA, List.of(names), Instant.now(), Duration.ofDays(1));
    }

    /** Writes open doors, and these peer keys; 0 is plain. */
    public KeysDirectory write(int use, Integer... accept) {
        return write(DOORS, use, accept);
    }

    public KeysDirectory write(Credential doors, int use, Integer... accept) {
        var policy = new Policy(List.of(accept), use, Policy.Tls.OPTIONAL, true);
        var peers = new TreeMap<Integer, Credential>();
        Stream.of(accept).filter(key -> key != Policy.PLAIN).forEach(key -> peers.put(key, peer(key)));
        KeyFiles.write(path, new Keys(policy, peers, doors, CA.chain()).files());
        return this;
    }

    public Map<String, String> variables(String provider) {
        return Map.of("KV_NODE_KEYS", path.toString(), "KV_NODE_TLS", provider);
    }

    public Keyring open(String provider) {
        return Keyring.open(variables(provider));
    }

    /** A client that accepts only the certificate of {@code server}. */
    public static SSLContext client(Credential server, @Nullable Credential own)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        if (own != null) {
            store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(Certificate[]::new));
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[] {new PinnedTrust(server.chain())}, null);
        return context;
    }
}
