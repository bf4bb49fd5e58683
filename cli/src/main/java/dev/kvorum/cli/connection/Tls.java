package dev.kvorum.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kvorum.cli.output.FailedException;
import dev.kvorum.keys.Credential;
import dev.kvorum.keys.InvalidKeys;
import dev.kvorum.keys.Pem;
import dev.kvorum.keys.PinnedTrust;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * What a TLS connection trusts and shows, each as PEM or empty.
 *
 * @param cas verify certificate and name; if empty, those of the Java runtime do
 * @param pinned if not empty, exactly these certificates are trusted instead, as the operator does at the admin door
 */
public record Tls(String cas, String pinned, String certificate, String key) {

    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(identity(), trust(), null);
            return context;
        } catch (GeneralSecurityException | IOException | InvalidKeys e) {
            throw new FailedException("a certificate or key cannot be used: " + e.getMessage(), e);
        }
    }

    private TrustManager[] trust() throws GeneralSecurityException, IOException {
        if (!pinned.isEmpty()) {
            return new TrustManager[] {new PinnedTrust(Pem.certificates(pinned.getBytes(UTF_8)))};
        }
        KeyStore store = null;
        if (!cas.isEmpty()) {
            store = emptyStore();
            for (X509Certificate ca : Pem.certificates(cas.getBytes(UTF_8))) {
                store.setCertificateEntry("ca-" + store.size(), ca);
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }

    private KeyManager[] identity() throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        if (!certificate.isEmpty()) {
            Credential own = Credential.read(certificate.getBytes(UTF_8), key.getBytes(UTF_8));
            store.setKeyEntry("client", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    @Override
    public String toString() {
        return "TLS"; // Without the key.
    }
}
